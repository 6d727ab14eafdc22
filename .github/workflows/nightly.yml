# What is too slow for each commit: more seeds, larger sizes, and all of CI with its variants.
name: Nightly

on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  seeds:
    name: npm run ${{ matrix.script }}
    runs-on: ubuntu-latest
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        script: ['test:long', 'matrix', 'sim many 200 seed 1']
    steps:
      - name: Get the sources
        uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - name: Get Node.js
        uses: actions/setup-node@949feb2413d6458794dcd2491c4babbbce0c15c1 # v7.1.0
        with:
          node-version: '26'
      - name: Install the development tools
        run: npm ci
      - name: Search
        run: npm run ${{ matrix.script }}

  ci:
    name: All of CI
    runs-on: ubuntu-latest
    timeout-minutes: 150
    # The system tests need Debian's packages, and the rights to make network namespaces and to mount disks.
    container:
      image: node:26-bookworm
      options: --privileged --init
    steps:
      - name: Get the sources
        uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - name: Let the tests list the files of a clone that another user owns
        run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - name: Run CI
        run: bash .ci/run full
