#!/usr/bin/env bash
# Builds the release archives and a SHA256SUMS file, on Linux or macOS. The archive for a runtime includes .NET.
# The site archive contains the static site, which runs on any web host.
# Usage: deploy/release.sh [--out <folder>] [<runtime>|site...]
# By default, all archives are written to artifacts/release.
set -euo pipefail

all=(linux-x64 linux-arm64 osx-x64 osx-arm64 win-x64 win-arm64 site)
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
out=$root/artifacts/release
parts=()

fail() {
  echo "$1" >&2
  exit 2
}

is_part() {
  local part
  for part in "${all[@]}"; do [ "$1" != "$part" ] || return 0; done
  return 1
}

while [ $# -gt 0 ]; do
  if [ "$1" = --out ]; then
    [ -n "${2:-}" ] || fail "Option '--out' requires a folder."
    out=$2
    shift
  else
    is_part "$1" || fail "Unknown argument '$1'. Usage: deploy/release.sh [--out <folder>] [<part>...]. Parts: ${all[*]}."
    parts+=("$1")
  fi
  shift
done
[ ${#parts[@]} -gt 0 ] || parts=("${all[@]}")
if [[ ${parts[*]} == *win-* ]] && ! command -v zip > /dev/null; then
  fail "The Windows archives require the 'zip' program. Install it, or list only the other parts."
fi

# Linux has GNU tar and sha256sum. macOS has bsdtar and shasum.
case $(tar --version) in
  *GNU*) owner=(--owner=0 --group=0) ;;
  *) owner=(--uid 0 --gid 0) ;;
esac
if command -v sha256sum > /dev/null; then checksum=(sha256sum); else checksum=(shasum -a 256); fi
export COPYFILE_DISABLE=1 # Keeps macOS metadata files out of the archives.
export TZ=UTC

mkdir -p "$out"
out=$(cd "$out" && pwd)
version=$(dotnet msbuild "$root/DynamoKv.Web" -getProperty:Version)
# Use the commit time for all files, so that archives of the same commit have identical timestamps.
stamp=%Y%m%d%H%M.%S
made=$(git -C "$root" log -1 --format=%cd "--date=format-local:$stamp" 2> /dev/null || date "+$stamp")
stage=$(mktemp -d)
trap 'rm -rf "${stage:?}"' EXIT

publish() { # publish <runtime> <folder>
  dotnet publish "$root/DynamoKv.Web" --configuration Release --runtime "$1" --self-contained \
    -p:PublishReadyToRun=true --nologo --verbosity quiet --output "$2"
}

assemble() { # assemble <part> <folder>
  case $1 in
    site) "$root/deploy/site.sh" "$2" > /dev/null ;;
    win-*) # Windows restricts symbolic links, so the program is at the top level.
      publish "$1" "$2"
      mv "$2/DynamoKv.Web.exe" "$2/dynamokv.exe"
      ;;
    *)
      publish "$1" "$2/app"
      ln -s app/DynamoKv.Web "$2/dynamokv"
      ;;
  esac
  case $1 in linux-*) cp "$root"/deploy/systemd/* "$2" ;; esac
  cp "$root/LICENSE" "$2"
  chmod -R u=rwX,go=rX "$2"
  find "$2" -exec touch -h -t "$made" {} +
}

pack() { # pack <folder in the stage> <archive name>: writes the archive to standard output
  cd "$stage"
  case $2 in
    *.zip) find "$1" | LC_ALL=C sort | zip -q -X -@ "$2" && cat "$2" ;;
    *) find "$1" | LC_ALL=C sort | tar -cf - "${owner[@]}" --numeric-owner --no-xattrs --no-recursion -T - | gzip -n ;;
  esac
}

for part in "${parts[@]}"; do
  name=dynamokv-$version-$part
  case $part in win-*) archive=$name.zip ;; *) archive=$name.tar.gz ;; esac
  assemble "$part" "$stage/$name"
  (pack "$name" "$archive") > "$out/$archive.part"
  mv "$out/$archive.part" "$out/$archive"
  rm -rf "${stage:?}/$name"
  echo "$out/$archive"
done
shopt -s nullglob
(cd "$out" && "${checksum[@]}" "dynamokv-$version"-*.{tar.gz,zip} > SHA256SUMS)
