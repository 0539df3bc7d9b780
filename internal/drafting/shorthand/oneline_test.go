package shorthand_test

import (
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/register/draft"
)

func noteOf(drafts ...*draft.Draft) string {
	var lines []string
	for _, d := range drafts {
		lines = append(lines, d.Account...)
	}
	return strings.Join(lines, "\n")
}

func TestOneLineFormsMeanWhatTheirKeysMean(t *testing.T) {
	for old, keys := range map[string]string{
		"deployment: x\nvendor: Zicht BV (NL)\n":              "deployment: x\nvendor: {name: Zicht BV, country: NL}\n",
		"deployment: x\n---\nuse: y\nfrom: sensor\n":          "deployment: x\n---\nuse: y\nsource: sensor\n",
		"amend: x\nreason: y\nset: {vendor: Zicht BV (NL)}\n": "amend: x\nreason: y\nset: {vendor: {name: Zicht BV, country: NL}}\n",
	} {
		got, want := mustParse(t, old), mustParse(t, keys)
		if a, b := draft.Format(got), draft.Format(want); string(a) != string(b) {
			t.Errorf("Parse(%q) gives\n%s\nwant\n%s", old, a, b)
		}
		if strings.Count(noteOf(got...), "cityproof fmt f.yaml") != 1 || noteOf(want...) != "" {
			t.Errorf("Parse(%q) has the note %q, and with keys %q; want one note, and none", old, noteOf(got...), noteOf(want...))
		}
	}
}

func TestUnclearOneLineFormIsRefused(t *testing.T) {
	for text, want := range map[string]string{
		"use: x\nkeeps: a - none - until report #2\n":                "a # follows the text",
		"deployment: x\nstatus: pilot since 2021\nstarts_on: 2022\n": "starts_on",
	} {
		if _, err := shorthand.Parse("f.yaml", []byte(text), workspace(t), examples); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("Parse(%q) = %v, want %q", text, err, want)
		}
	}
}

func TestOneLineFormOfTheWorkspaceIsNotedWhereItIsUsed(t *testing.T) {
	ws, err := shorthand.ParseWorkspace([]byte("language: nl\nstored: city_cloud BE\n"))
	if err != nil || ws.Stored.GetCountry() != "BE" {
		t.Fatalf("ParseWorkspace = %+v, %v", ws, err)
	}
	for text, noted := range map[string]bool{"use: x\n": true, "deployment: x\n": false} {
		drafts, err := shorthand.Parse("f.yaml", []byte(text), ws, nil)
		if err != nil || strings.Contains(noteOf(drafts...), "cityproof fmt cityproof.yaml") != noted {
			t.Errorf("Parse(%q) has the note %q, %v", text, noteOf(drafts...), err)
		}
	}
}

// What a purpose's text is called depends on the record, and a nickname does not show its kind.
func TestAmendReadsAOneLinePurposeByTheRecordsKind(t *testing.T) {
	for i, keys := range []string{"set: {purpose: health, purpose_text: a}", "set: {purpose: {term: health, text: a}}"} {
		got, _, err := amended(t, i, "set: {purpose: health - a}")
		want, _, wantErr := amended(t, i, keys)
		if err != nil || wantErr != nil || longForm(got) != longForm(want) || !strings.Contains(noteOf(got), "one-line form") {
			t.Errorf("record %d: %v, %v, note %q:\n%s\nwant\n%s", i, err, wantErr, noteOf(got), longForm(got), longForm(want))
		}
	}
}

func TestAmendReadsAOneLineFormInTheLongForm(t *testing.T) {
	text := longForm(mustParse(t, "amend: x\nreason: y\nset: {vendor: Blik}")[0])
	d := mustParse(t, strings.Replace(text, "Blik", "Blik (BE)", 1))[0]
	err := shorthand.Amend(d, example(t, "a-plaza-cameras.yaml")[0].Body, workspace(t), examples)
	if got := longForm(d); err != nil || !strings.Contains(got, "country: BE") || strings.Contains(got, "(BE)") {
		t.Errorf("Amend = %v, and gives\n%s", err, got)
	}
}
