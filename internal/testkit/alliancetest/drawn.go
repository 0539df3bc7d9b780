package alliancetest

import (
	"math/rand/v2"
	"slices"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// DrawAnchor appends an anchor of about a time, in Unix seconds. Each kind of fault comes once in
// rarity anchors: it may be void, late, ahead, wrongly signed, or signed by the wrong cities.
func (a *Alliance) DrawAnchor(l *Log, r *rand.Rand, at int64, rarity int) {
	a.t.Helper()
	must := func(err error) {
		a.t.Helper()
		if err != nil {
			a.t.Fatal(err)
		}
	}
	sometimes := func() bool { return r.IntN(rarity) == 0 }

	size, _ := l.Head()
	if sometimes() { // It overlaps the last ones.
		size -= min(size-1, 1+r.Uint64N(3))
	}
	hash, err := tile.Root(a.t.Context(), l, size)
	must(err)
	if r.IntN(4*rarity) == 0 {
		hash[0] ^= 1
	}
	if sometimes() { // It is backdated, or ahead.
		at += r.Int64N(20*3600) - 14*3600
	}

	note, err := checkpoint.ParseNote(l.City.Cosigned(a.t, size, hash, a.drawCosignatures(r, at, sometimes)...))
	must(err)
	if sometimes() { // A line's time or its signature is forged.
		note.Sigs[r.IntN(len(note.Sigs))].Sig[5+r.IntN(6)] ^= 1
	}
	b, err := checkpoint.FormatNote(note)
	must(err)
	l.Append(b)
}

// drawCosignatures chooses most witnesses of the newest version or an earlier one. Other members
// may sign too, at times that are days off.
func (a *Alliance) drawCosignatures(r *rand.Rand, at int64, sometimes func() bool) (by []Cosignature) {
	v := a.Root
	if versions := a.Roster.Roots(); sometimes() {
		v = versions[r.IntN(len(versions))]
	}
	strangers := sometimes()
	for _, m := range a.Roster.Members() {
		switch isWitness := v.Witness(m.ID()) != nil; {
		case isWitness && !sometimes():
			by = append(by, Cosignature{By: a.Cities[m.ID()], At: at + r.Int64N(1800)})
		case !isWitness && strangers:
			by = append(by, Cosignature{By: a.Cities[m.ID()], At: at + r.Int64N(96*3600) - 48*3600})
		}
	}
	return by
}

// ReplaceWitness admits a city, which takes the place of the first witness.
func (a *Alliance) ReplaceWitness(c *City) {
	a.t.Helper()
	a.Admit(c)
	witnesses := slices.Replace(a.Witnesses(), 0, 1, c)
	a.Next(func(d *root.Draft) { SetWitnesses(d, witnesses...) })
}
