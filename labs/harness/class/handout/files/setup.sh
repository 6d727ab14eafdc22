#!/usr/bin/env bash
# Gradescope runs this once, when it builds the autograder.
set -euo pipefail

apt-get update
# Node.js does not start without libatomic1.
apt-get install --yes --no-install-recommends ca-certificates curl libatomic1

cd /tmp
node='node-v26.15.1-linux-x64.tar.gz'
curl --fail --silent --show-error --remote-name "https://nodejs.org/dist/v26.15.1/$node"
echo "1866b4e5a0116e006cdffd40c32980429760613406df18fa5e8900efd0a662cd  $node" | sha256sum --check
tar --extract --file "$node" --directory /usr/local --strip-components 1

cd /autograder/source/kit
npm ci
