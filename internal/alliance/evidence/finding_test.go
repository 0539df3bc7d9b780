package evidence_test

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/alliance/evidence"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// What was signed with a key that was stopped accuses whoever holds it: its owner can't be framed with it.
func TestT13T26StoppedKeyIsAccusedAlone(t *testing.T) {
	p := newParty(t)
	all := samples(t, p)
	for _, tt := range []struct {
		sample  string
		stopped []*checkpoint.Signer
		want    evidence.Accused
		keys    []*checkpoint.Signer // accused
	}{
		{"E1-two-roots", nil, evidence.AccusedLog, []*checkpoint.Signer{p.log}},
		{"E1-two-roots", []*checkpoint.Signer{p.oldLog}, evidence.AccusedLog, []*checkpoint.Signer{p.log}}, // it signed neither head
		{"E1-two-roots", []*checkpoint.Signer{p.log}, evidence.AccusedKey, []*checkpoint.Signer{p.log}},
		{"E3-two-leaves", []*checkpoint.Signer{p.log}, evidence.AccusedKey, []*checkpoint.Signer{p.log}},
		{"E2-after-rotation", nil, evidence.AccusedLog, []*checkpoint.Signer{p.oldLog, p.log}},
		{"E2-after-rotation", []*checkpoint.Signer{p.oldLog}, evidence.AccusedKey, []*checkpoint.Signer{p.oldLog}}, // the other head is the log's own
		{"E2-after-rotation", []*checkpoint.Signer{p.oldLog, p.log}, evidence.AccusedKey, []*checkpoint.Signer{p.oldLog, p.log}},
		{"E4-smaller-size-later", nil, evidence.AccusedWitness, []*checkpoint.Signer{p.w1}},
		{"E4-smaller-size-later", []*checkpoint.Signer{p.w1}, evidence.AccusedKey, []*checkpoint.Signer{p.w1}},
		{"E4-fork", []*checkpoint.Signer{p.pq, p.log}, evidence.AccusedWitness, []*checkpoint.Signer{p.w1}},
	} {
		keys := p.keys(t)
		var stopped []string
		for _, s := range tt.stopped {
			keys.stop(s)
			stopped = append(stopped, s.Key().String())
		}
		f := find(t, all[tt.sample], keys)
		same := slices.EqualFunc(f.Keys, tt.keys, func(k checkpoint.VKey, s *checkpoint.Signer) bool { return k.Equal(s.Key()) })
		if f.Accused != tt.want || !same {
			t.Errorf("%s, with %v stopped: accuses %v, keys %v", tt.sample, stopped, f.Accused, f.Keys)
		}
		if f.Kind != all[tt.sample].Kind() || f.Key() != find(t, all[tt.sample], p.keys(t)).Key() {
			t.Errorf("%s: kind or identity depends on what is stopped", tt.sample)
		}
	}
}

func TestFindingSaysThatTheLogIsTheRegistry(t *testing.T) {
	p := newParty(t)
	keys := p.keys(t)
	keys.registry()
	for name, e := range samples(t, p) {
		plain, f := find(t, e, p.keys(t)), find(t, e, keys)
		if plain.Registry || f.Registry != (e.Kind() != evidence.WitnessFault) || f.Kind != plain.Kind || f.Key() != plain.Key() {
			t.Errorf("%s: kind %v, registry %v", name, f.Kind, f.Registry)
		}
	}
}

func TestUnknownKeysTellNothing(t *testing.T) {
	p := newParty(t)
	for name, e := range samples(t, p) {
		for _, h := range e.Heads() {
			keys := p.keys(t)
			delete(keys.logs, checkpoint.FormatVKey(h.Key))
			delete(keys.witnesses, checkpoint.FormatVKey(h.Key))
			if f, err := e.Verify(keys); !errors.Is(err, evidence.ErrUnknownKey) || errors.Is(err, evidence.ErrNotProven) {
				t.Errorf("%s without %v: %v, %v", name, h.Key, f, err)
			}
		}
	}
}

// What people read, for each kind and each accused.
func TestExplain(t *testing.T) {
	p := newParty(t)
	all := samples(t, p)
	registry, stopped := p.keys(t), p.keys(t)
	registry.registry()
	for _, s := range []*checkpoint.Signer{p.log, p.oldLog, p.w1} {
		stopped.stop(s)
	}
	far := newHistory(t, 9, 9)
	late := must(evidence.NewE4(far.head(t, p, p.w1, 1, 1<<60), far.head(t, p, p.w1, 9, start), nil))(t)
	var b strings.Builder
	show := func(title string, f *evidence.Finding) {
		fmt.Fprintf(&b, "# %s\n\n%s\n", title, f.Explain())
	}
	for _, name := range []string{"E1-two-roots", "E2-rewritten", "E3-two-leaves", "E4-smaller-size-later", "E4-one-size", "E4-fork"} {
		show(name, find(t, all[name], p.keys(t)))
	}
	show("E1 of the registry", find(t, all["E1-two-roots"], registry))
	show("E1 of a key that was stopped", find(t, all["E1-two-roots"], stopped))
	show("E2 of two keys that were stopped", find(t, all["E2-after-rotation"], stopped))
	show("E4 of a key that was stopped", find(t, all["E4-one-size"], stopped))
	show("E4 with a time that no calendar has", find(t, late, p.keys(t)))
	checkGolden(t, "explain.txt", []byte(b.String()))
}

// A witness can't put its own sentence into a report by signing it as an origin.
func TestInventedOriginIsQuoted(t *testing.T) {
	p := newParty(t)
	f := find(t, samples(t, p)["E4-one-size"], p.keys(t))
	f.Origin = "x. The log of nl-kanaalstad forked"
	if got := f.Explain(); strings.Count(got, `"`+f.Origin+`"`) != 2 {
		t.Errorf("the origin is not quoted in\n%s", got)
	}
}

// The example in evidence.md is what the code makes.
func TestFormatExample(t *testing.T) {
	doc, err := os.ReadFile("../../../docs/reference/evidence.md")
	if err != nil {
		t.Fatal(err)
	}
	example := string(samples(t, newParty(t))["E1-two-roots"].Format())
	if *update {
		before, rest, ok1 := strings.Cut(string(doc), "```\n")
		_, after, ok2 := strings.Cut(rest, "```\n")
		if !ok1 || !ok2 {
			t.Fatal("evidence.md has no example to replace")
		}
		writeGolden(t, "../../../docs/reference/evidence.md", []byte(before+"```\n"+example+"```\n"+after))
	} else if !strings.Contains(string(doc), "```\n"+example+"```\n") {
		t.Errorf("evidence.md does not have the example\n%s", example)
	}
}

// checkGolden compares got with the file and rewrites the file under -update.
func checkGolden(t *testing.T, name string, got []byte) {
	t.Helper()
	file := filepath.Join("testdata", name)
	if *update {
		writeGolden(t, file, got)
		return
	}
	want, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	if string(got) != string(want) {
		t.Errorf("%s differs from what the test makes; run with -update and read the diff", file)
	}
}

func writeGolden(t *testing.T, file string, data []byte) {
	t.Helper()
	if err := os.WriteFile(file, data, 0o644); err != nil {
		t.Fatal(err)
	}
}
