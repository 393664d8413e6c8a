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

  parts:
    runs-on: ubuntu-24.04
    outputs:
      names: ${{ steps.list.outputs.names }}
    steps:
      - uses: actions/checkout@v4
      - id: list
        name: Read the parts from the header of ./test
        run: |
          echo "names=$(sed -n 's/^# Parts: //p' test | jq -Rc 'split(" ")')" >>"$GITHUB_OUTPUT"

  test:
    needs: parts
    strategy:
      fail-fast: false
      matrix:
        part: ${{ fromJSON(needs.parts.outputs.names) }}
    runs-on: ubuntu-24.04
    timeout-minutes: 240
    container:
      image: debian:bookworm
      # The test hosts need namespaces and loop devices.
      options: --privileged
    steps:
      - name: Install Git, Java and Maven
        run: apt-get update && apt-get install -y --no-install-recommends ca-certificates git maven openjdk-17-jdk-headless
      - uses: actions/checkout@v4
        with:
          # Some tests build an older release from its commit.
          fetch-depth: 0
      - name: Mark the checkout as safe for Git
        run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: ./test --all ${{ matrix.part }}
