package tables

import (
	"cmp"
	"errors"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"sync"

	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/drafting/update"
	"github.com/cityproof/cityproof/internal/office/workspace"
	"github.com/cityproof/cityproof/internal/register/canonical"
	"github.com/cityproof/cityproof/internal/register/words"
)

// This file chooses which of the town's tables a file is.

// TableID is the id of the question which table a file is.
const TableID = "table"

// newTable is the answer to it for a table that has no card. No card has an empty name.
const newTable = ""

var (
	// ErrWhichTable means that a script's file has rows of several tables.
	ErrWhichTable = errors.New("the file has rows of several tables")
	// ErrUnvouched means that no officer of today has signed a table's card since it was restored, or at all.
	ErrUnvouched = errors.New("the table's card came from a backup, or its key is no longer an officer's")
)

// VersionError means that a mapping would undo what a card has, and does not carry that card's version.
type VersionError struct {
	Table   string
	Version uint64
	About   []mapping.Disagreement
}

func (e *VersionError) Error() string {
	var all []string
	for _, d := range e.About {
		if d.IsColumn && d.Widens {
			all = append(all, fmt.Sprintf("the column %q, which is private and would be published", d.About))
		} else if d.IsColumn {
			all = append(all, fmt.Sprintf("the column %q", d.About))
		} else if d.About == string(mapping.Public) {
			all = append(all, "public, which says what rows stay private")
		} else {
			all = append(all, d.About)
		}
	}
	return fmt.Sprintf("the mapping differs from what the town has decided for the table %q, in %s", e.Table, strings.Join(all, ", "))
}

// NewColumnsError means that a script's file has gained or lost a column with the header of a published one.
type NewColumnsError struct{ Heads []string }

func (e *NewColumnsError) Error() string {
	return fmt.Sprintf("several columns have, or had, one of these headers, so nothing tells which of them is the published one: %q", e.Heads)
}

// identity is what a sheet knows of which table it is.
type identity struct {
	cards []*update.Card
	town  func() *update.Town // as the last call of Recognise found it
	// card is the table's as it was when the sheet was read by it, or nil for a new table.
	card *update.Card
	// firstCard names the card that the sheet's own run has just begun, until the sheet is read by it.
	firstCard string
	// isKnown says that the table is chosen, isPicked that a person has done that, and isDoubted that she should.
	isKnown, isPicked, isDoubted bool
	names                        map[string]string // what people call each card's table
	// mayAdopt says that the file has rows of imported records that no card has.
	mayAdopt bool
	// hasNamesakes says that the last plan has paired no row with those records. Her next answer may change that.
	hasNamesakes bool
	// replaces says that the given mapping carries the card's version.
	replaces bool
	// newColumns and lostColumns have the headers of the filled columns that the card lacks, and of the
	// used ones that the file lacks.
	newColumns, lostColumns []string
}

// Recognise finds the sheet's table among the city's, and reads the file by that table's card. It links the
// city's cards. Call it before any question is asked, because the card answers most. Plan calls it too.
func (s *Sheet) Recognise(city City) error {
	s.cards = city.Cards
	if city.History == nil || s.IsSites || s.IsTrial {
		s.suggestPrivate()
		return nil
	}

	log := city.log()
	if err := update.Link(log); err != nil {
		return err
	}
	s.town = sync.OnceValue(func() *update.Town { return update.NewTown(log) })
	if s.isKnown {
		return s.follow(cmp.Or(s.cardNamed(s.cardName()), s.cardOfRenamed()))
	}
	return s.choose(s.town())
}

func (s *Sheet) cardName() string {
	if s.card == nil {
		return cmp.Or(s.firstCard, newTable)
	}
	return s.card.Name
}

// NoteDecided tells the sheet that the town has stored its run. If that was the table's first, the
// next plan follows the new card, and does not take that card's records for another table's.
func (s *Sheet) NoteDecided(run *update.Run) {
	if s.card == nil {
		s.identity = identity{cards: s.cards, town: s.town, names: s.names, isKnown: true, isPicked: s.isPicked, firstCard: run.Table}
	}
}

func (s *Sheet) cardNamed(name string) *update.Card {
	if i := slices.IndexFunc(s.cards, func(c *update.Card) bool { return c.Name == name }); i >= 0 {
		return s.cards[i]
	}
	return nil
}

// cardOfRenamed returns the card that has a record which a renamed row continues, or nil. A file in which
// every row is renamed shares none with its table, and would begin a second one of the same records.
func (s *Sheet) cardOfRenamed() *update.Card {
	if s.givenName() != "" {
		return nil
	}
	for _, c := range s.cards {
		if slices.ContainsFunc(s.Renamed, func(r Renamed) bool { return c.HasRecord(r.Record.Key) }) {
			return c
		}
	}
	return nil
}

