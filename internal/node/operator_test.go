package node

import (
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/node/condition"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/serve/look"
	"github.com/cityproof/cityproof/internal/testkit/conditiontest"
)

func TestWhatTheOperatorHasNotSaidIsANoteAndNoAlarm(t *testing.T) {
	const page = "https://league.example"
	some := look.Settings{Site: page, Privacy: page, Accessibility: page, Terms: page}
	all := some
	all.Contact, all.Licence = page, page
	for _, c := range []struct {
		url, name string
		look      look.Settings
		want      string
	}{
		{"http://localhost:8080", "League", some, ""},
		{"http://localhost:8080", root.UnnamedOperator, some, "has given no name"},
		{"https://register.example", "League", some, "with --contact, --licence."},
		{"https://register.example", "League", all, ""},
	} {
		cfg := &config.Config{Members: []config.Member{{URL: c.url, Look: c.look}}}
		v := &root.Root{}
		v.Terms.Witnesses = []root.Party{{Name: c.name}}
		found, notes := conditiontest.Look(func(r *condition.Report) { noteOperator(r, cfg, v) })
		if found != nil || len(notes) != min(1, len(c.want)) || !strings.Contains(strings.Join(notes, ""), c.want) {
			t.Errorf("%s of %s has %v and the notes %q, want %q", c.url, c.name, found, notes, c.want)
		}
	}
}
