/** Asks etcd and the Pis whether all is well, once or again and again. */
package io.github.etcdbootstrap.member.status;
