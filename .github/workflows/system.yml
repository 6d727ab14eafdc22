# The system tests and the site, in parts of .ci/run that each get a machine.
name: System tests

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:

permissions:
  contents: read

# A newer commit of a branch ends the run of the older one.
concurrency:
  group: system-${{ github.ref }}
  cancel-in-progress: true

jobs:
  system:
    name: ${{ matrix.parts }}
    runs-on: ubuntu-latest
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        parts: ['system 1/4', 'system 2/4', 'system 3/4', 'system 4/4', docs]
    # The system tests need Debian's packages, and the rights to make network namespaces and to mount disks.
    container:
      image: node:26-bookworm
      options: --privileged --init
    steps:
      - name: Get the sources
        uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
          # The tests near the last commit start first. For a pull request, that commit has all its changes.
          fetch-depth: 2
      - name: Let the tests list the files of a clone that another user owns
        run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - name: Run these parts of CI
        run: bash .ci/run full ${{ matrix.parts }}

  # The git of Debian 12 is older than 2.45, so the job above skips the test of clones in the format reftable.
  reftable:
    name: Clones with reftable
    runs-on: ubuntu-latest
    timeout-minutes: 10
    steps:
      - name: Get the sources
        uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - name: Get Node.js
        uses: actions/setup-node@949feb2413d6458794dcd2491c4babbbce0c15c1 # v7.1.0
        with:
          node-version: '26'
      - name: Fail if git lacks reftable, because the test would be skipped
        run: git init --ref-format=reftable "$RUNNER_TEMP/reftable"
      - name: Install the development tools
        run: npm ci
      - name: Read the commit times of clones
        run: npx vitest run --project system test/labs/harness/class/submissions/commit-times.system.test.ts
