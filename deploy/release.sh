#!/usr/bin/env bash
# Builds a release of the checked-out commit: archives, Debian packages, container images, a list of the modules in each (SPDX) and checksums.
# The same commit and the same Go give the same bytes. It needs git, GNU tar, zip and dpkg-deb.
#
#   bash deploy/release.sh FOLDER [OS/ARCH...]
#
# The Debian package names DEBFULLNAME and DEBEMAIL as its maintainer, or else the committer of the commit.
set -euo pipefail
umask 022
mkdir -p "${1:?name the folder for the release}"
out=$(realpath "$1")
shift
[ $# -gt 0 ] || set -- linux/amd64 linux/arm64 darwin/amd64 darwin/arm64 windows/amd64
cd "$(dirname "$0")/.."

SOURCE_DATE_EPOCH=$(git log -1 --format=%ct)
export SOURCE_DATE_EPOCH TZ=UTC LC_ALL=C
version=$(bash deploy/version.sh)
maintainer="${DEBFULLNAME:-$(git log -1 --format=%cn)} <${DEBEMAIL:-$(git log -1 --format=%ce)}>"
verifier=internal/serve/verifier
work=$(mktemp -d)
trap 'jobs -p | xargs -r kill; rm -rf "$work"' EXIT

pack() { tar --sort=name --mtime="@$SOURCE_DATE_EPOCH" --numeric-owner "$@"; }

# modules PROGRAM...: prints the kind, name and version of each Go module that the linker recorded in the programs.
modules() {
  go version -m "$@" | awk -v own="v$version" '
    $1 == "mod" { print "golang", $2, own }
    $1 == "dep" { print "golang", $2, $3 }
    /: go1/ { print "golang stdlib", $NF }' | sort -u
}

# bundled: prints the same of each npm package whose code is in the browser's scripts, which both programs embed. These
# are the packages of the lock file that are not just for development.
bundled() {
  awk -F'"' '
    /^    "node_modules\// { name = $2; sub(/.*node_modules\//, "", name); dev = 0 }
    /^      "version"/ { version = $4 }
    /^      "dev": true/ { dev = 1 }
    /^    }/ && name && !dev { print "npm", name, version }' "$verifier/package-lock.json"
}

# sbom NAME PROGRAM...: lists what is in the programs.
sbom() {
  printf 'SPDXVersion: SPDX-2.3\nDataLicense: CC0-1.0\nSPDXID: SPDXRef-DOCUMENT\nDocumentName: %s\n' "$1"
  printf 'DocumentNamespace: https://%s/spdx/%s\nCreator: Tool: release.sh\nCreated: %s\n' "$(go list -m)" "$1" "$(date -d "@$SOURCE_DATE_EPOCH" +%FT%TZ)"
  { modules "${@:2}"; bundled; } | awk '{
    printf "\nPackageName: %s\nSPDXID: SPDXRef-%d\nPackageVersion: %s\nPackageDownloadLocation: NOASSERTION\nFilesAnalyzed: false\n", $2, NR, $3
    sub(/^@/, "%40", $2) # as a package URL spells a scope
    printf "ExternalRef: PACKAGE-MANAGER purl pkg:%s/%s@%s\nRelationship: SPDXRef-DOCUMENT DESCRIBES SPDXRef-%d\n", $1, $2, $3, NR }'
}

# licences PROGRAM...: prints our licence, and those of the modules in the programs. Most of them demand that.
licences() {
  local module dir
  cat LICENSE
  go version -m "$@" | awk '$1 == "dep" { print $2 }' | sort -u | xargs go list -m -f '{{.Path}}@{{.Version}} {{.Dir}}' | while read -r module dir; do
    printf '\n==== %s (source: go mod download %s)\n\n' "${module%@*}" "$module"
    find "$dir" -maxdepth 1 -type f -regextype egrep -iregex '.*/(licen[cs]e|copying|notice)[^/]*' | sort | xargs -d '\n' cat
  done
  printf '\n==== the npm packages in the scripts for browsers\n\n'
  sed -n '/^\/\*$/,/^\*\/$/{//!p}' "$verifier/dist/standalone.js"
  printf '\n==== the npm packages in the street map\n\n'
  gzip -dc internal/serve/streetmap/dist/licences.txt.gz
  printf '\n==== the fonts of the pages\n\n'
  cat internal/serve/describe/static/plex-licence.txt
  printf '\n==== the land on the map of the members\n\n'
  sed -n 's/^# \{0,1\}//p' internal/serve/geo/land.txt
}

