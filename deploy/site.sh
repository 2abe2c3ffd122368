#!/usr/bin/env bash
# Builds the static site, which you can serve from any web host or subfolder, or embed in a learning platform.
# Wraps "dotnet publish DynamoKv.Web/Wasm -o <folder>". It replaces a previous build and keeps all other files.
# Usage: deploy/site.sh [folder]    (default: artifacts/site)
# Set DYNAMOKV_COMPRESS=false to skip the precompressed .br and .gz files, which few hosts use. This halves the build time.
set -euo pipefail

case ${1:-} in
  -h | --help)
    sed -n '2,5s/^# \{0,1\}//p' "${BASH_SOURCE[0]}"
    exit 0
    ;;
  -*)
    echo "Unknown option '$1'. Usage: deploy/site.sh [folder]" >&2
    exit 2
    ;;
esac

root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
folder=${1:-$root/artifacts/site}
# The build also refuses such a folder, but with the exit code of a build error.
if [ -e "$folder" ] && [ -n "$(ls -A "$folder")" ] && [ ! -e "$folder/sw-files.js" ]; then
  echo "$folder is not empty and does not contain a DynamoKv site. Specify a new or empty folder." >&2
  exit 2
fi

# MSBuild splits property values at commas and semicolons unless they are percent-encoded.
case $folder in /* | ?:*) ;; *) folder=$PWD/$folder ;; esac
output=$(printf '%s' "$folder" | sed 's/%/%25/g; s/,/%2C/g; s/;/%3B/g')
dotnet publish "$root/DynamoKv.Web/Wasm" -c Release --nologo -v quiet -o "$output"
echo "Built the static site in $folder ($(du -sh "$folder" | cut -f 1))." \
  "Copy the folder to a web host, or preview it with: python3 -m http.server --directory '$folder'"
