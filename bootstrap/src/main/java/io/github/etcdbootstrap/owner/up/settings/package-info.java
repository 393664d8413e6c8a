/** Keeps a copy of what the owner has set on each Pi, and puts it on the Pi's next card. */
package io.github.etcdbootstrap.owner.up.settings;
