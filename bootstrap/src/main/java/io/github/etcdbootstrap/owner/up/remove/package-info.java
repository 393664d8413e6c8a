/**
 * Removes one host from the cluster, or the whole cluster from all hosts, for `cluster destroy`.
 */
package io.github.etcdbootstrap.owner.up.remove;
