/** Downloads, snapshots and databases on the owner's machine. */
package io.github.etcdbootstrap.owner.files;
