package observatory

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"slices"
	"strings"
	"time"

	"google.golang.org/protobuf/proto"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/sighting"
	"github.com/cityproof/cityproof/internal/register/words"
)

// Reading is one file of a register, as one draft for each row.
type Reading struct {
	Stamp
	Files []importer.File // attachments that the drafts name
	// Input says how the file was read. Its table has no rows any more.
	Input *importer.Input
	// Account says what became of each row, column and cell.
	Account *importer.Report

	rows       []*draft.Draft
	taken      time.Time // when the file was taken, whatever time it states
	only       []string
	reader     uint32   // Source.reader of the file's shape
	hasMapping bool     // a person's mapping was used
	missing    []string // the heads that it has and the file lacks
}

// Stamp identifies a reading.
type Stamp struct {
	At time.Time `json:"at"` // when the file was taken from the register
	// Stated is the file's own time, if that does not count because the file before had it too.
	Stated time.Time `json:"stated,omitzero"`
	SHA256 string    `json:"sha256"`
	// Rows counts the records that the file makes. All places of one system make one.
	Rows int `json:"rows"`
	// RowsRead counts the rows of the file. A stored reading may lack it.
	RowsRead int `json:"rows_read,omitempty"`
}

// Size tells how large the file was: "1,391 rows".
func (s Stamp) Size() string {
	l := words.English()
	switch {
	case s.RowsRead > 0:
		return l.Text("observed.rows", "n", s.RowsRead)
	case s.Rows == 1:
		return "1 record"
	}
	return l.Number(s.Rows) + " records"
}

// Same reports whether two stamps are of one reading.
func (s Stamp) Same(other Stamp) bool { return s.At.Equal(other.At) && s.SHA256 == other.SHA256 }

// Read parses a file of the source that was taken at the given time. If the file states a time
// of its own that is not after now, that one counts; for a remote file it must be recent too.
func (s Source) Read(data []byte, at, now time.Time) (*Reading, error) {
	in, err := s.Open(data)
	if err != nil {
		return nil, err
	}
	if s.OwnList && mapping.IsOpenStreetMap(in.Table) {
		return nil, errors.New("the file is from OpenStreetMap, so it is no organisation's own list; leave out --own-list, or own_list in observe.yaml")
	}
	missing, err := unmapMissing(in)
	if err != nil {
		return nil, err
	}
	sum, size := sha256.Sum256(data), uint32(len(data)) //nolint:gosec // at most importer.MaxInput
	drafts, report, err := in.Apply(s.options(now))
	if err != nil {
		return nil, err
	}
	in.Table.Rows = nil // They take as much memory as the file.
	taken := at.UTC().Truncate(time.Second)
	stale := s.IsRemote() && at.Sub(report.Made) > 24*time.Hour // A register must not backdate its changes.
	if !report.Made.IsZero() && !report.Made.After(now) && !stale {
		at = report.Made
	}
	r := &Reading{
		Stamp:      Stamp{At: at.UTC().Truncate(time.Second), SHA256: hex.EncodeToString(sum[:]), RowsRead: report.Rows},
		Files:      report.Files,
		Input:      in,
		Account:    report,
		taken:      taken,
		only:       s.Only,
		hasMapping: s.Mapping != nil,
		missing:    missing,
	}
	register, readAt := s.Register(), r.At.Format(time.RFC3339)
	file := &declarationv1.SourceFile{Sha256: sum[:], Size: &size}
	// In a yearly report only the newest row of a system counts. Rule 7 joins it to its record.
	seen, replaced := map[string]bool{}, map[string]bool{}
	for _, d := range drafts {
		for _, nickname := range d.Body.GetReplaces() {
			replaced[nickname] = true
		}
	}
	for i, d := range drafts {
		b := d.Body
		switch {
		case b.GetSource() == nil:
			continue
		case seen[RowID(b)]:
			r.leaveOut(i, Title(b), importer.SameID, "an earlier row has the same address")
			continue
		case replaced[b.GetNickname()]:
			r.leaveOut(i, Title(b), EarlierYear, "a later year's report has this system too")
			continue
		case !r.wants(d):
			r.leaveOut(i, Title(b), importer.OtherOrganisation, "it is of another organisation")
		}
		seen[RowID(b)] = true
		b.Nickname, b.Replaces, d.Unknown = nil, nil, nil
		b.Source.Register, b.Source.ReadAt, b.Source.File = &register, &readAt, file
		d.EffectiveOn = declaration.DateOf(r.At)
		s.prepare(b)
		r.rows = append(r.rows, d)
	}
	if r.Rows = len(r.rows); !slices.ContainsFunc(r.rows, r.wants) {
		return nil, errors.New("the file has no rows, or none of the chosen organisations")
	}
	r.reader = r.rows[0].Body.GetSource().GetReader()
	return r, nil
}

