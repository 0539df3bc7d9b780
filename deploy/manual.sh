#!/usr/bin/env bash
# Writes the manual as the Debian package installs it, with the files that it links to.
#
#   bash deploy/manual.sh FOLDER
#
# The contents of docs/ and the samples of deploy/ stand at the top, where the units and operators'
# own settings name them. All else keeps its path, and the links are rewritten to match.
set -euo pipefail
umask 022
mkdir -p "${1:?name the folder for the manual}"
out=$(cd "$1" && pwd)
cd "$(dirname "$0")/.."

# copy PATH...: copies files and folders, without the caches that Python and its linters leave.
copy() { tar -cf - --exclude=__pycache__ --exclude='.*_cache' "$@" | tar -xf - -C "$out"; }

(cd docs && copy ./*)
(cd deploy && copy ./*.yaml ./*.conf ./*.cfg ./*.json ./*Caddyfile)
copy CHANGELOG.md SECURITY.md examples proto/cityproof api/datasette.json api/client/{doc,example_*}.go \
  verify/doc.go verify/npm/{README.md,index.d.ts}
chmod -R u=rwX,go=rX "$out"

# Pages for contributors lead into the code, so a link to one becomes its path in the source.
contributors='s,\[([^]]*)\]\((\.\./)*((ARCHITECTURE|CONTRIBUTING|CONVENTIONS)\.md|integration/[^)#]*)[^)]*\),\1 (`\3` in the source),g'
to_top='s,\]\(((\.\./)*)(docs|deploy)/,](\1,g'
(cd "$out" && find . -name '*.md') | while read -r page; do
  if [ -f "docs/$page" ]; then
    # The page has moved up one folder, so a link that leaves docs/ climbs one less.
    slashes=${page//[^\/]/}
    sed -E "$contributors; s,\]\(\.\./((\.\./){$((${#slashes} - 1))}),](\1,g; $to_top" "docs/$page"
  else
    sed -E "$contributors; $to_top" "$page"
  fi >"$out/$page"
done
