package update

import (
	"slices"
	"strings"
	"unicode"

	"google.golang.org/protobuf/reflect/protoreflect"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/table"
)

// This file notices that a row's cells may no longer stand under their own headers. A *secret* is a private
// cell that says what no public cell of its row does. Whichever way a secret slips into a public column, it
// leaves its own. So a card notes where each row has secrets, and never what they are.

// secretSize is the length of the note of one secret: the fingerprint of its header, and a sign.
const secretSize = fingerprintSize + 1

// The signs of a secret.
const (
	withLetters    = "a"
	withoutLetters = "0"
)

// privateColumn is a column of the file that is not published.
type privateColumn struct {
	index int
	// lettered and unlettered are the notes of its secrets.
	lettered, unlettered string
}

func privateColumns(t *table.Table, m *mapping.Mapping) (all []privateColumn) {
	isPublished := map[int]bool{}
	for _, column := range m.Columns {
		at := t.Column(column.Head)
		isPublished[at] = isPublished[at] || column.To.IsPublished()
	}

	for at, column := range t.Columns { // The mapping need not list them all.
		if !isPublished[at] {
			head := fingerprint(table.Key(column.Head))
			all = append(all, privateColumn{at, head + withLetters, head + withoutLetters})
		}
	}
	slices.SortFunc(all, func(a, b privateColumn) int { return strings.Compare(a.lettered, b.lettered) })
	return all
}

// secretsOf returns the notes of the secrets of a row, which is counted from 1, in ascending order.
func (c *comparison) secretsOf(index int) (notes string) {
	if index == 0 {
		return ""
	}

	row := c.in.Table.Rows[index-1]
	for _, column := range c.unused {
		text := row.Stored(column.index)
		switch {
		case text == "" || slices.ContainsFunc(c.used, func(public usedColumn) bool { return row.Cell(public.index) == text }):
		case mapping.HasLetters(text):
			notes += column.lettered
		default:
			notes += column.unlettered
		}
	}
	return notes
}

// noteSecrets notes those of a system's row. If it has any, it also notes the public cells that its bodies
// have only as codes, such as "In use", because one of those may take a secret's place.
func (c *comparison) noteSecrets(s *said, system *importer.System) {
	if s.Secrets = c.secretsOf(system.Row); s.Secrets != "" {
		c.noteCoded(s, system)
	}
}

func (c *comparison) noteCoded(s *said, system *importer.System) {
	s.Coded = nil
	texts := s.texts()
	for _, column := range c.used {
		text := c.cellOf(system, column)
		if mapping.HasLetters(text) && importer.TakesWords(column.to) && system.Cells[column.to] == importer.Filled {
			if sum := blindText(text); !slices.Contains(texts, sum) {
				s.Coded = append(s.Coded, sum)
			}
		}
	}
	slices.Sort(s.Coded)
}

// hasSecretsOf reports whether two bases note the same of their secrets.
func (s *said) hasSecretsOf(other *said) bool {
	return s.Secrets == other.Secrets && slices.Equal(s.Coded, other.Coded)
}

// split returns the pieces of a text, which all have one size.
func split(text string, size int) (pieces []string) {
	for ; len(text) >= size; text = text[size:] {
		pieces = append(pieces, text[:size])
	}
	return pieces
}

// formerRow is what a row of the file was the last time.
type formerRow struct {
	secrets string
	// names has the fingerprints of its id and its name, and texts returns those of its other public texts.
	names [2]string
	texts func() []string
	// written returns published texts that it may have lost since, as they are written. It may be nil.
	written func() []string
}

// printsOf returns the fingerprints that a cell would have as a text, as a table's words, as a name and as an id.
func (c *comparison) printsOf(text string) []string {
	return []string{blindText(text), blindCell(declaration.Cell{Value: text}).Value, nameKey(text), fingerprint(c.in.IDPrefix() + text)}
}

// hasPublished reports whether a row has published a text.
func (c *comparison) hasPublished(was formerRow, text string) bool {
	published := append(was.texts(), was.names[:]...)
	return slices.ContainsFunc(c.printsOf(text), func(sum string) bool { return sum != "" && slices.Contains(published, sum) })
}

