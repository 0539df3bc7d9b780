package update

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"

	"google.golang.org/protobuf/proto"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/table"
)

const (
	// MemoryFile is the name of the file that has the memory. It lies in the workspace's folder.
	MemoryFile = ".cityproof-tables"
	// MaxMemory bounds that file, in bytes.
	MaxMemory = 256 << 20

	memoryVersion = 1
	// maxUnpublished bounds the tables that are remembered although the log has none of their rows.
	maxUnpublished = 10
	// maxImports bounds the imports whose members are remembered.
	maxImports = 200
)

// ErrMemory means that the MemoryFile can't be read.
var ErrMemory = errors.New("the memory of earlier tables can't be read")

// memory is the content of the MemoryFile, as JSON. Its texts and positions are fingerprints.
type memory struct {
	Version int        `json:"version"`
	Tables  []*known   `json:"tables,omitempty"`  // the newest first
	Imports [][]string `json:"imports,omitempty"` // the marks of the systems of each plain import
	// Columns has those of each of Imports, by the fingerprint of its marks.
	Columns map[string]columns `json:"columns,omitempty"`
	// Words has the wordMark of each cell that they kept, and the draftedMark of each column, likewise.
	Words map[string]map[string]bool `json:"words,omitempty"`
}

// known is a table that was brought.
type known struct {
	Heads   string   `json:"heads"`
	As      string   `json:"as,omitempty"` // see givenName
	Entries []*entry `json:"entries"`
	Held    []string `json:"held,omitempty"` // see heldMarks
}

// entry is one system of a table.
type entry struct {
	Subject string `json:"subject,omitempty"` // empty until the log has the record
	Mark    string `json:"mark"`              // see markOf
	// Said is what the file said when the record last followed it. It is nil if the record has
	// never done so.
	Said    *said    `json:"said,omitempty"`
	Pending *pending `json:"pending,omitempty"`
	// Apart says that the row was not numbered with its neighbours.
	Apart bool `json:"apart,omitempty"`

	record *Record
}

// mayBe reports whether a record is of the entry's kind.
func (e *entry) mayBe(r *Record) bool {
	return e.Said == nil || e.Said.Bodies == nil || e.Said.kind() == r.Statement.Subject.Kind
}

// pending is what the file said when drafts were made of it. It counts once they are signed. If it
// counted earlier, a change whose draft is thrown away would never be offered again.
type pending struct {
	Said   *said             `json:"said"`
	After  map[string]uint32 `json:"after"` // the revisions that the drafts follow, by subject
	Reason string            `json:"reason"`
}

// said is what a file says of one system.
type said struct {
	ID           string   `json:"id,omitempty"`
	MadeUp       bool     `json:"made_up,omitempty"`
	Name         string   `json:"name,omitempty"`
	Organisation string   `json:"organisation,omitempty"`
	Group        string   `json:"group,omitempty"`
	Columns      columns  `json:"columns,omitempty"`
	Bodies       []stored `json:"bodies,omitempty"` // the row's own record, and then its parts
	// Shared names the fingerprints in the Shared of each place.
	Shared []mapping.Field `json:"shared,omitempty"`
	Places []savedPlace    `json:"places,omitempty"`
	// HasWords says that the row was read by a release that keeps words.
	HasWords bool `json:"has_words,omitempty"`
	// Earlier has the fields in which Bodies keep an earlier release's reading, each with the
	// fingerprint of today's.
	Earlier map[string]string `json:"earlier,omitempty"`
	// Unread has the fingerprints of the cells that gave neither codes nor words.
	Unread map[mapping.Field]string `json:"unread,omitempty"`

	twin      *pair // the row as a record of the other kind, or nil
	isNameCut bool  // see pairing.Row
}

// quotes reports whether there are words with one of some meanings, or with any if none is given.
func (s *said) quotes(meanings ...string) bool {
	return slices.ContainsFunc(s.Bodies, func(b stored) bool { return declaration.Words(b.Body, meanings...) != nil })
}

type savedPlace struct {
	Site    []byte `json:"s,omitempty"` // blinded, as protobuf
	Devices uint32 `json:"n"`
	Shared  string `json:"c,omitempty"`
}

// stored is a blinded body. JSON has it as protobuf in base64.
type stored struct{ *declarationv1.Body }

func (s stored) MarshalJSON() ([]byte, error) { return json.Marshal(encoded(s.Body)) }

func (s *stored) UnmarshalJSON(data []byte) error {
	var raw []byte
	if err := json.Unmarshal(data, &raw); err != nil {
		return err
	}
	s.Body = &declarationv1.Body{}
	return proto.Unmarshal(raw, s.Body)
}

