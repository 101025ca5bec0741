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
      - uses: actions/setup-python@v6
        id: newest
        with:
          python-version: "3.15"
          update-environment: false
      - run: ln -s "${{ steps.newest.outputs.python-path }}" /usr/local/bin/python3.15
      - run: .ci/run

  deep:
    name: Deep tests, with the oldest and newest dependencies
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-latest
    timeout-minutes: 300
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-python@v6
        with:
          # The last one is the default.
          python-version: |
            3.15
            3.13
            3.11
      - run: make deep
