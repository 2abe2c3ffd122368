#!/usr/bin/env bash
# Runs "dynamokv secrets" from this checkout. Requires only the .NET SDK.
# Usage: deploy/make-secrets.sh [folder]    (default: deploy/secrets)
set -euo pipefail

root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
[ $# -gt 0 ] || set -- "$root/deploy/secrets"
exec dotnet run --project "$root/DynamoKv.Web" -- secrets "$@"
