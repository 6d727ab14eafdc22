# Stages the version that a tag names: it becomes public when a maintainer approves it on npm.
# "Publish a version" in modules/manual/development.md says what to prepare.
name: Publish to npm

on:
  push:
    tags: ['v[0-9]+.[0-9]+.[0-9]+']

permissions: {}

jobs:
  tests:
    name: Tests
    permissions:
      contents: read
    uses: ./.github/workflows/test.yml

  system:
    name: System tests
    permissions:
      contents: read
    uses: ./.github/workflows/system.yml

  installation:
    name: Installation
    permissions:
      contents: read
    uses: ./.github/workflows/install.yml

  publish:
    name: Stage
    needs: [tests, system, installation]
    runs-on: ubuntu-latest
    timeout-minutes: 10
    permissions:
      contents: read
      # npm accepts this workflow by its identity, so there is no token to keep.
      id-token: write
    steps:
      - name: Get the sources
        uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - name: Get Node.js
        uses: actions/setup-node@949feb2413d6458794dcd2491c4babbbce0c15c1 # v7.1.0
        with:
          # Staging needs npm 11.15, which the first releases of Node.js 26 lack.
          node-version: '^26.15'
          # Another run could have put anything into a cache.
          package-manager-cache: false
      - name: Compare the tag with the version in package.json
        run: test "$GITHUB_REF_NAME" = "v$(node --print 'require("./package.json").version')"
      - name: Install the development tools
        run: npm ci --ignore-scripts
      # The script `prepare` builds dist/, so scripts must run here.
      - name: Stage the package
        run: npm stage publish
