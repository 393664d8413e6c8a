package io.github.etcdbootstrap.core.model;

/** One of the first members of a cluster. */
public record Founder(MemberName name, String peerUrl, EtcdId id) {}
