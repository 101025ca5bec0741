name: Tests

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 3 * * 1"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  quick:
    name: Quick tests on Python ${{ matrix.python }}
    runs-on: ubuntu-latest
    timeout-minutes: 20
    strategy:
      fail-fast: false
      matrix:
        python: ["3.11", "3.12", "3.13", "3.14", "3.15"]
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-python@v6
        with:
          python-version: ${{ matrix.python }}
      - run: make trial
      - run: make test

  all:
    name: Linters, quick and slow tests
    runs-on: ubuntu-latest
    timeout-minutes: 90
    container:
      image: python:3.11-trixie # .ci/run installs Debian's packages
      options: --init # reap the processes that tests leave without a parent
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # some tests run earlier releases
      - run: git config --global --add safe.directory "$PWD"
      # It installs the other Pythons, because setup-python has no builds for Debian.
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - run: .ci/run

  deep:
    name: Deep tests (${{ matrix.job }})
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-latest
    timeout-minutes: 75 # an hour, and the installation
    strategy:
      fail-fast: false
      matrix:
        job: [fuzz, random, terms, engines, search, proofs, oracle, programs, advice, versions, rest]
    container:
      image: python:3.11-trixie
      options: --init --shm-size=2g # Ray keeps its objects in shared memory
    steps:
      - uses: actions/checkout@v5
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - run: .ci/deep ${{ matrix.job }}