// hasLost reports whether a row's secret has left a column. The cell is then empty, or has lost its
// letters, or has a text that the row has published or would publish now, as after a merge.
func (c *comparison) hasLost(was formerRow, row table.Row, column privateColumn) bool {
	hadLetters := strings.Contains(was.secrets, column.lettered)
	if !hadLetters && !strings.Contains(was.secrets, column.unlettered) {
		return false
	}

	text := row.Stored(column.index)
	isRepeated := hadLetters && slices.ContainsFunc(c.used, func(public usedColumn) bool {
		return row.Cell(public.index) == text && public.to.Enum() == nil
	})
	return text == "" || hadLetters && !mapping.HasLetters(text) || c.hasTaken(was, row, text) || isRepeated ||
		hadLetters && c.isJoined(was, row, text)
}

// isJoined reports whether a changed public cell has gained a row's private text. A single word may stand
// in it by chance, so that counts only at its beginning or its end.
func (c *comparison) isJoined(was formerRow, row table.Row, private string) bool {
	phrase := spaced(private)
	hasIt := func(text string) bool { return hasPhrase(text, private) }
	isJoined := slices.ContainsFunc(c.used, func(public usedColumn) bool {
		text := row.Cell(public.index)
		if public.to.Enum() != nil || !hasIt(text) || c.hasPublished(was, text) {
			return false
		}
		return len(strings.Fields(phrase)) > 1 || strings.HasPrefix(spaced(text), phrase) || strings.HasSuffix(spaced(text), phrase)
	})
	return isJoined && (was.written == nil || !slices.ContainsFunc(was.written(), hasIt))
}

// hasTaken reports whether a row's private cell has a text that the row has published. If it has further words,
// no public cell may have that text any more.
func (c *comparison) hasTaken(was formerRow, row table.Row, private string) bool {
	if c.hasPublished(was, private) {
		return true
	}
	return was.written != nil && slices.ContainsFunc(was.written(), func(text string) bool {
		isStillPublic := func(public usedColumn) bool { return hasPhrase(row.Cell(public.index), text) }
		return mapping.HasLetters(text) && hasPhrase(private, text) && !slices.ContainsFunc(c.used, isStillPublic)
	})
}

// hasPhrase reports whether a text has another as whole words.
func hasPhrase(text, phrase string) bool { return strings.Contains(spaced(text), spaced(phrase)) }

// spaced returns the words of a text, each between two spaces.
func spaced(text string) string {
	isGap := func(r rune) bool { return unicode.IsSpace(r) || unicode.IsPunct(r) || unicode.IsSymbol(r) }
	return " " + strings.Join(strings.FieldsFunc(text, isGap), " ") + " "
}

// textsIn returns the texts of a message, at any depth.
func textsIn(m protoreflect.Message) (texts []string) {
	m.Range(func(fd protoreflect.FieldDescriptor, v protoreflect.Value) bool {
		values := []protoreflect.Value{v}
		if fd.IsList() {
			values = itemsOf(v.List())
		}
		for _, value := range values {
			switch fd.Kind() {
			case protoreflect.StringKind:
				texts = append(texts, value.String())
			case protoreflect.MessageKind:
				texts = append(texts, textsIn(value.Message())...)
			default:
			}
		}
		return true
	})
	return texts
}

// texts returns the fingerprints of all that a system's row says in public.
func (s *said) texts() []string {
	texts := slices.Clone(s.Coded)
	for _, body := range s.whole() {
		texts = append(texts, textsIn(body.ProtoReflect())...)
	}
	return texts
}

func formerSystem(base *said) formerRow {
	return formerRow{secrets: base.Secrets, names: [2]string{base.ID, base.Name}, texts: base.texts}
}

// formerOf is formerSystem for a pair that has both a record and a row.
func (c *comparison) formerOf(p *pair) formerRow {
	was := formerSystem(p.base)
	was.written = func() (texts []string) {
		for _, r := range c.partsOf(p.record) {
			if r.Body != nil {
				texts = append(texts, textsIn(r.Body.ProtoReflect())...)
			}
		}
		now := formerSystem(p.says)
		return slices.DeleteFunc(texts, func(text string) bool { return c.hasPublished(now, text) || !c.hasPublished(was, text) })
	}
	return was
}

// formerPlace takes a function that finds the published details of a site.
func formerPlace(old *spot, detailsAt func(*declarationv1.Site) []string) formerRow {
	was := formerRow{secrets: old.secrets, names: [2]string{old.site.GetId(), old.site.GetLabel()}}
	details := func() []string { return nil }
	if old.at >= 0 {
		site := old.of.sites[old.at]
		details = func() []string { return detailsAt(site) }
		was.written = func() []string { return append([]string{site.GetLabel()}, details()...) }
	}
	was.texts = func() []string {
		texts := slices.Concat(textsIn(old.site.ProtoReflect()), split(old.shared, fingerprintSize))
		for _, text := range details() {
			texts = append(texts, blindText(text))
		}
		return texts
	}
	return was
}

