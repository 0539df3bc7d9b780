package assumption

import (
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/register/draft"
)

// filledField is the field of the note that lists the paths which the desk has filled in.
const filledField = "filled"

func isFilledNote(u draft.Unknown) bool { return IsNote(u) && u.Field == filledField }

// NoteFilled notes on a row's first draft that neither its file nor a person gave the value at a path.
func NoteFilled(d *draft.Draft, path string) {
	paths := Filled(d)
	if slices.Contains(paths, path) {
		return
	}
	others := slices.DeleteFunc(slices.Clone(d.Unknown), isFilledNote)
	note := draft.Unknown{Field: filledField, Value: strings.Join(append(paths, path), " "), Why: why}
	d.Unknown = slices.Concat(others, []draft.Unknown{note})
}

// Filled returns the paths that NoteFilled has noted.
func Filled(d *draft.Draft) []string {
	if i := slices.IndexFunc(d.Unknown, isFilledNote); i >= 0 {
		return strings.Fields(d.Unknown[i].Value)
	}
	return nil
}
