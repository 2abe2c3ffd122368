#!/usr/bin/env bash
# Makes the edition without a server: a folder of files for any web host, a subfolder of one, or a frame of a learning platform.
# Needs the .NET SDK and nothing else. What the folder held before is deleted.
#   deploy/site.sh [folder]      the folder; artifacts/site without one
#   DYNAMOKV_COMPRESS=false      leaves out the .br and .gz twins, which few hosts use: it takes half the time
set -euo pipefail

case ${1:-} in
  -h | --help)
    sed -n '2,5s/^# \{0,1\}//p' "${BASH_SOURCE[0]}"
    exit 0
    ;;
  -*)
    echo "site.sh does not know '$1': it takes a folder, or nothing." >&2
    exit 2
    ;;
esac

root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
folder=$(realpath -m "${1:-$root/artifacts/site}")
if [ -e "$folder" ] && [ -n "$(ls -A "$folder")" ] && [ ! -e "$folder/sw-files.js" ]; then
  echo "$folder has files that are no site of DynamoKv: name another folder, or empty it." >&2
  exit 2
fi

made=$(mktemp -d)
trap 'rm -rf "$made"' EXIT
dotnet publish "$root/DynamoKv.Web/Static" -c Release --nologo -v quiet -o "$made" "-p:HasTwins=${DYNAMOKV_COMPRESS:-true}"
site=$made/wwwroot

# A host that knows only files finds a page at each address that a first visit may lead to. The service worker answers for all others.
page() { # page <address>
  mkdir -p "$site/$1"
  sed "s|<base href=\"./\" />|<base href=\"$(sed 's|[^/]*|..|g' <<<"$1")/\" />|" "$site/index.html" >"$site/$1/index.html"
}

for address in lessons lessons/edit scenarios scenarios/new/edit keys cluster runs compare experiments class settings help lab/main; do page "$address"; done
for number in {2..30}; do page "lab/run-$number"; done
while IFS= read -r file; do
  id=$(basename "$file" .yaml)
  case $file in
    */lessons/*) for address in "lessons/$id" "lessons/$id/handout" "lessons/$id/answers"; do page "$address"; done ;;
    *) page "scenarios/$id/edit" ;;
  esac
done < <(find "$root/scenarios" -name '*.yaml')

rm -rf "$folder"
mkdir -p "$(dirname "$folder")"
mv "$site" "$folder"
chmod 755 "$folder"
echo "$folder: $(du -sh "$folder" | cut -f 1). Copy it to a web host, or look at it here: python3 -m http.server --directory '$folder'"