// formerRows returns what some rows of the file were, by their Index. A new row that has a missing one's
// id or name in any cell was that one.
func (c *comparison) formerRows() (_ map[int]formerRow, err error) {
	former, missing := map[int]formerRow{}, map[string]formerRow{}
	noteMissing := func(was formerRow) { missing[was.names[0]], missing[was.names[1]] = was, was }
	var fresh []int
	for _, p := range c.pairs {
		var details *importer.Details
		if slices.ContainsFunc(p.old, func(s *spot) bool { return s.secrets != "" }) {
			if details, err = importer.ReadDetails(p.record.Body, c.attachment, p.sites); err != nil {
				return nil, err
			}
		}
		detailsAt := details.Finder()
		for _, s := range p.old {
			if s.other == nil {
				noteMissing(formerPlace(s, detailsAt))
			} else if s.other.of != nil { // A row that was left out has no index in the table.
				former[s.other.place.Row] = formerPlace(s, detailsAt)
			}
		}
		for _, s := range unjoined(p.new) {
			fresh = append(fresh, s.place.Row)
		}

		switch {
		case c.isPlaces:
		case p.system == nil:
			noteMissing(formerSystem(p.base))
		case p.candidate == nil:
			fresh = append(fresh, p.system.Row)
		default:
			former[p.system.Row] = c.formerOf(p)
		}
	}

	delete(missing, "")
	if len(missing) == 0 {
		return former, nil
	}
	for _, index := range fresh {
		for _, text := range c.in.Table.Rows[index-1].All() {
			for _, sum := range c.printsOf(text) {
				if was, isMissing := missing[sum]; isMissing {
					former[index] = was
				}
			}
		}
	}
	return former, nil
}

// isCleared reports whether somebody has emptied a whole column. A shift would have changed, or
// emptied, a public cell of each row that had a secret in it.
func (c *comparison) isCleared(column privateColumn, former map[int]formerRow, differs map[int]bool) (is bool) {
	for i, row := range c.in.Table.Rows {
		if row.Stored(column.index) != "" {
			return false
		}
		was := former[i+1]
		is = is || c.hasLost(was, row, column) && (!differs[i+1] || c.hasDroppedFigure(was, row, column))
	}
	return is && !slices.ContainsFunc(c.Notes, func(n Note) bool { return n.IsUnsettled })
}

// hasDroppedFigure reports whether a row's secret had no letters, as a date has none, and no public cell can be it.
func (c *comparison) hasDroppedFigure(was formerRow, row table.Row, column privateColumn) bool {
	isNewFigure := func(public usedColumn) bool {
		text := row.Cell(public.index)
		return text != "" && !mapping.HasLetters(text) && !c.hasPublished(was, text)
	}
	return strings.Contains(was.secrets, column.unlettered) && !slices.ContainsFunc(c.used, isNewFigure)
}

// isSwapped reports whether a whole column may have changed places with a public one, or was joined to one: a row shows
// that, and none that is as it was has a secret there. Edited and new rows then show no sign of their own.
func (c *comparison) isSwapped(column privateColumn, former map[int]formerRow, differs map[int]bool) (is bool) {
	for index, was := range former {
		row := c.in.Table.Rows[index-1]
		text := row.Stored(column.index)
		if text == "" || !strings.Contains(was.secrets, column.lettered) {
			continue
		}
		if !differs[index] {
			return false
		}
		is = is || c.hasTaken(was, row, text) || c.isJoined(was, row, text)
	}
	return is
}

// hasAllLost reports whether every row that had a secret in a column has changed and lost it. A new row
// then stands under the wrong headers too.
func (c *comparison) hasAllLost(column privateColumn, former map[int]formerRow, differs map[int]bool) (has bool) {
	for index, was := range former {
		if !strings.Contains(was.secrets, column.lettered) {
			continue
		}
		if !differs[index] || !c.hasLost(was, c.in.Table.Rows[index-1], column) {
			return false
		}
		has = true
	}
	return has
}

