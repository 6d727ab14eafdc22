# Publishes the site to GitHub Pages. "Publish the site" in modules/manual/development.md says what to prepare.
name: Site

on:
  push:
    branches: [main]
  workflow_dispatch:

permissions:
  contents: read

# One run at a time, so that an older site never replaces a newer one.
concurrency:
  group: pages

jobs:
  build:
    name: Build
    runs-on: ubuntu-latest
    timeout-minutes: 20
    # Debian, as in .ci/run.
    container: node:26-bookworm
    steps:
      - name: Get the sources
        uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      # Liberation Sans has the widths of Arial, in which most readers see the diagrams.
      - name: Install a browser and a font for the diagrams
        run: apt-get update && apt-get install -y --no-install-recommends chromium fonts-liberation
      - name: Install the development tools
        run: npm ci
      - name: Build the site
        run: npm run docs
      - name: Store the site
        uses: actions/upload-pages-artifact@fc324d3547104276b827a68afc52ff2a11cc49c9 # v5.0.0
        with:
          path: site

  deploy:
    name: Publish
    needs: build
    runs-on: ubuntu-latest
    timeout-minutes: 15
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.pages.outputs.page_url }}
    steps:
      - name: Publish the site
        id: pages
        uses: actions/deploy-pages@cd2ce8fcbc39b97be8ca5fce6e763baed58fa128 # v5.0.0
