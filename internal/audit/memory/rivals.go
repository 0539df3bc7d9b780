package memory

import (
	"fmt"
	"os"
	"slices"

	"github.com/cityproof/cityproof/internal/alliance/root"
)

// KeepRivals renames the kept versions of a pilot's root.json that a confirmed chain does not have,
// and returns their new names. They prove that the pilot's root keys have signed two histories. The
// chain begins with version 1, and file says where each version is kept.
func KeepRivals(chain []*root.Root, file func(version int64) string) (kept []string, err error) {
	if root.Crossing(chain) == nil {
		return nil, nil
	}
	last := chain[len(chain)-1].Version
	for exists(file(last + 1)) {
		last++
	}
	for n := last; n > 1; n-- { // From the end, so that an interrupted run leaves no gap.
		b, _ := readFile(file(n)) // What can't be read proves nothing.
		v, err := root.Parse(b)
		if err != nil || !v.IsPilot() || slices.ContainsFunc(chain, v.Same) {
			continue
		}
		name := fmt.Sprintf("%s.rival-%.8s", file(n), v.ID)
		if err := os.Rename(file(n), name); err != nil {
			return kept, err
		}
		kept = append(kept, name)
	}
	return kept, nil
}

func exists(file string) bool {
	_, err := os.Lstat(file)
	return err == nil
}
