# The parts of .ci/run that test.yml does not have, each on a machine of its own.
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
        parts: ['system 1/4', 'system 2/4', 'system 3/4', 'system 4/4', 'docs node-24']
    # The system tests need Debian's packages, and the rights to make network namespaces and to mount disks.
    container:
      image: node:20-bookworm
      options: --privileged --init
    steps:
      - name: Get the sources
        uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - name: Let the tests list the files of a clone that another user owns
        run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      # Node.js 20 comes with npm 10, which ignores `--ignore-scripts` when it packs.
      - name: Get npm 11
        run: npm install --global npm@11
      - name: Run these parts of CI
        run: bash .ci/run full ${{ matrix.parts }}
