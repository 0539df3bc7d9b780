package web

import "github.com/cityproof/cityproof/internal/alliance/root"

// isPilot reports whether one operator runs the site's whole alliance.
func (o *Options) isPilot() bool { return o.Root != nil && o.Root().IsPilot() }

// pilotNotice is the value of the key "pilot" in JSON, or "" if the site is no pilot's.
func (o *Options) pilotNotice() string {
	if o.isPilot() {
		return root.PilotNotice
	}
	return ""
}

// Pilot reports whether the page must say that nobody independent has witnessed what it shows.
func (f frame) Pilot() bool { return f.site.opts.isPilot() }
