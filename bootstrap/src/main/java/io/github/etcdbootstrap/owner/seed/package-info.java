/** Creates and edits a seed on the owner's machine. */
package io.github.etcdbootstrap.owner.seed;
