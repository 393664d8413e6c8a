name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  test:
    uses: ./.github/workflows/test.yml

  checksums:
    uses: ./.github/workflows/checksums.yml

  release:
    needs: [test, checksums]
    permissions:
      contents: write
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    container: debian:bookworm
    steps:
      - name: Install Git, Java, Maven and GitHub's command line
        run: apt-get update && apt-get install -y --no-install-recommends ca-certificates gh git maven openjdk-17-jdk-headless
      - uses: actions/checkout@v7
      - name: Compare the tag with the version in pom.xml
        run: grep -q "<version>${GITHUB_REF_NAME#v}</version>" pom.xml
      - name: Build the release and the images
        run: mvn --batch-mode --no-transfer-progress -pl packaging package
      - name: Publish them with the notes of this version
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          awk -v version="${GITHUB_REF_NAME#v}" '/^## / { found = $2 == version || $2 == version "," } !/^## / && found' \
            CHANGELOG.md >notes.md
          test -s notes.md
          packaging/assets assets
          gh release create "$GITHUB_REF_NAME" --notes-file notes.md assets/*
