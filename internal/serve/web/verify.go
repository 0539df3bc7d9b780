package web

import (
	"context"
	"html/template"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/serve/verifier"
)

func (v *visit) verify(ctx context.Context) (*page, error) {
	records, _, err := v.view.Records(ctx, index.Query{Filter: filter{"kind": {"deployment"}}, Limit: pageRows})
	if err != nil {
		return nil, err
	}
	var example *verifier.Entry
	for _, r := range records {
		if r.Body != nil && !v.members[r.City].InDoubt {
			example = new(entryOf(r))
		}
	}
	return &page{Template: "verify", Title: v.Say("verify.title"), Lede: v.Say("verify.lede"), Data: verifier.Form(v.verifierPage(), example)}, nil
}

// ProofLine returns the line with which a reader checks the revisions that a page is made from.
func (v *visit) ProofLine(sources []*index.Record) template.HTML {
	if v.site.opts.Trial != nil {
		return ""
	}
	var entries []verifier.Entry
	for _, r := range sources {
		entries = append(entries, entryOf(r))
	}
	return verifier.Line(v.verifierPage(), entries)
}

func (v *visit) verifierPage() verifier.Page {
	return verifier.Page{Lang: v.Tag(), Base: v.site.opts.Base, Lone: v.Lone(), Pilot: v.site.opts.isPilot()}
}

func entryOf(r *index.Record) verifier.Entry {
	return verifier.Entry{City: r.City, Subject: r.Subject.String(), Revision: r.Revision, Index: r.Index, BodySHA256: r.BodySHA256}
}