# deb FOLDER ARCH: packs the programs in a folder. Removing the package leaves the node's keys and data.
deb() {
  local root=$work/deb-$2 size
  local doc=$root/usr/share/doc/cityproof
  install -D -m 755 -t "$root/usr/bin" "$1"/cityproof*
  install -D -m 644 -t "$root/lib/systemd/system" deploy/*.service deploy/*.timer
  # The unit of a hosted city is the same, with a user and a folder of its own.
  sed -E 's,^(User|StateDirectory)=cityproof,&-%i,; s,/var/(lib|backups)/cityproof,&-%i,; s,^Description=.*,& of %i,' deploy/cityproof-node.service >"$root/lib/systemd/system/cityproof-node@.service"
  bash deploy/manual.sh "$doc"
  cp -R "$work/share" "$root/usr"
  mv "$root"/usr/share/zsh/{site-functions,vendor-completions} # Debian's zsh looks there.
  gzip -9n "$root"/usr/share/man/man1/*
  install -m 644 "$1/LICENSE" "$doc/copyright"
  printf 'cityproof (%s) unstable; urgency=medium\n\n  * CHANGELOG.md in this folder says what you must know before you upgrade.\n\n -- %s  %s\n' \
    "$version" "$maintainer" "$(date -R -d "@$SOURCE_DATE_EPOCH")" | gzip -9n >"$doc/changelog.gz"
  install -D -m 644 deploy/debian/lintian-overrides "$root/usr/share/lintian/overrides/cityproof"
  size=$(find "$root" -type f -printf '%s\n' | awk '{ kib += int(($1 + 1023) / 1024) } END { print kib }') # du depends on the file system.
  install -D -m 755 -t "$root/DEBIAN" deploy/debian/{postinst,prerm,postrm}
  (cd "$root" && find lib usr -type f -print0 | sort -z | xargs -0 md5sum) >"$root/DEBIAN/md5sums"
  sed "s/VERSION/$version/; s/ARCH/$2/; s/SIZE/$size/" deploy/debian/control | awk -v name="$maintainer" '$1 == "Maintainer:" { $2 = name } 1' >"$root/DEBIAN/control"
  dpkg-deb --root-owner-group -Zgzip --build "$root" "$out/cityproof_${version}_$2.deb" >/dev/null
}

# image FOLDER ARCH: packs the programs in a folder for docker load. crane can set an image's user and command only in a
# registry, so it runs one on this machine meanwhile.
image() {
  local root=$work/image-$2 crane port=''
  crane=$(go tool -modfile=internal/tools/go.mod -n crane)
  install -D -m 755 -t "$root/usr/bin" "$1"/cityproof*
  install -D -m 644 "$1/LICENSE" "$root/usr/share/doc/cityproof/copyright"
  install -d -m 700 "$root/var/lib/cityproof"
  install -d -m 1777 "$root/tmp" # A tmpfs takes the mode of the folder below it.
  pack -C "$root" --owner=0 --group=0 --exclude=var/lib/cityproof -cf "$root.tar" tmp usr var
  pack -C "$root" --owner=65532 --group=65532 -rf "$root.tar" var/lib/cityproof
  "$crane" registry serve --address 127.0.0.1:0 2>"$root.log" &
  until [ -n "$port" ]; do
    kill -0 $!
    sleep 0.1
    port=$(sed -n 's/.*serving on port //p' "$root.log")
  done
  "$crane" append --oci-empty-base -f "$root.tar" -t "127.0.0.1:$port/cityproof" >/dev/null 2>>"$root.log"
  "$crane" mutate "127.0.0.1:$port/cityproof" --set-platform "linux/$2" --user 65532:65532 --workdir /var/lib/cityproof \
    --entrypoint /usr/bin/cityproof-node --cmd run,--config,node/node.yaml -t "cityproof:${version//\~/-}" -o "$out/cityproof_${version}_$2.image.tar"
}

# The man pages and completions are the same for all targets, whose programs may not run on this machine.
stamp="-s -w -X $(go list -m)/internal/cli/version.number=$version"
CGO_ENABLED=0 GOOS='' GOARCH='' GOFLAGS='-buildvcs=false -trimpath' go run -ldflags="$stamp" ./internal/testkit/reference/share "$work/share"
chmod -R u=rwX,go=rX "$work/share"

for target; do
  os=${target%/*} arch=${target#*/}
  name=cityproof_${version}_${os}_$arch
  echo "building $name"
  programs=./cmd/...
  [ "$os" != windows ] || programs="./cmd/cityproof ./cmd/cityproof-verify" # A node must sync folders, and Windows can't.
  CGO_ENABLED=0 GOOS=$os GOARCH=$arch GOFLAGS=-buildvcs=false go build -trimpath -ldflags="$stamp" -o "$work/$name/" $programs
  sbom "$name" "$work/$name"/* >"$out/$name.spdx"
  licences "$work/$name"/cityproof* >"$work/$name/LICENSE"
  if [ "$os" = linux ]; then
    deb "$work/$name" "$arch"
    image "$work/$name" "$arch"
  fi
  install -m 644 -t "$work/$name" README.md
  [ "$os" = windows ] || cp -R "$work/share" "$work/$name"
  pack -C "$work" --owner=0 --group=0 -c "$name" | gzip -n >"$out/$name.tar.gz"
  case $os in darwin | windows) bash deploy/zip.sh "$work/$name" "$target" "$version" >"$out/$name.zip" ;; esac
done
cd "$out"
sha256sum "cityproof_$version"_* | tee SHA256SUMS