// bodies returns the bodies of one kind.
func (s *said) bodies(kind declaration.Kind) (out []*declarationv1.Body) {
	for _, b := range s.Bodies {
		if k, _ := declaration.KindOf(b.Body); k == kind {
			out = append(out, b.Body)
		}
	}
	return out
}

// body returns the first body of a kind, or nil.
func (s *said) body(kind declaration.Kind) *declarationv1.Body {
	if all := s.bodies(kind); all != nil {
		return all[0]
	}
	return nil
}

// markOf tells a record from others before it has a number, and from another log's with its number.
func markOf(b *declarationv1.Body) string { return fingerprint(b.GetSourceId(), b.GetNickname()) }

func parseMemory(data []byte) (*memory, error) {
	m := &memory{Version: memoryVersion}
	if len(data) == 0 {
		return m, nil
	}
	if err := json.Unmarshal(data, m); err != nil {
		return nil, fmt.Errorf("%w: %s is damaged: %w", ErrMemory, MemoryFile, err)
	}
	if m.Version != memoryVersion {
		return nil, fmt.Errorf("%w: a later version of Cityproof wrote %s", ErrMemory, MemoryFile)
	}
	isBroken := func(e *entry) bool { return e == nil || e.Pending != nil && e.Pending.Said == nil }
	if slices.ContainsFunc(m.Tables, func(t *known) bool { return t == nil || slices.ContainsFunc(t.Entries, isBroken) }) {
		return nil, fmt.Errorf("%w: %s is damaged", ErrMemory, MemoryFile)
	}
	return m, nil
}

func (m *memory) format() ([]byte, error) {
	data, err := json.Marshal(m)
	if err == nil && len(data) >= MaxMemory {
		err = fmt.Errorf("%s would be larger than %d MiB: keep large tables in folders of their own", MemoryFile, MaxMemory>>20)
	}
	return append(data, '\n'), err
}

// NoteImport returns the memory with the systems of an import that was compared with no log. An
// update can then tell that they come from one table, once they are published.
func NoteImport(data []byte, drafts []*draft.Draft, in *importer.Input, report *importer.Report) ([]byte, error) {
	m, err := parseMemory(data)
	if err != nil {
		return nil, err
	}
	if m.Words == nil {
		m.Words = map[string]map[string]bool{}
	}
	var marks []string
	words := draftedMarks(in, report)
	for _, d := range drafts {
		for _, c := range blindWords(d.Body) {
			words[wordMark(d.Body, c)] = true
		}
	}
	for _, d := range rowsAmong(drafts) {
		marks = append(marks, markOf(d.Body))
	}
	slices.Sort(marks)
	if _, isRepeat := m.Columns[fingerprint(marks...)]; !isRepeat { // A second import may have changes that were never published.
		m.Words[fingerprint(marks...)] = words
	}
	m.Imports = slices.DeleteFunc(m.Imports, func(other []string) bool { return slices.Equal(other, marks) })
	m.Imports = slices.Insert(m.Imports[:min(len(m.Imports), maxImports-1)], 0, marks)
	all := map[string]columns{}
	for _, other := range m.Imports {
		all[fingerprint(other...)] = m.Columns[fingerprint(other...)]
	}
	all[fingerprint(marks...)], m.Columns = columnsOf(in.Mapping), all
	maps.DeleteFunc(m.Words, func(key string, _ map[string]bool) bool { return all[key] == nil })
	return m.format()
}

// draftedMark stands for a column of which an import has put cells into its drafts.
func draftedMark(header string) string { return fingerprint("drafted", table.Key(header)) }

func draftedMarks(in *importer.Input, report *importer.Report) map[string]bool {
	leftOut := map[string]int{}
	for _, c := range report.Cells.Reasons {
		leftOut[c.Column] += c.Cells
	}
	marks := map[string]bool{}
	for _, c := range in.Columns() {
		if c.Field.IsPublished() && c.Filled > leftOut[c.Head] {
			marks[draftedMark(c.Head)] = true
		}
	}
	return marks
}

// Recall is what the memory has of a table.
type Recall struct {
	// IsImported and IsCompared say that one plain import, or one table that was held against the log,
	// had at least half of its rows.
	IsImported, IsCompared bool
	// HasHeads says that such a table had its heads.
	HasHeads bool
}

