/** The cases that check the fleet in memory against test hosts. */
package io.github.etcdbootstrap.owner.up.contract;
