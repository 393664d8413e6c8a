/** The one gate that `up` passes before it stops, restarts, switches off or erases a member. */
package io.github.etcdbootstrap.owner.up.gate;
