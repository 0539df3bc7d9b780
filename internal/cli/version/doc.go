// Package version holds the number that all programs print. CHANGELOG.md gives each release's commit.
//
// It imports nothing, because the small verifier links it too.
package version
