package app

import (
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/office/profile"
)

// Profile returns the user's settings.
func (a *App) Profile() *profile.Profile {
	return &profile.Profile{
		Getenv: a.Getenv, Nodes: &a.Nodes, Now: a.Now, Rand: a.Rand, Warn: a.Warn, LastRoot: &a.root,
		Named: func(flag string) { a.use(flag) }, UsedRoot: a.NotePilot,
		UsedTrust: func(t *receipt.Trust) {
			if a.call != nil {
				a.call.trust.Last.Store(t)
			}
		},
	}
}

// Warn tells the user of something that does not stop the work.
func (a *App) Warn(w profile.Warning) {
	if a.Show != nil {
		a.Show(w)
	} else {
		a.Note("%s", a.Fit("warning: "+term.Line(w.Text)))
	}
}
