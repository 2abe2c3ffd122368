#!/usr/bin/env bash
# Builds the release archives and a SHA256SUMS file. dynamokv-<version>-<runtime>.tar.gz includes the .NET runtime
# and a systemd unit. dynamokv-<version>-site.tar.gz contains the static site, which runs on any web host.
# Usage: deploy/release.sh [--out <folder>] [linux-x64|linux-arm64|site...]
# By default, all three archives are written to artifacts/release.
set -euo pipefail

root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
out=$root/artifacts/release
parts=()
while [ $# -gt 0 ]; do
  case $1 in
    --out)
      [ $# -ge 2 ] || { echo "Option '--out' requires a folder." >&2; exit 2; }
      out=$2
      shift 2
      ;;
    linux-x64 | linux-arm64 | site)
      parts+=("$1")
      shift
      ;;
    *)
      echo "Unknown argument '$1'. Usage: deploy/release.sh [--out <folder>] [linux-x64|linux-arm64|site...]" >&2
      exit 2
      ;;
  esac
done
[ ${#parts[@]} -gt 0 ] || parts=(linux-x64 linux-arm64 site)
mkdir -p "$out"
out=$(cd "$out" && pwd)
version=$(dotnet msbuild "$root/DynamoKv.Web" -getProperty:Version)
# Use the commit time for all files, so that archives of the same commit have identical timestamps.
made=$(git -C "$root" log -1 --format=%ct 2>/dev/null || date +%s)
stage=$(mktemp -d)
trap 'rm -rf "$stage"' EXIT

program() { # program <runtime> <folder>
  dotnet publish "$root/DynamoKv.Web" --configuration Release --runtime "$1" --self-contained --nologo --verbosity quiet --output "$2/app"
  ln -s app/DynamoKv.Web "$2/dynamokv"
  cp "$root"/deploy/systemd/* "$2"
}

for part in "${parts[@]}"; do
  name=dynamokv-$version-$part
  if [ "$part" = site ]; then "$root/deploy/site.sh" "$stage/$name" >/dev/null; else program "$part" "$stage/$name"; fi
  cp "$root/LICENSE" "$stage/$name"
  chmod -R u=rwX,go=rX "$stage/$name"
  tar --sort=name --owner=0 --group=0 --numeric-owner --mtime="@$made" -C "$stage" -cf - "$name" | gzip -n > "$out/$name.tar.gz.part"
  mv "$out/$name.tar.gz.part" "$out/$name.tar.gz"
  echo "$out/$name.tar.gz"
done
(cd "$out" && sha256sum "dynamokv-$version"-*.tar.gz > SHA256SUMS)