// prepare applies the source's settings to the body of a row.
func (s Source) prepare(b *declarationv1.Body) {
	if dep := b.GetDeployment(); dep != nil {
		dep.DataUses = nil // One row is one record. What a data use would hold is among the row's cells.
	}
	region := importer.QuotedHead(s.Region)
	for _, cell := range b.Source.Said {
		if changes.IsFingerprint(cell.GetValue()) { // It would pass for the text that it replaces.
			cell.Value = new(strings.Replace(cell.GetValue(), ":", " ", 1))
		}
		if s.Region != "" && cell.GetColumn() == region {
			cell.Meaning = new(changes.MeaningRegion)
		}
	}
	if owner := changes.Organisation(b); s.OwnList && owner != "" {
		b.Source.Said = append(b.Source.Said, &declarationv1.SourceCell{Column: new(sighting.PublisherColumn), Value: &owner})
	}
	if s.Licence == "" {
		dropProse(b)
	}
}

// follow dates a file by when it was taken, if it is another file than the last one and states the
// same time. That time is then not the time of its rows, and no reading would ever be a later one.
func (r *Reading) follow(last Stamp) {
	if last.Same(r.Stamp) || !r.At.Equal(cmp.Or(last.Stated, last.At)) || !r.taken.After(r.At) {
		return
	}
	r.Stated, r.At = r.At, r.taken
	readAt := r.At.Format(time.RFC3339)
	for _, d := range r.rows {
		d.Body.Source.ReadAt, d.EffectiveOn = &readAt, declaration.DateOf(r.At)
	}
}

// FilesOf returns the attachments that the drafts name.
func (r *Reading) FilesOf(drafts []*draft.Draft) []importer.File {
	named := map[string]bool{}
	for _, d := range drafts {
		for _, f := range d.Files {
			named[f.Name] = true
		}
	}
	return slices.DeleteFunc(slices.Clone(r.Files), func(f importer.File) bool { return !named[f.Name] })
}

// Unowned counts the records for which neither the file nor the source names an organisation.
func (r *Reading) Unowned() (n int) {
	for _, d := range r.rows {
		if r.wants(d) && changes.Organisation(d.Body) == "" {
			n++
		}
	}
	return n
}

func (r *Reading) wants(d *draft.Draft) bool {
	return len(r.only) == 0 || slices.Contains(r.only, changes.Organisation(d.Body)) || slices.Contains(r.only, writtenName(d.Body))
}

// RowID returns what identifies a record's row in its register.
func RowID(b *declarationv1.Body) string { return importer.RowID(b) }

// dropProse removes the register's texts. Their fingerprints still show when they change.
func dropProse(b *declarationv1.Body) {
	cells, use := changes.Cells(b), b.GetDataUse()
	if dep := b.GetDeployment(); dep != nil {
		dep.Summary, dep.PurposeText, dep.HumanOversight, dep.AlternativesConsidered, dep.Appeal = nil, nil, nil, nil, nil
	} else {
		b.Record = &declarationv1.Body_DataUse{DataUse: &declarationv1.DataUse{Name: use.GetName(), Parties: use.GetParties()}}
	}
	for _, cell := range b.Source.Said {
		column := changes.Column(cell.GetColumn())
		isName := slices.Contains([]string{"name", "accountable", "office", "controller", changes.MeaningRegion}, cell.GetMeaning())
		if as := column.In(b); !isName && (as.IsProse() || use != nil) && as.Value(cells[column], b).Type == "text" {
			cell.Value = new(column.Fingerprint(cells[column]))
		}
	}
	b.Source.Said = slices.CompactFunc(b.Source.Said, func(x, y *declarationv1.SourceCell) bool {
		return changes.IsFingerprint(x.GetValue()) && proto.Equal(x, y)
	})
}

// These parts of a row are compared like its columns.
const (
	dateColumn  changes.Column = "(date)"
	sitesColumn changes.Column = "(sites)"
	rowColumn   changes.Column = "(row)" // its presence
)

// camerasColumn counts the devices of a list of places.
const camerasColumn changes.Column = "cameras"

// cellsOf returns all that is compared of a row.
func cellsOf(b *declarationv1.Body) map[changes.Column]string {
	cells := changes.Cells(b)
	if date := b.GetSource().GetRegistered(); date != "" {
		cells[dateColumn] = date
	}
	cells[sitesColumn] = sitesCell(b)
	return cells
}

// Title names a row for people: its organisation and its name.
func Title(b *declarationv1.Body) string {
	return strings.Trim(changes.Organisation(b)+": "+words.English().Own(declaration.Name(b)).String(), ": ")
}
