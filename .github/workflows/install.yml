# Installs the packed kit as a learner does. `node .package/try-install.mjs` does the same on any computer.
name: Installation

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:

permissions:
  contents: read

# A newer commit of a branch ends the run of the older one.
concurrency:
  group: installation-${{ github.ref }}
  cancel-in-progress: true

jobs:
  install:
    name: ${{ matrix.system }}, Node.js ${{ matrix.node }}
    runs-on: ${{ matrix.system }}
    timeout-minutes: 20
    strategy:
      fail-fast: false
      matrix:
        system: [ubuntu-latest, macos-latest, windows-latest]
        node: ['26', current]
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
      - name: Pack the kit, install it, run the demo, labs, a graft, play and the examples of the library
        run: node .package/try-install.mjs

  # setup.sh downloads one release of Node.js, and compares it with a pinned checksum.
  autograder:
    name: Autograder for Gradescope
    runs-on: ubuntu-latest
    timeout-minutes: 20
    container: gradescope/autograder-base:ubuntu-22.04
    steps:
      - name: Get the sources
        uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - name: Put the kit where Gradescope unpacks it
        run: mkdir -p /autograder/source && cp -r . /autograder/source/kit
      - name: Build the autograder
        run: bash labs/harness/class/handout/files/setup.sh
      - name: Grade a solution with the downloaded Node.js
        working-directory: /autograder/source/kit
        run: npm run lab 01 of solution
