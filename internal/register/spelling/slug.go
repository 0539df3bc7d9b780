package spelling

import (
	"strings"

	"golang.org/x/text/unicode/norm"

	"github.com/cityproof/cityproof/internal/ground/lazy"
)

var (
	accents    = lazy.Regexp(`[\pM'’]`)
	notInNames = lazy.Regexp(`[^a-z0-9]+`)
)

// Slug returns the Latin letters and digits of a name, joined by hyphens, for a nickname or a city's id.
// It is empty for a name in another script.
func Slug(name string) string {
	const most = 44 // leaves room for a suffix and a number
	name = notInNames.ReplaceAllString(accents.ReplaceAllString(norm.NFKD.String(strings.ToLower(name)), ""), "-")
	return strings.Trim(name[:min(len(name), most)], "-")
}
