/**
 * An owner who types only what is printed, on the fleet in memory and in the member's simulation.
 */
package io.github.etcdbootstrap.advice;
