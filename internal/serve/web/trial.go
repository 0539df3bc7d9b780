package web

import (
	"context"

	"github.com/cityproof/cityproof/internal/drafting/filing"
)

// Trial describes a site whose records nobody has published. Every page says so, and none offers a
// proof. The caller serves the filings, at /filings/LANGUAGE/KIND.OUTPUT.
type Trial struct {
	Desk     string   // the address of the desk that shows the trial, or ""
	Country  string   // its filings come first
	Problems []string // for which a node would refuse the records, in English
}

// routes adds the filings, and replaces the pages about proofs. t may be nil.
func (t *Trial) routes() []route {
	if t == nil {
		return nil
	}
	about := func(v *visit, _ context.Context) (*page, error) {
		return &page{Template: "trial", Title: v.Say("trial.about"), Lede: v.Say("trial.about.text"), Data: t.Problems}, nil
	}
	filings := func(v *visit, _ context.Context) (*page, error) {
		kinds, err := filing.All(t.Country)
		return &page{Template: "filings", Title: v.Say("filing.title"), Lede: v.Say("filing.lede"), Data: kinds}, err
	}
	return []route{{pattern: "/about", build: about}, {pattern: "/verify", build: about}, {pattern: "/filings", build: filings}}
}

// Trial returns Options.Trial.
func (f frame) Trial() *Trial { return f.site.opts.Trial }
