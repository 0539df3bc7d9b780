package root_test

import (
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
)

// later makes a draft one of version 2 with new witnesses: only those have heads.
func later(d *root.Draft) {
	d.Version, d.Terms.WitnessesSince, d.Terms.Previous = 2, 2, make([]byte, sha256.Size)
}

func TestTermsWithBadForm(t *testing.T) {
	party := func(edit func(*root.Party)) func(*root.Draft) {
		return func(d *root.Draft) { edit(&d.Terms.Witnesses[1]) }
	}
	heads := func(list ...root.Head) func(*root.Draft) {
		return func(d *root.Draft) {
			later(d)
			d.Terms.Heads = list
		}
	}
	head := func(origin string) root.Head { return root.Head{Origin: origin, Root: make([]byte, 32)} }
	other := alliancetest.NewCity(t, "fr-lyon").Entry
	for name, c := range map[string]struct {
		edit func(*root.Draft)
		says string
	}{
		"the alliance is no origin":        {func(d *root.Draft) { d.Terms.Alliance = "https://x" }, "alliance: "},
		"no name":                          {func(d *root.Draft) { d.Terms.Name = "" }, "name must have"},
		"a name that turns the text round": {func(d *root.Draft) { d.Terms.Name = "a\u202eb" }, "name must have"},
		"witnesses since version 0":        {func(d *root.Draft) { d.Terms.WitnessesSince = 0 }, "witnesses_since must be"},
		"witnesses since a later version":  {func(d *root.Draft) { d.Terms.WitnessesSince = 2 }, "witnesses_since must be"},

		"version 1 has one before it":    {func(d *root.Draft) { d.Terms.Previous = make([]byte, sha256.Size) }, "previous must be"},
		"version 2 names none before it": {func(d *root.Draft) { later(d); d.Terms.Previous = nil }, "previous must be"},

		"heads and the old witnesses": {func(d *root.Draft) {
			later(d)
			d.Terms.WitnessesSince, d.Terms.Heads = 1, []root.Head{head("a.example/log")}
		}, "heads has 1 heads"},
		"1001 heads":               {heads(make([]root.Head, 1001)...), "heads has 1001 heads"},
		"a head twice":             {heads(head("a.example/log"), head("a.example/log")), "heads must be distinct"},
		"a head of size -1":        {heads(root.Head{Origin: "a.example/log", Size: -1, Root: make([]byte, 32)}), "heads[0]: a head has"},
		"a head with a short root": {heads(root.Head{Origin: "a.example/log", Root: make([]byte, 31)}), "heads[0]: a head has"},
		"a head of no origin":      {heads(head("")), "heads[0]: "},

		"the registry has no origin":        {func(d *root.Draft) { d.Terms.Registry.Origin = "" }, "registry.origin"},
		"the registry has no operator":      {func(d *root.Draft) { d.Terms.Registry.Operator = "" }, "registry.operator"},
		"the registry's URL ends in /":      {func(d *root.Draft) { d.Terms.Registry.URL += "/" }, "registry.url"},
		"the registry has one key":          {func(d *root.Draft) { d.Terms.Registry.VKeys = d.Terms.Registry.VKeys[:1] }, "must be two"},
		"the registry's key is none":        {func(d *root.Draft) { d.Terms.Registry.VKeys[1] = "x" }, "registry.vkeys[1]: "},
		"the registry's keys are swapped":   {func(d *root.Draft) { slices.Reverse(d.Terms.Registry.VKeys) }, "want the type"},
		"the registry has another's keys":   {func(d *root.Draft) { d.Terms.Registry.VKeys = other.GetLogVkeys() }, "want the type"},
		"the first registry names another":  {func(d *root.Draft) { d.Terms.Alliance = "a.example/log" }, "version 1 names the first registry"},
		"a root key signs for the registry": {func(d *root.Draft) { d.Keys[0] = alliancetest.Public("registry " + alliancetest.RegistryOrigin) }, "is a root key too"},

		"one key of the secretariat decides": {func(d *root.Draft) { d.Terms.Secretariat.Threshold = 1 }, "secretariat.threshold is 1"},
		"four keys of three must sign":       {func(d *root.Draft) { d.Terms.Secretariat.Threshold = 4 }, "secretariat.threshold is 4"},
		"17 keys of the secretariat":         {func(d *root.Draft) { d.Terms.Secretariat.Keys = make([][]byte, 17) }, "at most 16 keys"},
		"a key of small order":               {func(d *root.Draft) { d.Terms.Secretariat.Keys[0] = make([]byte, 32) }, "secretariat.keys[0]: "},
		"one key of the secretariat twice":   {func(d *root.Draft) { d.Terms.Secretariat.Keys[1] = d.Terms.Secretariat.Keys[0] }, "distinct and in ascending order"},
		"a root key is the secretariat's":    {func(d *root.Draft) { d.Keys[0] = d.Terms.Secretariat.Keys[1] }, "is a root key too"},

		"three witnesses":                 {func(d *root.Draft) { alliancetest.SetWitnesses(d, cities(t)[1:]...) }, "3 witnesses"},
		"16 witnesses":                    {func(d *root.Draft) { alliancetest.SetWitnesses(d, many(t, 16)...) }, "16 witnesses"},
		"a quorum of half":                {func(d *root.Draft) { d.Terms.Quorum = 2 }, "a quorum of 2"},
		"a quorum of all":                 {func(d *root.Draft) { d.Terms.Quorum = 4 }, "a quorum of 4"},
		"witnesses in another order":      {func(d *root.Draft) { slices.Reverse(d.Terms.Witnesses) }, "ascending order of members"},
		"a member that is none":           {party(func(p *root.Party) { p.Member = "Busan" }), "witnesses[1]: member"},
		"an operator that is none":        {party(func(p *root.Party) { p.Operator = "" }), "witnesses[1]: operator"},
		"two witnesses of one operator":   {party(func(p *root.Party) { p.Operator = "jp-minato" }), "two witnesses are run by jp-minato"},
		"a witness without a name":        {party(func(p *root.Party) { p.Name = "" }), "witnesses[1]: name"},
		"a witness without an address":    {party(func(p *root.Party) { p.URL = "busan.example" }), "witnesses[1]: url"},
		"a witness key that is none":      {party(func(p *root.Party) { p.Witness = "x" }), "witnesses[1]: witness"},
		"a log's key as a witness's":      {party(func(p *root.Party) { p.Witness = other.GetLogVkeys()[0] }), "is not a cosigning key"},
		"one key as witness and mirror":   {party(func(p *root.Party) { p.Mirror = p.Witness }), "the mirror key of kr-busan is the witness key of kr-busan too"},
		"a witness with another's mirror": {func(d *root.Draft) { d.Terms.Witnesses[1].Mirror = d.Terms.Witnesses[0].Mirror }, "is the mirror key of jp-minato too"},
	} {
		t.Run(name, func(t *testing.T) {
			d := alliancetest.Draft(t, cities(t)...)
			c.edit(&d)
			if _, err := root.New(d); err == nil || !strings.Contains(err.Error(), c.says) {
				t.Errorf("New = %v, want an error with %q", err, c.says)
			}
		})
	}
}

