package mapping

import (
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/register/table"
)

// holdings are words by which a head names a processing, a file or an asset. The list is model-labelled.
const holdings = "processing+activit,processing+name,processing+purpose,processing+operation,asset,bank+number,information bank," +
	"class+individuals,verwerking,traitement,fichier,tratamiento,fichero,tratamento,verarbeitung,ファイル,個人情報取扱事務,개인정보파일,处理活动,المعالجة"

// systemWords are those by which a head shows that its table lists technology. The list is model-labelled.
const systemWords = "system,tool,algorithm,ai,software,technology,camera,sensor,systeem,algoritme,système,algorithme,sistema,algoritmo," +
	"システム,시스템,알고리즘,系统,算法,النظام"

// namesHolding reports whether a head names a processing, a file or an asset.
func namesHolding(c table.Column) bool {
	const mostWords = 7 // A long question only mentions the word.
	words := tokens(c.Head)
	// Lists of systems name their controller too: "Responsable du traitement".
	return len(words) <= mostWords && hasAny(words, holdings) && !Names(c.Head, Controller)
}

// guessed returns the meanings that the columns would have for such rows.
func (g *guesser) guessed(rows Rows) *Mapping {
	other := &guesser{t: g.t, m: g.m.Clone(), hints: g.hints}
	other.m.Rows = rows
	other.columns()
	return other.m
}

// rows tells data uses and services from systems.
func (g *guesser) rows() Rows {
	switch {
	case g.listsDataUses():
		return DataUses
	case g.listsServices():
		return Services
	}
	return Systems
}

// listsServices reports whether a head is surely that of a list of services, and none is about systems.
// A camera among the services would be missing from every list that watches systems.
func (g *guesser) listsServices() bool {
	told := map[Field]bool{}
	for _, c := range g.t.Columns {
		stem, _ := LanguageOf(c.Head)
		for _, m := range knownHeads().whole[squash(stem)] {
			if m.rank == surely && slices.Contains([]Field{Name, ID, LifeEvent, URL}, m.services) {
				told[m.services] = true
			}
		}
	}
	if g.hints.IsCopy || len(told) == 0 {
		return false
	}

	isOfSystem := func(c Column) bool {
		switch {
		case len(told) == 1 && hasAny(tokens(c.Head), systemWords): // A sure list of services may ask whether each uses one.
			return true
		case c.To == Type:
			return g.share(g.t.Column(c.Head), func(s string) bool { return c.Term(s, g.hints.Language) != "" }) > 0
		}
		return IsCoordinate(c.To) || slices.Contains([]Field{Vendor, Units, Assessment, Retention, PersonalData, "tech", "capabilities", "autonomy"}, c.To)
	}
	return g.guessed(Services).Has(Name) && !slices.ContainsFunc(g.guessed(Systems).Columns, isOfSystem)
}

// listsDataUses reports whether the heads name holdings, and say whose data they hold.
func (g *guesser) listsDataUses() bool {
	if !slices.ContainsFunc(g.t.Columns, namesHolding) {
		return false
	}
	systems, uses := g.guessed(Systems), g.guessed(DataUses)
	isOfSystem := func(c Column) bool {
		isKnown := func(s string) bool { return c.Term(s, g.hints.Language) != "" }
		return IsCoordinate(c.To) || (c.To == Type || c.To == Status) && g.share(g.t.Column(c.Head), isKnown) > 0.5
	}
	// A list of products or of lamp posts has assets too, but does not say whose data they hold.
	isOfData := uses.Has(PersonalData, SpecialCategories, "subjects", Recipients) || uses.Has(Retention, LegalBasis) && !uses.Has(Vendor)
	return isOfData && !slices.ContainsFunc(systems.Columns, isOfSystem)
}

// RowsOf says what a table's rows seem to be, for a caller that was not told.
func RowsOf(t *table.Table, hints Hints) Rows {
	g := &guesser{t: t, hints: hints}
	rows, places := g.rows(), g.guessed(Places)
	hasPoints := places.Has(Latitude, Northing, Point)
	if rows == Services || !hasPoints && !places.Has(Label, Address, LotAddress) {
		return rows
	}
	named := g.guessed(rows)
	isDescribed := named.Has(Summary, Purpose) && named.Has(Vendor, LegalBasis, PersonalData, Assessment)
	if hasPoints && !isDescribed || !named.Has(Name) && (rows == Systems || !named.Has(PersonalData)) && places.Has(Label, Address, LotAddress) {
		return Places
	}
	return rows
}

// dropStorage takes the sites from a table of assets that is read as systems. Without coordinates,
// its "Location" is a folder or a cabinet.
func (g *guesser) dropStorage() {
	if g.m.Rows != Systems || g.m.Has(Latitude, Northing, Point) || !g.m.Has(PersonalData, SpecialCategories, "subjects") ||
		!slices.ContainsFunc(g.t.Columns, namesHolding) {
		return
	}
	for c := g.m.first(Label); c != nil; c = g.m.first(Label) {
		c.To = Unused
	}
}

// hasAny reports whether some words hold an item of a list such as "a,b+c", where "b+c" needs both.
func hasAny(words []string, list string) bool {
	joined := strings.Join(words, "")
	return slices.ContainsFunc(strings.Split(list, ","), func(item string) bool {
		return !slices.ContainsFunc(strings.Split(item, "+"), func(word string) bool { return !hasWord(words, joined, squash(word)) })
	})
}
