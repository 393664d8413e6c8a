/** The steps that set up and repair etcd on the hosts. */
package io.github.etcdbootstrap.owner.up.etcd;
