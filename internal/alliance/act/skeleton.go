package act

import "strings"

// Skeleton maps ids that a reader takes for each other to one string (T-04): "jp-tsukuba1" and "jp-tsukubal", "nl-arnhem" and
// "nl-amhem". Two members never have the same.
func Skeleton(id string) string {
	return pairs.Replace(letters.Replace(strings.ToLower(id)))
}

// What looks alike in common fonts within the letters that an id may have; hyphens are overlooked. Letters come first: "c1" looks
// like "cl", and that like "d".
var (
	letters = strings.NewReplacer("0", "o", "1", "l", "i", "l", "5", "s", "-", "")
	pairs   = strings.NewReplacer("rn", "m", "vv", "w", "cl", "d")
)
