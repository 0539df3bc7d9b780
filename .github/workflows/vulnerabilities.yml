# A vulnerability may be published while no commit comes. This is a file of its own because GitHub switches a workflow
# with a schedule off after 60 days without activity in a public repository, for all its events.
# It is checked with actionlint, and has not run on GitHub.
name: Vulnerabilities

on:
  schedule:
    - cron: "17 4 * * 1"
  release:
    types: [published]
  workflow_dispatch:

permissions:
  contents: read

jobs:
  # People run the modules and the Go library of the release, which are older than those of main.
  release:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/setup-go@v6
        with:
          go-version: stable
          cache: false
      - run: go install golang.org/x/vuln/cmd/govulncheck@v1.11.0
      - name: Download the newest release
        run: gh release download --repo "$GITHUB_REPOSITORY" --pattern 'cityproof_*.tar.gz'
        env:
          GH_TOKEN: ${{ github.token }}
      - name: Scan each of its programs
        run: |
          for archive in cityproof_*.tar.gz; do
            tar -xzf "$archive"
          done
          failed=0
          for program in cityproof_*/cityproof*; do
            echo "== $program"
            govulncheck -mode binary "$program" || failed=1
          done
          exit $failed

  main:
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
