# CI plays the same random stories on every run. This workflow plays new ones, and a failure prints its seed.
name: Explore

on:
  schedule:
    - cron: "17 3 * * 1"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  search:
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    strategy:
      fail-fast: false
      matrix:
        search: [operator, edits, schedules, mutants, stops, secrets, attempts, locks]
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-go@v6
        with:
          go-version: 1.27.x
      - run: make explore-${{ matrix.search }} STORIES=1000 SCHEDULES=10000
