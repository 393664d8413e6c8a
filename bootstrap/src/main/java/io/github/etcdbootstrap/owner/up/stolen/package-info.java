/** Locks out a thief who has a Pi, card or laptop, for `cluster lock-out`. */
package io.github.etcdbootstrap.owner.up.stolen;
