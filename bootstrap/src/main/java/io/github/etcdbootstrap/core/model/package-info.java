/**
 * The values that the program works with, such as members, versions, paths and marks. Nothing in
 * this package reads files, asks the network or knows the time.
 */
package io.github.etcdbootstrap.core.model;
