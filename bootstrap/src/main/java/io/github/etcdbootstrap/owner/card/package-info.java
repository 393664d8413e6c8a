/** Puts Alpine and a host's settings on a card, so that its Pi needs no screen or keyboard. */
package io.github.etcdbootstrap.owner.card;
