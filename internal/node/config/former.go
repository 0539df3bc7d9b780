package config

import (
	"errors"
	"fmt"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/ground/textfile"
	"github.com/cityproof/cityproof/internal/ground/userfile"
)

// leaveFormerAlliances makes a lone log of each member whose root.json is of the first release.
// No node follows such an alliance any more. This is decided while the configuration is loaded, so
// that run, check, backup and every other command agree. It changes no file.
func (c *Config) leaveFormerAlliances() {
	for i := range c.Members {
		m := &c.Members[i]
		if !m.Registry && isFormerRoot(m.Root) {
			m.FormerRoot = m.Root
			m.Root = ""
			m.Join = ""
		}
	}
}

// isFormerRoot reports false for a file that is missing or damaged. Such a member must not run
// alone, and whoever opens its alliance reports the file.
func isFormerRoot(file string) bool {
	if file == "" {
		return false
	}
	b, err := userfile.ReadText(file, root.MaxFile)
	if err == nil {
		_, err = root.Parse(textfile.Trim(b))
	}
	return errors.Is(err, root.ErrFormer)
}

const formerAlliance = "%[1]s is of an alliance of the first release, which can't go on. " +
	"The log of %[2]s keeps all its entries and runs alone, without witnesses. " +
	"Only %[3]s says who may publish, so check it now: a key that was retired in the alliance is valid again " +
	"until cityproof-node publisher end has ended it. " +
	"To join a new alliance, set root: to its root.json and join: to its secretariat's address, restart, " +
	"and give your officer the invitation that cityproof-node keys prints (cityproof-node help joining)."

// Warnings says which settings of the first release no longer do what they did, and what the
// operator can do about it.
func (c *Config) Warnings() []string {
	var out []string
	for _, m := range c.Members {
		if m.FormerRoot != "" {
			out = append(out, fmt.Sprintf(formerAlliance, m.FormerRoot, m.City, m.Trust))
		}
		if m.Keys.NextWitness != "" || m.Keys.NextMirror != "" {
			out = append(out, "keys.next_witness and keys.next_mirror have no effect: cityproof member change --new replaces those keys.")
		}
		if m.Trillian.Listen != "" {
			out = append(out, "trillian.listen has no effect: the node does not serve Trillian's API. Read tiles, or use store (cityproof-node help high-availability).")
		}
	}
	return out
}
