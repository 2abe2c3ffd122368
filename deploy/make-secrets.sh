#!/usr/bin/env bash
# Makes the secrets of a cluster, once: a cluster secret, a token of which the nodes know the SHA-256 only, and a certificate that encrypts what nodes say to each other.
#   deploy/make-secrets.sh [folder]      the folder; deploy/secrets, which compose.yaml reads, without one
# The folder can be given to a node as DYNAMOKV_SECRETS: files are named after settings, and what begins with "ignore." is none.
set -euo pipefail

# Both files in PEM, the key first: who finds the certificate finds both.
make_certificate() { # make_certificate <folder>
  local made
  made=$(mktemp -d)
  if openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 3650 -subj /CN=dynamokv -keyout "$made/key" -out "$made/certificate" 2> /dev/null; then
    mv "$made/key" "$1/DynamoKv__Security__NodeKey"
    mv "$made/certificate" "$1/$certificate"
    chmod 644 "$1/DynamoKv__Security__NodeKey" "$1/$certificate"
  else
    echo "There is no openssl here that could make a certificate: what nodes say to each other will not be encrypted. Take node-certificate and node-key out of compose.yaml." >&2
  fi
  rm -rf "$made"
}

case ${1:-} in
  -h | --help)
    sed -n '2,4s/^# \{0,1\}//p' "${BASH_SOURCE[0]}"
    exit 0
    ;;
  -*)
    echo "make-secrets.sh does not know '$1': it takes a folder, or nothing." >&2
    exit 2
    ;;
esac

folder=$(realpath -m "${1:-$(dirname "${BASH_SOURCE[0]}")/secrets}")
secret=DynamoKv__Security__ClusterSecret
hash=DynamoKv__Security__Tokens__0__Sha256
certificate=DynamoKv__Security__NodeCertificate
if [ -e "$folder/cluster-secret" ]; then # as earlier versions named them
  mv "$folder/cluster-secret" "$folder/$secret"
  mv "$folder/token-sha256" "$folder/$hash"
  mv "$folder/token" "$folder/ignore.token"
  printf 'read,write,admin' > "$folder/DynamoKv__Security__Tokens__0__Scopes"
  echo "The secrets have the names of their settings now: $folder"
  exit 0
fi
if [ -e "$folder/$secret" ] && [ ! -e "$folder/$certificate" ]; then # as earlier versions left it
  make_certificate "$folder"
  [ -e "$folder/$certificate" ] || exit 1
  echo "The secrets have a certificate for nodes now: $folder. Stop all nodes and start them anew: one that has it talks to none without."
  exit 0
fi
if [ -e "$folder/$secret" ]; then
  echo "There are secrets already: $folder" >&2
  exit 1
fi
if [ -e "$folder" ] && [ ! -d "$folder" ]; then
  echo "$folder is a file: name a folder." >&2
  exit 1
fi
if [ -n "$(find "$folder" -mindepth 1 ! -name .gitignore -print -quit 2> /dev/null)" ]; then
  echo "$folder has other files: name another folder, or empty it." >&2
  exit 1
fi

# They are there all at once or not at all.
mkdir -p "$(dirname "$folder")"
umask 077
new=$(mktemp -d "$folder.new-XXXXXX")
trap 'rm -rf "$new"' EXIT

random() { head -c 32 /dev/urandom | base64 | tr -d '=+/\n'; }

random > "$new/$secret"
random > "$new/ignore.token"
sha256sum < "$new/ignore.token" | cut -d ' ' -f 1 | tr -d '\n' > "$new/$hash"
printf 'read,write,admin' > "$new/DynamoKv__Security__Tokens__0__Scopes"
make_certificate "$new"
chmod 644 "$new"/DynamoKv__* # the user inside the containers is another one; the folder is closed to others
sync
if [ -e "$folder/.gitignore" ]; then cp "$folder/.gitignore" "$new"; fi
rm -f "$folder/.gitignore"
if [ -d "$folder" ]; then rmdir "$folder"; fi
mv "$new" "$folder"
echo "Send the token of $folder/ignore.token as 'Authorization: Bearer ...', or give the file to admin --token-file."
