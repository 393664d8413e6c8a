/** The health of the Pis, and how `status`, `up` and `report` show it. */
package io.github.etcdbootstrap.core.status;
