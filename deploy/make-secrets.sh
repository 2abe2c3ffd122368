#!/usr/bin/env bash
# Generates a cluster secret, an access token and a node-to-node TLS certificate. Run it once per cluster.
# Usage: deploy/make-secrets.sh [folder]    (default: deploy/secrets, which compose.yaml reads)
# Set DYNAMOKV_SECRETS to the folder on each node. Each file is named after a setting, except ignore.token,
# which holds the access token for clients. Nodes skip that file and read only the SHA-256 hash of the token.
set -euo pipefail

# Writes both PEM files. The key is moved first, so that the certificate never exists without its key.
make_certificate() { # make_certificate <folder>
  local made
  made=$(mktemp -d)
  if openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 3650 -subj /CN=dynamokv -keyout "$made/key" -out "$made/certificate" 2> /dev/null; then
    mv "$made/key" "$1/DynamoKv__Security__NodeKey"
    mv "$made/certificate" "$1/$certificate"
    chmod 644 "$1/DynamoKv__Security__NodeKey" "$1/$certificate"
  else
    echo "Cannot create a TLS certificate because openssl is missing or failed. Traffic between nodes will not be encrypted." \
      "If you use compose.yaml, remove its node-certificate and node-key entries." >&2
  fi
  rm -rf "$made"
}

case ${1:-} in
  -h | --help)
    sed -n '2,5s/^# \{0,1\}//p' "${BASH_SOURCE[0]}"
    exit 0
    ;;
  -*)
    echo "Unknown option '$1'. Usage: deploy/make-secrets.sh [folder]" >&2
    exit 2
    ;;
esac

folder=$(realpath -m "${1:-$(dirname "${BASH_SOURCE[0]}")/secrets}")
secret=DynamoKv__Security__ClusterSecret
hash=DynamoKv__Security__Tokens__0__Sha256
certificate=DynamoKv__Security__NodeCertificate
if [ -e "$folder/cluster-secret" ]; then # file names used by earlier versions
  mv "$folder/cluster-secret" "$folder/$secret"
  mv "$folder/token-sha256" "$folder/$hash"
  mv "$folder/token" "$folder/ignore.token"
  printf 'read,write,admin' > "$folder/DynamoKv__Security__Tokens__0__Scopes"
  echo "Renamed the secret files in $folder to match their setting names."
  exit 0
fi
if [ -e "$folder/$secret" ] && [ ! -e "$folder/$certificate" ]; then # earlier versions created no certificate
  make_certificate "$folder"
  [ -e "$folder/$certificate" ] || exit 1
  echo "Added a node-to-node TLS certificate to $folder. Stop all nodes before you start any of them again," \
    "because nodes that use TLS cannot communicate with nodes that do not."
  exit 0
fi
if [ -e "$folder/$secret" ]; then
  echo "$folder already contains secrets. Nothing was changed." >&2
  exit 1
fi
if [ -e "$folder" ] && [ ! -d "$folder" ]; then
  echo "$folder is a file. Specify a folder instead." >&2
  exit 1
fi
if [ -n "$(find "$folder" -mindepth 1 ! -name .gitignore -print -quit 2> /dev/null)" ]; then
  echo "$folder is not empty. Empty it or specify another folder." >&2
  exit 1
fi

# Create the secrets in a temporary folder and then rename it, so that a failure leaves no partial set.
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
chmod 644 "$new"/DynamoKv__* # containers run as a different user; the folder itself stays private
sync
if [ -e "$folder/.gitignore" ]; then cp "$folder/.gitignore" "$new"; fi
rm -f "$folder/.gitignore"
if [ -d "$folder" ]; then rmdir "$folder"; fi
mv "$new" "$folder"
echo "The access token is in $folder/ignore.token." \
  "Send it in an 'Authorization: Bearer <token>' header, or pass the file to 'dynamokv admin' with --token-file."
