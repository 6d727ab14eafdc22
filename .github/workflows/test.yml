# The quick tests and the checks, on each version of Node.js that the kit supports.
# The quick tests also run on macOS and Windows.
name: Tests

on:
  push:
    # No tags: publish.yml calls this workflow for the tag of a version.
    branches: ['**']
  pull_request:
  workflow_call:

permissions:
  contents: read

# A newer commit of a branch ends the run of the older one. The group is not named by `github.workflow`, because that
# is the name of the caller: the workflows that publish.yml calls would cancel each other.
concurrency:
  group: tests-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    name: ${{ matrix.system }}, Node.js ${{ matrix.node }}
    runs-on: ${{ matrix.system }}
    timeout-minutes: 20
    strategy:
      fail-fast: false
      matrix:
        system: [ubuntu-latest, macos-latest, windows-latest]
        node: ['26']
    steps:
      - name: Get the sources
        uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - name: Get Node.js
        uses: actions/setup-node@949feb2413d6458794dcd2491c4babbbce0c15c1 # v7.1.0
        with:
          node-version: ${{ matrix.node }}
      - name: Install the development tools
        run: npm ci
      - name: Run the quick tests
        run: npm test
      - name: Check format, lint and types
        if: runner.os == 'Linux'
        run: npm run check
