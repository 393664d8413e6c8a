/** The steps that replace the CA, and that warn of certificates which end soon. */
package io.github.etcdbootstrap.owner.up.certs;
