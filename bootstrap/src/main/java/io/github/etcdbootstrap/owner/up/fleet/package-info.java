/** The steps that find, lock and check the hosts, and give them all the same seed. */
package io.github.etcdbootstrap.owner.up.fleet;
