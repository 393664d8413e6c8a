name: Test

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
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
      - run: ./test
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: logs-${{ github.run_attempt }}
          path: bootstrap/target/runner/usual
