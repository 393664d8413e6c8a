# cluster.yml: the members and settings that all nodes share. Copy it into the seed and change it; an unknown
# key is an error.

# The first part of the cluster's token.
cluster: k3s-edge

# 1 to 7, by host name, short or full; IPv4 or IPv6.
members:
  x-k3s-m-1: 192.168.7.11
  x-k3s-m-2: 192.168.7.12
  x-k3s-m-3: 192.168.7.13

# All else is optional.

# Peers then reach each other as NAME.domain, else by address. The names must resolve.
# domain: edge.example.org

# One name for all of them; the server certificate should cover it.
# service: etcd.edge.example.org

# Keep a marked block in /etc/hosts, so that the names resolve.
# manage-hosts: false

# data-dir: /var/lib/etcd

# etcd:
#   version: 3.5.2
#   # Each is a base: /v3.5.2/etcd-v3.5.2-linux-arm64.tar.gz is added. Tried before the built-in ones.
#   sources: ["https://mirror.example/etcd", "file:///media/usb"]
#   # Of the tarball; only for a build of your own.
#   sha256:
#     arm64: "64 hex digits"

# What each member keeps of the cluster's data, or false; copy-to is a folder that is mounted on each.
# With `keep: 5` the newest five stay, instead of some hours, days and weeks.
# snapshots: {every: 12h, copy-to: /media/nas}

# Keys of etcd's conf.yml that are yours to set. The first two: the same on every member.
# tuning:
#   heartbeat-interval: 500
#   election-timeout: 5000
