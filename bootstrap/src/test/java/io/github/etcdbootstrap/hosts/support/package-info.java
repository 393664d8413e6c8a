/** The test hosts, the laptop, and the clients and faults that end-to-end tests use. */
package io.github.etcdbootstrap.hosts.support;
