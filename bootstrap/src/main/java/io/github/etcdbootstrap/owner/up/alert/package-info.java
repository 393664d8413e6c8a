/** The steps that set up alerts. */
package io.github.etcdbootstrap.owner.up.alert;
