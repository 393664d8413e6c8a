name: Checksums of etcd

on:
  workflow_call:
  workflow_dispatch:

permissions:
  contents: read

jobs:
  compare:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - run: test-fixtures/etcd/compare-sums
