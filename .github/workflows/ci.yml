# This workflow is checked with actionlint, and has not run on GitHub.
# It has no schedule, for which GitHub would switch it off when no commit comes. vulnerabilities.yml has one.
name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:
    inputs:
      script:
        description: The script in .ci
        type: choice
        options: [run, full, systems]
        default: run

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 240
    # The scripts install Debian's packages as root. Tests trace processes, make network namespaces and start Chromium.
    container:
      image: golang:1.27-bookworm
      options: --privileged --init --shm-size 2g
    env:
      GOTOOLCHAIN: auto
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # The last release and earlier protos come from the history.
          persist-credentials: false
      - run: git config --system --add safe.directory '*' # The clone belongs to the runner's user.
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - run: bash ".ci/$SCRIPT"
        env:
          SCRIPT: ${{ inputs.script || 'run' }}
      - uses: actions/upload-artifact@v7
        if: always()
        with:
          name: test-reports
          path: .ci/reports
          include-hidden-files: true # The name of .ci begins with a dot.
          if-no-files-found: ignore # .ci/systems writes none.
          overwrite: true # A job may be run again.

  vulnerabilities:
    runs-on: ubuntu-latest
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-go@v6
        with:
          go-version: stable
      - run: go run golang.org/x/vuln/cmd/govulncheck@v1.11.0 ./...
