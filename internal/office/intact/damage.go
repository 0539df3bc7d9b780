package intact

import (
	"fmt"
	"maps"
	"slices"
	"strings"
)

// DamageError maps the files and folders that a backup can't take to the causes. Their names have
// slashes. As an error, it says that all the rest is saved.
type DamageError map[string]error

// Names returns them in order.
func (d DamageError) Names() []string { return slices.Sorted(maps.Keys(d)) }

// OrNil returns nil if nothing is damaged.
func (d DamageError) OrNil() error {
	if len(d) == 0 {
		return nil
	}
	return d
}

// Error gives the first few causes.
func (d DamageError) Error() string {
	const most = 4
	var causes []string
	for _, err := range d.Unwrap() {
		if text := fmt.Sprintf("%.400s", strings.Join(strings.Fields(err.Error()), " ")); !slices.Contains(causes, text) {
			causes = append(causes, text)
		}
	}

	if len(causes) > most {
		causes = append(causes[:most], fmt.Sprintf("and %d more", len(causes)-most))
	}
	return strings.Join(causes, "; ")
}

// Unwrap returns the causes, in the order of the names.
func (d DamageError) Unwrap() (causes []error) {
	for _, name := range d.Names() {
		causes = append(causes, d[name])
	}
	return causes
}

// IsAmong reports whether a name is one of some files and folders, or lies in one of them.
func IsAmong(name string, places []string) bool {
	return slices.ContainsFunc(places, func(place string) bool { return name == place || strings.HasPrefix(name, place+"/") })
}
