/**
 * A fleet in memory, on which a whole `up` runs. It models only what `up` decides on, and is the
 * one imitation of a host. {@link io.github.etcdbootstrap.owner.up.model.ModelFleets} is the way
 * in.
 */
package io.github.etcdbootstrap.owner.up.model;
