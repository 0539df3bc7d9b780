package importer

import (
	"cmp"
	"strings"

	"github.com/cityproof/cityproof/internal/drafting/mapping"
)

// britain is the UK's Algorithmic Transparency Recording Standard: as GOV.UK's search serves it,
// or as others have harvested it from there.
func britain() []*register {
	harvested := register{
		file: "uk-atrs", reader: 1, needs: "tool_name|title url", tells: "tool_name publishing_body",
		language: "en", country: "GB", source: "uk-atrs", takes: "link",
		quoted: "tool_name title publishing_body organisation phase description human_decisions",
		aliases: func(name string) []string {
			return map[string][]string{"phase": {"algorithmic_transparency_record_phase"}, "published": {"public_timestamp"}}[name]
		},
		identify: func(r *row) (string, string) {
			return r.pageName(), "atrs " + cmp.Or(r.pageName(), r.peek(mapping.Name))
		},
	}
	search := harvested
	search.reader, search.needs, search.tells, search.prepare = 2, "title link", "algorithmic_transparency_record_phase", govUK
	return []*register{&harvested, &search}
}

// govUK completes a result of GOV.UK's search. Its link is a path, and its title is "Body: Tool".
func govUK(r *row) {
	if link := r.raw("link"); strings.HasPrefix(link, "/") {
		r.give("link", mapping.URL, "https://www.gov.uk"+link)
	}
	if body, tool, ok := strings.Cut(r.raw("title"), ": "); ok {
		r.give("title", mapping.Accountable, body)
		r.give("title", mapping.Name, tool)
	}
}
