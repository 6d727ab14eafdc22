#!/usr/bin/env bash
# Gradescope runs this once, when it builds the autograder.
set -euo pipefail

apt-get update
apt-get install --yes --no-install-recommends ca-certificates curl

cd /tmp
node=node-v22.20.0-linux-x64.tar.gz
curl --fail --silent --show-error --remote-name "https://nodejs.org/dist/v22.20.0/$node"
echo "eeaccb0378b79406f2208e8b37a62479c70595e20be6b659125eb77dd1ab2a29  $node" | sha256sum --check
tar --extract --file "$node" --directory /usr/local --strip-components 1

cd /autograder/source/kit
npm ci
