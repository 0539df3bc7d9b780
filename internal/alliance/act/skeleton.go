package act

import "strings"

// Skeleton maps ids that look alike to the same string (T-04): "jp-tsukuba1" and "jp-tsukubal", "nl-arnhem" and
// "nl-amhem". No two members have the same skeleton.
func Skeleton(id string) string {
	return pairs.Replace(letters.Replace(strings.ToLower(id)))
}

// These characters of an id look alike in common fonts, and hyphens are ignored. Single characters are replaced first,
// because "c1" looks like "cl", which looks like "d".
var (
	letters = strings.NewReplacer("0", "o", "1", "l", "i", "l", "5", "s", "-", "")
	pairs   = strings.NewReplacer("rn", "m", "vv", "w", "cl", "d")
)