// many are n cities.
func many(t testing.TB, n int) (out []*alliancetest.City) {
	t.Helper()
	for i := range n {
		out = append(out, alliancetest.NewCity(t, fmt.Sprintf("nl-city-%c", 'a'+i)))
	}
	return out
}

// Two quorums share more witnesses than may be corrupt.
func TestQuorum(t *testing.T) {
	for n := root.MinWitnesses; n <= root.MaxWitnesses; n++ {
		q := root.Quorum(n)
		if shared, corrupt := 2*q-n, n-q; q > n || corrupt < 1 || shared <= corrupt {
			t.Errorf("Quorum(%d) = %d: two quorums share %d, and %d may be corrupt", n, q, shared, corrupt)
		}
	}
	if root.Quorum(4) != 3 || root.Quorum(13) != 9 || root.Quorum(15) != 11 {
		t.Errorf("quorums of 4, 13 and 15 are %d, %d and %d", root.Quorum(4), root.Quorum(13), root.Quorum(15))
	}
}

func TestHeadOf(t *testing.T) {
	r := first(t)
	d := alliancetest.NextDraft(r)
	alliancetest.SetWitnesses(&d, append(cities(t), alliancetest.NewCity(t, "fr-lyon"))...)
	d.Terms.Heads = []root.Head{{Origin: "busan.example/log", Size: 7, Root: make([]byte, 32)}}
	next := alliancetest.SignRoot(t, r, d, "root 1", "root 2", "root 3")
	if h := next.HeadOf("busan.example/log"); h == nil || h.Checkpoint().Size != 7 || h.Checkpoint().Origin != h.Origin {
		t.Errorf("HeadOf(busan) = %+v", h)
	}
	if h := next.HeadOf("minato.example/log"); h != nil {
		t.Errorf("HeadOf(minato) = %+v, want none", h)
	}
}