// withDeleted returns the file's private columns, and those with secrets that it has lost. Their cells count as
// emptied, because somebody may have deleted a public column's cells and the next header.
func (c *comparison) withDeleted(former map[int]formerRow) []privateColumn {
	isKnown := map[string]bool{}
	for _, column := range c.in.Table.Columns {
		isKnown[fingerprint(table.Key(column.Head))] = true
	}

	all := slices.Clone(c.unused)
	for _, was := range former {
		for _, note := range split(was.secrets, secretSize) {
			if head := note[:fingerprintSize]; !isKnown[head] {
				isKnown[head] = true
				all = append(all, privateColumn{-1, head + withLetters, head + withoutLetters})
			}
		}
	}
	return all
}

// shift says why a row may have a private cell in a public column.
type shift struct {
	// isSure says that only a yes to the row itself ends the doubt.
	isSure bool
	// takers has the keys of the new rows with which it may have traded a cell. It is harmless if they all go out.
	takers []string
	// gained has the fingerprints of the texts that it would publish.
	gained []string
}

// shifts has the rows in doubt by their keys.
type shifts map[string]*shift

func (all shifts) note(key string) *shift {
	if all[key] == nil {
		all[key] = &shift{}
	}
	return all[key]
}

func (all shifts) isSure(key string) bool { return all[key] != nil && all[key].isSure }

// hasTaker reports whether any row in doubt may have traded a cell with one of some new rows.
func (all shifts) hasTaker(keys map[string]bool) bool {
	for _, doubt := range all {
		if slices.ContainsFunc(doubt.takers, func(key string) bool { return keys[key] }) {
			return true
		}
	}
	return false
}

// rowsWithNewTwins returns the indexes of the published places' rows of which a new row has the id, name and
// point. Only their order has paired them, so a changed one may be the new one.
func (c *comparison) rowsWithNewTwins() map[int]bool {
	rows := map[int]bool{}
	for _, p := range c.pairs {
		isAdded := map[string]bool{}
		for _, s := range unjoined(p.new) {
			isAdded[s.key] = s.key != ""
		}
		for _, s := range p.new {
			if s.other != nil && isAdded[s.key] {
				rows[s.place.Row] = true
			}
		}
	}
	return rows
}

// findShifted notes the keys of the rows in which a private cell may stand in a public column: their line
// is uneven, or they differ and have lost a secret or gained a declined row's cell. It adds such a row to Rows if
// that lacks it. A mere guess has none, because a person reads its drafts.
func (c *comparison) findShifted() error {
	if c.log.Card == nil && (c.unused == nil || !c.in.Mapping.IsDecided()) {
		return nil
	}

	differs := map[int]bool{}
	for _, row := range c.Rows {
		if row.Index > 0 && row.State != Missing {
			differs[row.Index] = true
		}
	}
	var unread []Row // They are no difference, but their lists would take their cells.
	for _, p := range c.pairs {
		for _, s := range unjoined(p.new) {
			if !differs[s.place.Row] && s.isUnreadable() {
				differs[s.place.Row] = true
				unread = append(unread, c.rowOf(s))
			}
		}
	}
	if len(differs) == 0 {
		return nil
	}

	former, err := c.formerRows()
	if err != nil {
		return err
	}
	watched := slices.DeleteFunc(c.withDeleted(former), func(column privateColumn) bool { return c.isCleared(column, former, differs) })
	isSwapped := slices.ContainsFunc(watched, func(column privateColumn) bool { return c.isSwapped(column, former, differs) })
	hasAllLost := slices.ContainsFunc(watched, func(column privateColumn) bool { return c.hasAllLost(column, former, differs) })
	hasNewTwin := c.rowsWithNewTwins()
	c.shifts = shifts{}
	for _, row := range slices.Concat(c.Rows, unread) {
		if row.Index == 0 || row.State == Missing {
			continue
		}
		hasLost := func(column privateColumn) bool {
			return c.hasLost(former[row.Index], c.in.Table.Rows[row.Index-1], column)
		}
		isUneven := c.in.Table.Uneven[row.Line] || c.log.Card != nil && row.Line == c.in.Table.Short
		isInDoubt := row.State == New && hasAllLost || row.State == Changed && hasNewTwin[row.Index]
		if isSwapped || isInDoubt || isUneven && c.unused != nil || slices.ContainsFunc(watched, hasLost) {
			c.shifts.note(row.Key).isSure = true
		}
	}
	if err := c.findSlipped(former, differs); err != nil {
		return err
	}

	c.Rows = append(c.Rows, slices.DeleteFunc(unread, func(row Row) bool { return !c.shifts.isSure(row.Key) })...)
	return nil
}
