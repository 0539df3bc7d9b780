#!/usr/bin/env bash
# Prints the version of the checked-out commit's packages. Between releases it is NUMBER~DATE.COMMIT, which dpkg sorts
# after the packages of all earlier commits, and before the release NUMBER.
set -euo pipefail
cd "$(dirname "$0")/.."
number=$(sed -n 's/^var number = "\(.*\)"$/\1/p' internal/cli/version/version.go)
case ${number:?is missing in internal/cli/version/version.go} in
  *-dev) TZ=UTC git log -1 --format="${number%-dev}~%cd.%h" --date=format-local:%Y%m%d%H%M%S --abbrev=12 ;;
  *) echo "$number" ;;
esac
