#!/usr/bin/env bash
# Checks that a release archive works on this machine: its checksum, a simulation, and a real node with its pages.
# Runs on Linux, on macOS and in Git Bash on Windows. Requires curl, and unzip for a Windows archive, but not .NET.
# Usage: deploy/smoke-test.sh <archive>    (SHA256SUMS must be in the same folder)
set -euo pipefail

refuse() {
  echo "$1" >&2
  exit 2
}

[ $# -eq 1 ] || refuse "Usage: deploy/smoke-test.sh <archive>"
[ -f "$1" ] || refuse "The archive '$1' does not exist. Build it with deploy/release.sh."
folder=$(cd "$(dirname "$1")" > /dev/null && pwd)
archive=$(basename "$1")
case $archive in
  dynamokv-*-linux-*.tar.gz | dynamokv-*-osx-*.tar.gz) name=${archive%.tar.gz} ;;
  dynamokv-*-win-*.zip) name=${archive%.zip} ;;
  *) refuse "'$archive' is not a release archive for Linux, macOS or Windows." ;;
esac
[ -f "$folder/SHA256SUMS" ] || refuse "The folder '$folder' has no SHA256SUMS file."
version=${name#dynamokv-}
version=${version%-*-*}

# Inherited settings could make the node join a real cluster, or listen on another address.
for variable in ${!DynamoKv__*} ${!DYNAMOKV_*} ${!ASPNETCORE_*} ${!Kestrel__*} ${!Logging__*} ${!OTEL_*} NODE_ID; do
  unset "$variable"
done

node=
clean_up() {
  if [ -n "$node" ]; then
    kill -KILL "$node" 2> /dev/null || true
    wait "$node" 2> /dev/null || true
  fi
  cd /
  rm -rf "$scratch" || true # Windows can keep the files of a stopped process locked for a moment.
}
scratch=$(mktemp -d)
trap clean_up EXIT
cd "$scratch"

fail() {
  local log
  for log in output.log node.log; do
    if [ -s $log ]; then printf '== %s\n%s\n' $log "$(tail -n 200 $log)" >&2; fi
  done
  echo "The smoke test of $archive failed. $1" >&2
  exit 1
}

is_running() { kill -0 "$node" 2> /dev/null; }

request() { # request <path> [<curl argument>...]
  : > output.log
  curl --disable --silent --noproxy '*' --max-time 30 --output output.log --write-out '%{http_code}' "${@:2}" "$address$1"
}

expect() { # expect <path> <text> [<curl argument>...]
  local status
  status=$(request "$1" "${@:3}") || fail "The request for $1 failed with curl's exit code $?."
  [[ $status == 2?? ]] || fail "The request for $1 returned status $status."
  grep -qF -- "$2" output.log || fail "The response from $1 does not contain '$2'."
}

echo "== checksum"
if command -v sha256sum > /dev/null; then checksum=(sha256sum); else checksum=(shasum -a 256); fi
sum=$("${checksum[@]}" < "$folder/$archive")
grep -qxF "${sum%% *}  $archive" "$folder/SHA256SUMS" || fail "SHA256SUMS does not list the archive's checksum."

echo "== extract"
case $archive in
  *.zip)
    unzip -q "$folder/$archive" || fail "The archive could not be extracted."
    program=$name/dynamokv.exe app=$name
    ;;
  *)
    tar -xzf - < "$folder/$archive" || fail "The archive could not be extracted."
    program=$name/dynamokv app=$name/app
    ;;
esac
# Without this check, an installed .NET could hide that the archive lacks its own.
[ -f "$app/System.Private.CoreLib.dll" ] || fail "The archive does not include .NET."

echo "== version"
"$program" --version > output.log 2>&1 || fail "'dynamokv --version' exited with code $?."
[ "$(tr -d '\r' < output.log)" = "DynamoKv $version" ] || fail "The program does not report version $version."

echo "== simulation"
"$program" run client-driven-coordination > output.log 2>&1 || fail "'dynamokv run' exited with code $?."

echo "== node"
: > output.log
: > node.log
"$program" node --id node-1 --port 0 --node-port 0 --data data --DynamoKv:Quorum:N=1 >> node.log 2>&1 &
node=$!
deadline=$((SECONDS + 120))
while true; do
  # The node chooses a free port, and prints it in an example request.
  address=$(sed -n 's|.*\(http://127\.0\.0\.1:[0-9]*\)/api/.*|\1|p' node.log | tail -n 1)
  if [ -n "$address" ] && [ "$(request /health/ready)" = 200 ]; then break; fi
  is_running || fail "The node exited before it was ready."
  [ $SECONDS -lt $deadline ] || fail "The node was not ready within two minutes."
  sleep 0.2
done

expect /api/v1/data/cart success --request PUT --header 'Content-Type: application/json' --data '{"value": "milk"}'
expect /api/v1/data/cart milk
expect / '<title>DynamoKv</title>' --header 'Accept: text/html'
expect /favicon.svg '<svg'
expect /help/manual/operate/install.html '<h1'

echo "== stop"
: > output.log
kill "$node" || fail "The node exited before it was stopped."
deadline=$((SECONDS + 60))
while is_running; do
  [ $SECONDS -lt $deadline ] || fail "The node did not stop within a minute."
  sleep 0.2
done
status=0
wait "$node" || status=$?
node=
# Windows has no SIGTERM, so Git Bash terminates the process instead.
[[ $status == 0 || $archive == *.zip ]] || fail "The node exited with code $status after SIGTERM."

echo "The smoke test of $archive passed."
