name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

# A newer push to a pull request makes the running check pointless.
concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  check:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-go@v6
        with:
          # The newest patch, because govulncheck also reports what Go has mended since.
          go-version: 1.27.x
          check-latest: true
      - uses: actions/setup-python@v6
        with:
          python-version-file: .python-version
      # .ci/run installs MinIO and actionlint with micromamba.
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - run: .ci/run

  # The README's first commands, as a newcomer runs them: without a build cache, a machine ID or the tools of .ci/run.
  readme:
    runs-on: ubuntu-24.04
    container: golang:1.27
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      # The checkout belongs to the runner's user, so git would refuse to tell go build the commit.
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: make demo
      - run: make test

  macos:
    runs-on: macos-15
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-go@v6
        with:
          go-version: 1.27.x
      - run: make demo
      - run: make test
      - run: go vet -tags long,crash ./...
