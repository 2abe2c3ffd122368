#!/usr/bin/env bash
# Installs the Debian packages of etcd and Redis, which the "serve" benchmark compares with DynamoKv.
# DynamoKv itself does not need them.
set -euo pipefail
root=()
if [ "$(id -u)" -ne 0 ]; then root=(sudo); fi
"${root[@]}" apt-get update -qq
"${root[@]}" env DEBIAN_FRONTEND=noninteractive RUNLEVEL=1 apt-get install -y -qq --no-install-recommends etcd-server redis-server
