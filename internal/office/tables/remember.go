package tables

import (
	"cmp"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"maps"
	"slices"

	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/office/workspace"
	"github.com/cityproof/cityproof/internal/register/coordinates"
	"github.com/cityproof/cityproof/internal/register/table"
)

// This file keeps an officer's choices for a table that has no card yet, or never gets one because it is only
// for filings. They spare her the same questions, and are no decision of the town.

// These files are JSON, under names that the command does not publish.
const (
	// choicesFile has what the officer chose for each kind of table, by headsOf.
	choicesFile = workspace.ChoicesFile
	// columnsFile has the meanings of single heads. Earlier versions of the desk wrote it.
	columnsFile = ".cityproof-columns"
)

// placesKey begins the keys of choicesFile for tables that held the places of one system.
const placesKey = "places:"

// choices are what the officer said about a table.
type choices struct {
	Mapping string `json:"mapping"` // as mapping.Format writes it
	Only    string `json:"only,omitempty"`
	// Owners are all that the table had. The mapping names only those that are the city's offices.
	Owners []string     `json:"owners,omitempty"`
	Signed SignedUpdate `json:"signed,omitzero"`
	Mixed  bool         `json:"mixed,omitempty"` // see Sheet.IsMixed
	// Unseen says that a command kept the mapping, and nobody has accepted its doubts.
	Unseen bool `json:"unseen,omitempty"`
}

// parse returns the mapping, with its guesses marked as seen if a person has accepted them.
func (c choices) parse() (*mapping.Mapping, error) {
	m, err := mapping.Parse(choicesFile, []byte(c.Mapping))
	if err != nil {
		return nil, err
	}
	for i := range m.Columns {
		m.Columns[i].Seen = !c.Unseen
	}
	return m, nil
}

// SignedUpdate is the draft that the differences of an upload were signed as.
type SignedUpdate struct {
	Draft string `json:"draft"`
	Sheet string `json:"sheet"` // the upload's id
}

// headsOf identifies the heads of a table, in any order.
func headsOf(t *table.Table) string {
	var heads []string
	for _, c := range t.Columns {
		heads = append(heads, table.Key(cmp.Or(c.Name, c.Head)))
	}
	slices.Sort(heads)
	return fmt.Sprintf("%.12x", sha256.Sum256(fmt.Appendf(nil, "%q", heads)))
}

// key returns under what the choices for some heads are remembered. The places of one system use
// only a few columns, which must not become the choices for a whole file.
func (s *Sheet) key(heads string) string {
	if s.IsSites {
		return placesKey + heads
	}
	return heads
}

// readMap returns a file's JSON object. If it can't be read, the officer is asked again.
func readMap[T any](folder workspace.Folder, name string) map[string]T {
	var all map[string]T
	if content, err := folder.ReadFile(name); err != nil || json.Unmarshal(content, &all) != nil || all == nil {
		return map[string]T{}
	}
	return all
}

// sameHeads returns the choices for a table with the sheet's heads. New rows can change which line
// is guessed to hold those, so it also looks at the lines that held them before.
func (s *Sheet) sameHeads(all map[string]choices) (choices, bool) {
	if c, ok := all[s.key(s.firstHeads)]; ok {
		return c, true
	}
	isTried := map[int]bool{0: true, s.In.Mapping.Header: true}
	for _, key := range slices.Sorted(maps.Keys(all)) {
		old, err := all[key].parse()
		if err != nil || isTried[old.Header] {
			continue
		}
		isTried[old.Header] = true
		opt := s.Options
		opt.Mapping = &mapping.Mapping{Encoding: s.In.Mapping.Encoding, Header: old.Header}
		in, err := importer.Open(s.format, s.data, opt)
		if err != nil || in.Table == nil {
			continue
		}
		if c, ok := all[s.key(headsOf(in.Table))]; ok {
			return c, true
		}
	}
	return choices{}, false
}

func hasAll(t *table.Table, m *mapping.Mapping) bool {
	return len(m.Columns) == len(t.Columns) && !slices.ContainsFunc(m.Columns, func(c mapping.Column) bool { return t.Column(c.Head) < 0 })
}