// givenName returns the name that the user has given to the table, or "".
func (s *Sheet) givenName() string {
	if s.given != nil && s.given.Table != "" {
		return s.given.Table
	}
	if s.Options.IsAsGiven {
		return s.Options.As
	}
	return ""
}

// TableName returns the name of the sheet's card, or the one that it would get.
func (s *Sheet) TableName() string {
	const longest = 150
	ofFile := canonical.Clip(oneLine(workspace.NameOf(s.Name)), longest)
	return cmp.Or(s.cardName(), s.givenName(), update.FreeName(cmp.Or(ofFile, "table"), s.cards))
}

// HasCard reports whether the town has decided about the sheet's table before.
func (s *Sheet) HasCard() bool { return s.card != nil && !s.card.IsBegun() }

// match is a table that has rows of the file.
type match struct {
	card       *update.Card
	shared     int
	hasColumns bool // the file has all that it uses
}

func (s *Sheet) choose(town *update.Town) error {
	s.names = map[string]string{}
	for _, c := range s.cards {
		s.names[c.Name] = town.NameOf(c)
	}

	var matches []match
	if name := s.givenName(); name == "" {
		matches = s.matches(town)
	} else if c := cmp.Or(s.cardNamed(name), s.cardOfList(name)); c != nil {
		s.isKnown = true
		return s.follow(c)
	}
	if matches == nil && !s.HasColumns() { // Her next answer may show which table it is.
		return nil
	}
	s.isKnown = true

	unowned, rows := s.unowned(town)
	if matches == nil || unowned > matches[0].shared {
		s.mayAdopt = unowned > 0
		s.isDoubted = len(s.cards) > 0 && s.givenName() == "" && !s.mayAdopt
		return s.beginTable(rows)
	}

	if slices.ContainsFunc(matches, func(m match) bool { return m.card.HasRecords() }) { // A refused run leaves a card with only its noes.
		matches = slices.DeleteFunc(matches, func(m match) bool { return !m.card.HasRecords() && !s.HasPerson })
	}
	fitting := slices.DeleteFunc(slices.Clone(matches), func(m match) bool { return !m.hasColumns })
	s.isDoubted = len(fitting) != 1 || fitting[0] != matches[0]
	switch {
	case s.HasPerson || len(matches) == 1:
		return s.follow(matches[0].card)
	case len(fitting) == 1:
		return s.follow(fitting[0].card)
	}
	return fmt.Errorf("%w: %q and %q", ErrWhichTable, matches[0].card.Name, matches[1].card.Name)
}

// cardOfList returns the card of the list with a nickname, or nil.
func (s *Sheet) cardOfList(nickname string) *update.Card {
	hasList := func(c *update.Card) bool { return c.As == nickname || s.town().HasList(c, nickname) } // The desk may have adopted it.
	if i := slices.IndexFunc(s.cards, hasList); i >= 0 && s.Options.IsAsGiven {
		return s.cards[i]
	}
	return nil
}

// matches returns the tables that share a row with the file, those that share most first.
func (s *Sheet) matches(town *update.Town) (all []match) {
	for _, c := range s.cards {
		if c.Only != "" && s.only != "" && c.Only != s.only {
			continue
		}
		decided := c.Suggested().Sealed()
		in := s.readLike(decided)
		if in.Table == nil {
			continue
		}

		mappings, hasColumns := []*mapping.Mapping{decided, in.Mapping}, decided.FindsColumns(in.Table)
		if !hasColumns { // Its points may stand under other headers.
			mappings = append([]*mapping.Mapping{s.asPlaces(in)}, mappings...)
		}
		cells := update.CellsOf(in.Table, mappings...)
		shared := town.SharedWith(c, cells)
		if shared == 0 && hasColumns {
			shared = min(1, town.SharedWith(c, cells.Elsewhere(in.Table)))
		}
		if shared > 0 || hasColumns && town.Withholds(c) {
			all = append(all, match{c, shared, hasColumns})
		}
	}
	slices.SortStableFunc(all, func(a, b match) int { return b.shared - a.shared })
	return all
}

// asPlaces returns the mapping by which a file would be read as a list.
func (s *Sheet) asPlaces(in *importer.Input) *mapping.Mapping {
	if in.Mapping.Rows == mapping.Places {
		return in.Mapping
	}
	m, _ := mapping.Guess(in.Table, &mapping.Mapping{Rows: mapping.Places}, s.hints())
	return m
}