// RecallOf looks for the drafts of a table in the memory. One that can't be read has nothing.
func RecallOf(data []byte, in *importer.Input, drafts []*draft.Draft) (r Recall) {
	m, err := parseMemory(data)
	if err != nil || data == nil {
		return r
	}
	rows, isMark, isName := rowsAmong(drafts), map[string]bool{}, map[string]bool{}
	for _, d := range rows {
		isMark[markOf(d.Body)] = true
		isName[describe(d.Body).Name] = in.Mapping.Rows != mapping.Places // A list's name may be made up.
	}
	isHalf := func(shared, size int) bool { return shared > 0 && 2*shared >= min(size, len(rows)) }
	for _, marks := range m.Imports {
		shared := 0
		for _, mark := range marks {
			shared += count(isMark[mark])
		}
		r.IsImported = r.IsImported || isHalf(shared, len(marks))
	}
	for _, t := range m.Tables {
		shared := 0
		for _, e := range t.Entries {
			shared += count(isMark[e.Mark] || e.Said != nil && isName[e.Said.Name])
		}
		r.IsCompared = r.IsCompared || isHalf(shared, len(t.Entries))
		r.HasHeads = r.HasHeads || t.Heads == headsOf(in.Table)
	}
	return r
}

// link finds the record of each entry, and takes over what was pending and is signed.
func (c *comparison) link() error {
	byMark, byTitle, isLinked := map[string]*Record{}, map[string]*Record{}, map[*Record]bool{}
	for _, r := range slices.Backward(c.systems) { // A standing record comes first, and so it counts.
		s := describe(r.Body)
		byMark[markOf(r.Body)], byTitle[s.ID+s.Name] = r, r
	}
	var all []*entry
	for _, t := range c.memory.Tables {
		all = append(all, t.Entries...)
	}
	for _, e := range all {
		if r := c.bySubject[e.Subject]; r != nil && slices.Contains(rowKinds, r.Statement.Subject.Kind) && (r.Body == nil || markOf(r.Body) == e.Mark) {
			e.record, isLinked[r] = r, true
		}
	}
	for _, find := range []func(*entry) *Record{
		func(e *entry) *Record { return byMark[e.Mark] },
		func(e *entry) *Record { return byTitle[e.Said.ID+e.Said.Name] }, // Its nickname was changed.
	} {
		for _, e := range all {
			if e.record != nil || e.Said == nil {
				continue
			}
			if r := find(e); r != nil && !isLinked[r] && e.mayBe(r) {
				e.record, e.Subject, e.Mark, isLinked[r] = r, r.Statement.Subject.String(), markOf(r.Body), true
			}
		}
	}
	for _, t := range c.memory.Tables {
		c.linkErased(t.Entries, isLinked)
	}
	for _, e := range all {
		if err := c.settle(e); err != nil {
			return err
		}
	}
	return nil
}

// linkErased finds the records that were erased before their entries knew them. They have no mark,
// but rows are numbered in their order. Without this such a row would be offered as new.
func (c *comparison) linkErased(entries []*entry, isLinked map[*Record]bool) {
	entries = slices.DeleteFunc(slices.Clone(entries), func(e *entry) bool {
		return e.record == nil && (e.Apart || slices.ContainsFunc(c.private, func(s *privateSystem) bool { return s.mark == e.Mark }))
	})
	try := func(e, neighbour *entry, step int) {
		if e.record != nil || neighbour.record == nil {
			return
		}
		beside := neighbour.record.Statement.Subject
		subject := fmt.Sprintf("%s/%d", beside.Kind.Prefix(), int(beside.Number)+step)
		if r := c.bySubject[subject]; r != nil && e.mayBe(r) && r.Body == nil && !isLinked[r] {
			e.record, e.Subject, isLinked[r] = r, subject, true
		}
	}
	for i := 1; i < len(entries); i++ {
		try(entries[i], entries[i-1], +1)
	}
	for i := len(entries) - 1; i > 0; i-- {
		try(entries[i-1], entries[i], -1)
	}
}

func (c *comparison) settle(e *entry) error {
	if e.record != nil && e.record.Body == nil { // Only what finds its row is kept.
		if s := e.Said; s != nil {
			e.Said = &said{ID: s.ID, MadeUp: s.MadeUp, Name: s.Name, Organisation: s.Organisation, Group: s.Group}
		}
		e.Pending = nil
	}
	if e.record == nil || e.Pending == nil || len(e.Pending.After) == 0 {
		return nil
	}
	for subject, after := range e.Pending.After {
		if isSigned, err := c.hasRevision(c.bySubject[subject], after, e.Pending.Reason); !isSigned {
			return err
		}
	}
	e.Said, e.Pending = e.Pending.Said, nil
	return nil
}

// hasRevision reports whether a record has a later revision than after that gives a reason.
func (c *comparison) hasRevision(r *Record, after uint32, reason string) (bool, error) {
	if r == nil {
		return false, nil
	}
	for n := r.Statement.Revision; n > after; n-- {
		_, body, err := c.revision(r, n)
		if err != nil {
			return false, err
		}
		if c.log.Revision == nil || fingerprint(reasonOf(textOf(body.GetReason()))) == reason {
			return true, nil
		}
	}
	return false, nil
}
