name: All tests

on:
  schedule:
    - cron: '17 2 * * 0'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  checksums:
    uses: ./.github/workflows/checksums.yml

  alpine:
    # Alpine has the Pi's kernel and bootloader only for its processor.
    runs-on: ubuntu-24.04-arm
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - run: docker run --rm --init --privileged --volume "$PWD:/src" alpine:latest /src/test-fixtures/on-alpine

  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 240
    container:
      image: debian:bookworm
      # The test hosts need namespaces and loop devices.
      options: --privileged --init --shm-size 4g
    steps:
      - name: Install Git, Java and Maven
        run: apt-get update && apt-get install -y --no-install-recommends ca-certificates git maven openjdk-17-jdk-headless
      - uses: actions/checkout@v7
        with:
          # Some tests build an older release from its commit.
          fetch-depth: 0
      - name: Mark the checkout as safe for Git
        run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: test-fixtures/build-all
      - name: Pack what was built, since an artifact keeps neither modes nor links
        run: tar --absolute-names --sparse --numeric-owner -czf /tmp/built.tar.gz ~/.cache/etcd-bootstrap ~root/.m2 bootstrap/target
      - uses: actions/upload-artifact@v7
        with:
          name: built
          path: /tmp/built.tar.gz
          compression-level: 0
          retention-days: 3

  test:
    needs: build
    strategy:
      fail-fast: false
      matrix:
        tests: [all, long]
        shard: [1/8, 2/8, 3/8, 4/8, 5/8, 6/8, 7/8, 8/8]
    runs-on: ubuntu-24.04
    timeout-minutes: 240
    container:
      image: debian:bookworm
      # The test hosts need namespaces and loop devices.
      options: --privileged --init --shm-size 4g
    steps:
      - name: Install Git, Java and Maven
        run: apt-get update && apt-get install -y --no-install-recommends ca-certificates git maven openjdk-17-jdk-headless
      - uses: actions/checkout@v7
        with:
          # Some tests build an older release from its commit.
          fetch-depth: 0
      - name: Mark the checkout as safe for Git
        run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/download-artifact@v8
        with:
          name: built
          path: /tmp
      - name: Unpack what was built
        run: tar --absolute-names --numeric-owner -xzf /tmp/built.tar.gz && rm /tmp/built.tar.gz
      - run: ./test --${{ matrix.tests }} --shard ${{ matrix.shard }} --no-build
        env:
          # A week without a commit still searches somewhere else.
          SAMPLE_SEED: ${{ github.run_number }}0000
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: logs-${{ strategy.job-index }}-${{ github.run_attempt }}
          path: |
            bootstrap/target/runner/*/log
            bootstrap/target/jobs