// answerOf returns a mapping's answer to a question about another file, if that answer fits. Otherwise it returns "".
func answerOf(m *mapping.Mapping, q mapping.Question) string {
	answer := ""
	switch c := m.ColumnLike(q.Column); {
	case q.Setting == mapping.Dates && c != nil:
		answer = string(cmp.Or(c.Dates, m.Dates))
	case q.Setting == mapping.Coordinates:
		answer = m.Coordinates
	case q.Setting == mapping.Exchanged && m.Exchanged != nil:
		answer = map[bool]string{true: "yes", false: "no"}[*m.Exchanged]
	}
	if len(q.Readings) > 0 && !HasReading(q, answer) {
		return ""
	}
	return answer
}

// HasReading reports whether a value is one of the answers that fit a question.
func HasReading(q mapping.Question, value string) bool {
	return slices.ContainsFunc(q.Readings, func(r mapping.Reading) bool { return r.Value == value })
}

// recallColumns gives a sheet the meanings in columnsFile. That file speaks of rows that are systems.
func (s *Sheet) recallColumns() {
	known, fields, isNamed := readMap[string](s.folder, columnsFile), map[string]mapping.Field{}, false
	for _, c := range s.In.Table.Columns {
		if name, ok := known[c.Head]; ok {
			fields[c.Head] = FieldNamed(name)
			isNamed = isNamed || fields[c.Head] == mapping.Name
		}
	}
	isWhole := isNamed && len(fields) == len(s.In.Table.Columns)
	if len(fields) == 0 || s.IsSites || s.In.IsRegister() || s.In.Mapping.Rows == mapping.Places && !isWhole {
		return
	}
	s.Guess(&mapping.Mapping{Rows: mapping.Systems, Sheet: s.In.Mapping.Sheet})
	for _, c := range s.In.Mapping.Columns { // A guess gives way to the column that the officer chose.
		for _, f := range fields {
			if _, isKnown := fields[c.Head]; !isKnown && f == c.To {
				fields[c.Head] = mapping.Unused
			}
		}
	}
	Give(s.In.Mapping, fields)
	s.Guess(s.In.Mapping)
}

// signedKey begins the keys of choicesFile that have only the last SignedUpdate of a table.
const signedKey = "signed:"

// SignedFrom returns the name of the draft that an upload was signed as, or "".
func SignedFrom(folder workspace.Folder, sheet string) string {
	for _, c := range readMap[choices](folder, choicesFile) {
		if sheet != "" && c.Signed.Sheet == sheet && workspace.IsDraftName(c.Signed.Draft) {
			return c.Signed.Draft
		}
	}
	return ""
}

// LastSigned returns the last update of the sheet's table that was signed in its folder.
func (s *Sheet) LastSigned() SignedUpdate {
	return readMap[choices](s.folder, choicesFile)[signedKey+s.TableName()].Signed
}

// NoteSigned remembers under which name the differences of an upload were signed.
func (s *Sheet) NoteSigned(table string, signed SignedUpdate) error {
	all := readMap[choices](s.folder, choicesFile)
	all[signedKey+table] = choices{Signed: signed}
	return s.writeChoices(all)
}

func (s *Sheet) writeChoices(all map[string]choices) error {
	content, _ := json.MarshalIndent(all, "", "  ") // strings only
	return s.folder.Write(choicesFile, content)
}

// saveChoices keeps the choices for the next file with the same heads.
func (s *Sheet) saveChoices() error {
	m := s.In.Mapping
	if s.saved != nil && s.isCorrected() { // That file would undo her correction the next time.
		old, _ := s.folder.ReadFile(s.mappingFile()) // It may be gone.
		if err := s.folder.Rewrite(s.mappingFile(), old, m.Format(nil)); err != nil {
			return err
		}
	}
	if s.HasCard() {
		return nil
	}

	all := readMap[choices](s.folder, choicesFile)
	c := choices{Mapping: string(m.Format(nil)), Only: s.Options.Only, Owners: s.Owners(), Mixed: s.IsMixed(), Unseen: !s.Options.IsAsked && len(m.Doubts) > 0}
	all[s.key(headsOf(s.In.Table))] = c
	all[s.key(s.firstHeads)] = c
	return s.writeChoices(all)
}

