# Builds the archives for a version tag, tests each program on its own platform, and creates a draft release.
name: Release

on:
  push:
    tags: ['v[0-9]*']

permissions: {}

concurrency:
  group: release-${{ github.ref }}

defaults:
  run:
    shell: bash

jobs:
  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-dotnet@v6
        with:
          global-json-file: global.json
      - name: Check that the tag matches the version
        env:
          DOTNET_NOLOGO: true
        run: |
          version=$(dotnet msbuild DynamoKv.Web -getProperty:Version)
          if [ "$GITHUB_REF_NAME" != "v$version" ]; then
            echo "The tag $GITHUB_REF_NAME does not match Version $version in Directory.Build.props." >&2
            exit 1
          fi
      - run: deploy/release.sh
      - uses: actions/upload-artifact@v7
        with:
          name: archives
          path: artifacts/release
          if-no-files-found: error
          compression-level: 0
          overwrite: true
          retention-days: 14

  smoke-test:
    needs: build
    strategy:
      fail-fast: false
      matrix:
        include:
          - { runtime: linux-x64, os: ubuntu-24.04 }
          - { runtime: linux-arm64, os: ubuntu-24.04-arm }
          - { runtime: osx-x64, os: macos-15-intel }
          - { runtime: osx-arm64, os: macos-latest }
          - { runtime: win-x64, os: windows-latest }
          - { runtime: win-arm64, os: windows-11-arm }
    runs-on: ${{ matrix.os }}
    timeout-minutes: 15
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v8
        with:
          name: archives
          path: artifacts/release
      - env:
          RUNTIME: ${{ matrix.runtime }}
        run: deploy/smoke-test.sh artifacts/release/dynamokv-*-"$RUNTIME".*

  # Only this job can write to the repository, and it runs none of the repository's code.
  draft:
    needs: smoke-test
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: archives
          path: archives
      - env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: >-
          gh release create "$GITHUB_REF_NAME" archives/* --draft --verify-tag
          --title "DynamoKv ${GITHUB_REF_NAME#v}" --notes "See CHANGELOG.md for the changes in this version."
