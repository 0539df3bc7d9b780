package interview

import (
	"fmt"
	"strings"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/register/cell"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// This file reads the cells of a row that an officer completes.

// remarkOn returns what a cell about transfers says in brackets behind a country, or "".
func remarkOn(use *declarationv1.Body, country string) string {
	for _, c := range declaration.Words(use, "transfers") {
		for _, item := range cell.Items(c.Value) {
			name, remark, _ := strings.Cut(item, "(")
			if country != "" && importer.CountryNamed(strings.TrimSpace(name)) == country {
				return clip(strings.TrimSuffix(remark, ")"), 200)
			}
		}
	}
	return ""
}

// deriveFromCells fills in for a table's row what it has been asked or has said already.
func (b *Batch) deriveFromCells(all *derivations) {
	if b.first("data_use.refusal.consequence") == "service_denied" {
		all.add(b.fromAnswers(), "data_use.refusal.citation", b.first("data_use.legal_basis[0].citation"))
	}
	for i := range b.count("data_use.storage") {
		if at := fmt.Sprintf("data_use.storage[%d]", i); b.has(at + ".legal_basis.term") {
			all.add(b.l.Say("desk.from.file"), at+".legal_basis.citation", remarkOn(b.draftAt("data_use").Body, b.first(at+".country")))
			all.add(nil, at+".legal_basis.jurisdiction", b.city.Workspace.Country)
		}
	}
}