// unowned counts the rows that are imports of no card, and says what those records are.
func (s *Sheet) unowned(town *update.Town) (int, mapping.Rows) {
	if !s.HasColumns() || !town.HasUnowned() {
		return 0, ""
	}
	as := ""
	if s.Options.IsAsGiven {
		as = s.Options.As
	}
	asSystems, _ := mapping.Guess(s.In.Table, &mapping.Mapping{Rows: mapping.Systems}, s.hints())
	return town.Unowned(update.CellsOf(s.In.Table, s.asPlaces(s.In), s.In.Mapping, asSystems), as)
}

// readLike returns the file as it is read with the sheet, the encoding and the header that a table had, as
// far as those still fit and nobody has said otherwise.
func (s *Sheet) readLike(decided *mapping.Mapping) *importer.Input {
	now := s.In.Mapping
	how := readingOf(now)
	how.Sheet = cmp.Or(now.Sheet, decided.Sheet)
	how.Turned = cmp.Or(now.Turned, decided.Turned)
	if s.given == nil {
		how.Encoding = cmp.Or(decided.Encoding, now.Encoding)
		how.Hidden = decided.Hidden
	} else {
		how.Encoding = cmp.Or(s.given.Encoding, decided.Encoding, now.Encoding)
		how.Hidden = s.given.Hidden || decided.Hidden && len(s.given.Columns) == 0
	}
	isAsRead := how.Sheet == now.Sheet && how.Encoding == now.Encoding && how.Hidden == now.Hidden && how.IsTurned() == now.IsTurned()
	if isAsRead && s.HasColumns() && decided.FindsColumns(s.In.Table) {
		return s.In
	}

	how.Rows, how.Columns = decided.Rows, decided.Columns
	for _, sheet := range slices.Compact([]string{how.Sheet, now.Sheet}) { // A sheet is often named after its year.
		for _, header := range slices.Compact([]int{now.Header, 0, decided.Header}) {
			opt := s.Options
			how.Sheet, how.Header, opt.Mapping = sheet, header, how
			in, err := importer.Open(s.format, s.data, opt)
			if err == nil && in.Table != nil && decided.FindsColumns(in.Table) {
				return in
			}
		}
	}
	return s.In
}

// readingOf returns only how a mapping reads its file.
func readingOf(m *mapping.Mapping) *mapping.Mapping {
	return &mapping.Mapping{Encoding: m.Encoding, Sheet: m.Sheet, Header: m.Header, Hidden: m.Hidden, Turned: m.Turned}
}

// pick takes a person's word for which table the file is.
func (s *Sheet) pick(name string) error {
	s.identity = identity{cards: s.cards, town: s.town, names: s.names, isKnown: true, isPicked: true, mayAdopt: s.mayAdopt && name == newTable}
	clear(s.Edits)
	s.Options.Only, s.Renamed = s.only, nil
	if !s.Options.IsAsGiven {
		s.Options.As = ""
	}
	s.wasUnattended, s.IsFamiliar, s.takesAll = false, false, false

	var err error
	if how := readingOf(s.In.Mapping); s.isForCommand && s.given != nil {
		err = s.openAs(s.given)
	} else if s.isForCommand {
		err = s.openAs(how)
	} else {
		s.In = nil
		err = s.Read(how)
	}
	if err != nil || name == newTable {
		s.suggestPrivate()
		return err
	}
	return s.follow(s.cardNamed(name))
}

// askTable asks which of the town's tables the file is.
func (a *asker) askTable() {
	if len(a.names) == 0 || !a.isKnown || a.givenName() != "" {
		return
	}
	q := a.add(Which, &Question{ID: TableID, Kind: Menu, Label: a.l.Say("table.which"), IsOpen: a.isDoubted && !a.isPicked})
	for _, c := range a.cards {
		q.Choices = append(q.Choices, Choice{Value: tableChoice(c.Name), Label: words.Own(cmp.Or(a.names[c.Name], c.Name), ""), Chosen: c.Name == a.cardName()})
	}

	label := a.l.Say("table.which.new")
	if a.mayAdopt {
		label = a.l.Say("table.which.earlier")
	}
	q.Choices = append(q.Choices, Choice{Value: tableChoice(newTable), Label: label, Chosen: a.card == nil})
	q.take = func(*edit, []string) error { return nil } // AnswerAll takes it first.
}

func tableChoice(name string) string { return idOf("table\x00" + name) }

// pickedIn returns the table that some answers choose, if that is another than the sheet's.
func (s *Sheet) pickedIn(answers url.Values) (name string, isOther bool) {
	names := []string{newTable}
	for _, c := range s.cards {
		names = append(names, c.Name)
	}
	i := slices.IndexFunc(names, func(name string) bool { return tableChoice(name) == answers.Get(TableID) })
	if i < 0 {
		return "", false
	}
	return names[i], names[i] != s.cardName()
}
