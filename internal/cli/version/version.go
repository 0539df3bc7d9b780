package version

// number ends in -dev, except in the commit of a release. deploy/version.sh reads this line, and
// deploy/release.sh has the linker put the package's version in its place.
var number = "0.10.0-dev"

// Number returns the version of this program, such as 0.9.0, 0.10.0-dev or 0.10.0~DATE.COMMIT.
func Number() string { return number }
