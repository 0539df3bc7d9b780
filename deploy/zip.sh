#!/usr/bin/env bash
# Packs the download for an officer: cityproof.exe for Windows, or Cityproof.app for macOS. release.sh calls it.
# FOLDER has the program, cityproof-verify, LICENSE and README.md. All files get the time SOURCE_DATE_EPOCH.
#
#   bash deploy/zip.sh FOLDER OS/ARCH VERSION >FILE.zip
set -euo pipefail
umask 022
export TZ=UTC LC_ALL=C
unset ZIP ZIPOPT # zip reads options from these
from=$1 target=$2 version=$3 macos=$(dirname "$0")/macos
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

install -D -m 644 -t "$work/files" "$from/LICENSE" "$from/README.md"
if [ "${target%/*}" = windows ]; then
  install -m 755 -t "$work/files" "$from/cityproof.exe" "$from/cityproof-verify.exe"
else
  install -m 755 -t "$work/files" "$from/cityproof-verify"
  contents=$work/files/Cityproof.app/Contents arch=${target#*/}
  install -D -m 755 -t "$contents/MacOS" "$from/cityproof" "$macos/open-desk"
  # A bundle's version has only digits and dots.
  sed "s/VERSION/${version%%[!0-9.]*}/; s/ARCH/${arch/amd64/x86_64}/" "$macos/Info.plist" >"$contents/Info.plist"
fi
cd "$work/files"
find . -exec touch -d "@$SOURCE_DATE_EPOCH" {} +
find . -mindepth 1 | sort | zip -qX -@ ../files.zip
cat ../files.zip
