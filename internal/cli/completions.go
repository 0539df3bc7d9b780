package cli

import (
	"github.com/cityproof/cityproof/internal/answers/commitment"
	"github.com/cityproof/cityproof/internal/audit/watch"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/check"
	"github.com/cityproof/cityproof/internal/drafting/filing"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/table"
)

// completions lists the values that a shell offers for cityproof.
func completions() app.Completions {
	drafts := app.Files("yaml", "yml", "json", "jsonl")
	return app.Completions{
		"publish":             drafts,
		"validate":            drafts,
		"amend":               drafts,
		"fmt":                 app.Files("yaml", "yml"),
		"try":                 app.Files(append(table.Endings(), "yaml", "yml")...),
		"filing":              app.Values(filingNames()...),
		"--workspace":         app.Files("yaml"),
		"--mapping":           app.Files("yaml"),
		"--kind":              app.Values(kindPrefixes()...),
		"watch --kind":        app.Values(watch.Kinds()...),
		"export --format":     app.Values(check.ExportFormats()...),
		"commitments --state": app.Values(commitment.States()...),
		"erase --ground":      app.Values("court_order", "legal_duty", "personal_data"),
		"keygen --role":       app.Values("publisher", "recovery", "root", "secretariat"),
	}
}

func filingNames() (names []string) {
	kinds, _ := filing.All("") // A completion has no way to report an error.
	for _, k := range kinds {
		names = append(names, k.Name)
	}
	return names
}

func kindPrefixes() (prefixes []string) {
	for _, k := range declaration.Kinds() {
		prefixes = append(prefixes, k.Prefix())
	}
	return prefixes
}