// recall gives a sheet the choices that were made for the last file with its heads.
func (s *Sheet) recall() {
	c, isSame := s.sameHeads(readMap[choices](s.folder, choicesFile))
	if !isSame {
		s.recallColumns()
		return
	}
	old, err := c.parse()
	if err != nil || s.Options.IsAsGiven && old.Rows.AreRecords() {
		return
	}

	// Nobody has seen what this file hides, and it may be another system's.
	m := withoutProvable(old)
	m.Table, m.Version, m.Hidden, m.Name, m.Purpose = "", 0, false, "", ""
	m.Encoding = cmp.Or(s.In.Mapping.Encoding, m.Encoding)
	yeses := dropYeses(m)
	before := s.In
	if s.reopen(m, old) != nil || s.In.Table == nil || !hasAll(s.In.Table, m) {
		s.In = before
		return
	}

	s.WasBrought, s.TypesDiffer, s.OwnersSaid, s.recalledYeses = true, c.Mixed, old.Own != nil, yeses
	for _, o := range s.Organisations() {
		if o.Name == c.Only {
			s.Options.Only = cmp.Or(s.Options.Only, c.Only)
		}
	}
	isNewOwner := func(name string) bool { return !slices.Contains(c.Owners, name) && !slices.Contains(old.Own, name) }
	s.IsFamiliar = !s.hasNewValues(old.Sealed()) && !slices.ContainsFunc(s.Owners(), isNewOwner)
}

// dropYeses takes the plain yeses out of a mapping, and returns them. They were about other rows.
func dropYeses(m *mapping.Mapping) map[mapping.RowQuestion]mapping.RowAnswer {
	yeses := maps.Clone(m.RowAnswers)
	maps.DeleteFunc(yeses, func(_ mapping.RowQuestion, a mapping.RowAnswer) bool { return !a.All })
	maps.DeleteFunc(m.RowAnswers, func(_ mapping.RowQuestion, a mapping.RowAnswer) bool { return a.All })
	return yeses
}

// withoutProvable returns a mapping without its order of dates and its coordinates. What a file's own cells
// prove about those counts more than what held for the last one.
func withoutProvable(old *mapping.Mapping) *mapping.Mapping {
	m := old.Clone()
	m.Dates, m.Coordinates, m.Exchanged = "", "", nil
	for i := range m.Columns {
		m.Columns[i].Dates = ""
	}
	return m
}

// reopen reads the file as m says. Where its cells don't settle a question, it takes the answer of an earlier mapping.
func (s *Sheet) reopen(m, earlier *mapping.Mapping) error {
	grid, _ := coordinates.Lookup(earlier.Coordinates)
	if grid.IsLocal() && m.Coordinates == "" && s.In.Table != nil && s.In.Table.CRS == "" && s.In.Mapping.Coordinates != "EPSG:4326" {
		m.Coordinates = grid.Code // No cell can prove such a grid.
	}
	if err := s.Open(m); err != nil || s.In.Table == nil {
		return err
	}

	for i, column := range s.In.Mapping.Columns { // A head may be spelt in other letters this time.
		if col := s.In.Table.Column(column.Head); col >= 0 {
			s.In.Mapping.Columns[i].Head = s.In.Table.Columns[col].Head
		}
	}
	for range 2 { // The order of the coordinates is asked once their system is known.
		if len(s.In.Questions) == 0 {
			break
		}
		for _, q := range s.In.Questions {
			if answer := answerOf(earlier, q); answer != "" {
				s.In.Mapping.Answer(q, answer)
			}
		}
		s.Guess(s.In.Mapping)
	}
	return nil
}

// hasNewValues reports whether a column of terms has a word that a sealed mapping lacks, and that is not understood.
func (s *Sheet) hasNewValues(sealed *mapping.Mapping) bool {
	for _, c := range s.In.Mapping.Sealed().Columns {
		before := cmp.Or(sealed.ColumnLike(c.Head), &mapping.Column{})
		for value, term := range c.Values {
			if _, wasAsked := before.Values[value]; term == "" && !wasAsked {
				return true
			}
		}
	}
	return false
}
