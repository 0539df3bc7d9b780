package interview

import (
	"cmp"
	"crypto/sha256"
	"errors"
	"fmt"
	"slices"
	"time"

	"google.golang.org/protobuf/proto"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/review"
	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/publication"
	"github.com/cityproof/cityproof/internal/register/words"
)

// City is what the desk knows without asking.
type City struct {
	Workspace shorthand.Workspace
	Now       time.Time
	// Records has the newest revision of each published record, the oldest first. Once the city is
	// in use, records may only be appended.
	Records []Record
	// Attachment returns a published attachment, for comparing lists of places. It may be nil.
	Attachment declaration.Getter
	// WasOwn is that method of changes.History. It is asked about copies and withdrawn records,
	// whose earlier revisions decide. If it is nil, the provenance of the newest revision does.
	WasOwn func(declaration.Subject) bool
	// SayFinding names a finding in words, which takes another member's log. If it is nil, the
	// finding's note does.
	SayFinding func(*declarationv1.Finding) words.Phrase

	withdrawals changes.Withdrawals
	noted       int // how many records withdrawals knows

	byName  map[string][]int // the places of the records that have a subject or nickname
	indexed int              // how many records byName knows
	use     *Batch           // see blankUse
	watched review.Watchlist
}

// Record is a published record. Its Body is nil if it was erased.
type Record = publication.Published

// Find returns the readable record with a subject or a nickname, or nil.
func (c *City) Find(name string) *Record { return c.find("", name) }

// find is like Find for one kind, or for any if kind is "". A withdrawn record's nickname may have gone to another.
func (c *City) find(kind declaration.Kind, name string) (found *Record) {
	for _, r := range c.Called(name) {
		if (kind == "" || r.Statement.Subject.Kind == kind) && (found == nil || !found.Stands() && r.Stands()) {
			found = r
		}
	}
	return found
}

// Called returns the readable records that have a name as their subject or nickname.
func (c *City) Called(name string) (out []*Record) {
	if c.byName == nil {
		c.byName = map[string][]int{}
	}
	for ; c.indexed < len(c.Records); c.indexed++ {
		r := &c.Records[c.indexed]
		for _, key := range []string{r.Statement.Subject.String(), r.Body.GetNickname()} {
			if r.Body != nil && key != "" {
				c.byName[key] = append(c.byName[key], c.indexed)
			}
		}
	}
	for _, i := range c.byName[name] {
		out = append(out, &c.Records[i])
	}
	return out
}

// Next implements draft.Registry.
func (c *City) Next(kind declaration.Kind) (next uint32, _ error) {
	for _, r := range c.Records {
		if r.Statement.Subject.Kind == kind {
			next = max(next, r.Statement.Subject.Number)
		}
	}
	return next + 1, nil
}

// Lookup implements draft.Registry.
func (c *City) Lookup(kind declaration.Kind, nickname string) (declaration.Subject, bool, error) {
	if r := c.find(kind, nickname); r != nil {
		return r.Statement.Subject, true, nil
	}
	return declaration.Subject{}, false, nil
}

// Batch is the records of one file. The first is the one that the interview is about. A draft that changes a published
// record holds that whole record, with the changes applied.
type Batch struct {
	Drafts   []*draft.Draft
	city     *City
	l        *words.Language // the officer's
	files    shorthand.Files // beside its file, or nil
	changing bool            // it was opened for one published record
	// nicknames has those of all rows, if the batch is a row of a table.
	nicknames map[string]bool
	// derived is what follows from the answers of a table's row, or nil before Settle has filled it in.
	derived derivations
}

// ErrUnknownRecord means that a draft changes a record that the city does not have, or that can't be read.
var ErrUnknownRecord = errors.New("the published record is not known")

// Open reads a file. If changing names a published record, the batch begins with that record and its data uses, even where
// the file does not change them. Mistakes in the file are draft.Problems.
func Open(city *City, l *words.Language, name string, data []byte, files shorthand.Files, changing string) (*Batch, error) {
	b := &Batch{city: city, l: l, files: files, changing: changing != ""}
	var err error
	if len(data) > 0 || changing == "" {
		if b.Drafts, err = shorthand.ParseUnfinished(name, data, city.Workspace, files); err != nil {
			return nil, err
		}
	}
	if len(b.Drafts) == 0 && changing == "" {
		return nil, draft.Problems{{File: name, Problem: "the file has no record"}}
	}
	for _, d := range b.Drafts {
		if why := unfit(d); why != "" {
			return nil, draft.Problems{{File: name, Line: d.Lines[""], Problem: "the desk can't " + why, Do: "read the file with care, and use cityproof publish"}}
		}
		if d.Operation == declaration.Publish {
			continue
		}
		current := city.Find(d.Target)
		if current == nil {
			return nil, fmt.Errorf("%w: %s", ErrUnknownRecord, d.Target)
		}
		if d.Provenance.Imported() && d.Provenance != current.Statement.Provenance {
			return nil, draft.Problems{{File: name, Line: d.Lines[""], Problem: "the desk can't call a published record a copy or an import"}}
		}
		d.Target = current.Statement.Subject.String()
		if err := shorthand.Amend(d, current.Body, city.Workspace, files); err != nil {
			return nil, err
		}
		if d.Body.GetNotice().GetErasure() != nil {
			return nil, draft.Problems{{File: name, Line: d.Lines[""], Problem: "the desk can't change a notice of erasure"}}
		}
	}
	if changing != "" {
		return b, b.beginWith(changing)
	}
	return b, nil
}

// unfit says what a draft does that the desk could not show well, or returns "".
func unfit(d *draft.Draft) string {
	switch {
	case d.Body.GetNotice().GetErasure() != nil || d.Body.GetNotice().GetType() == declarationv1.NoticeType_NOTICE_TYPE_ERASURE:
		return "erase a record"
	case slices.ContainsFunc(d.Set, func(c draft.Change) bool { return c.Action == draft.Reveal }) || len(d.Body.GetRevealed()) > 0:
		return "reveal a withheld value"
	case d.Operation != declaration.Publish && d.Kind() != "":
		return "replace a whole record"
	case d.Operation == declaration.Withdraw && len(d.Set) > 0:
		return "change a record while it is withdrawn"
	case d.Operation == declaration.Publish && d.Kind() == "":
		return "tell what kind of record this is"
	}
	return ""
}

// City returns the records that the batch was opened with.
func (b *Batch) City() *City { return b.city }

// beginWith puts a published record first, and adds the data uses that it names.
func (b *Batch) beginWith(subject string) error {
	main := b.change(subject)
	if main == nil {
		return fmt.Errorf("%w: %s", ErrUnknownRecord, subject)
	}
	first := []*draft.Draft{main}
	for _, use := range declaration.DataUses(main.Body) {
		if d := b.change(use); d != nil {
			first = append(first, d)
		}
	}
	staysImported := slices.ContainsFunc(b.Drafts, func(d *draft.Draft) bool {
		return d.Operation == declaration.Amend && d.Provenance == declaration.ImportedByCity
	})
	b.Drafts = slices.Concat(first, slices.DeleteFunc(b.Drafts, func(d *draft.Draft) bool { return slices.Contains(first, d) }))
	if staysImported { // The file has only the records that change, and the others must follow them.
		b.StayImported()
	}
	return nil
}

// StayImported makes the batch change its imported records without completing them.
func (b *Batch) StayImported() {
	for _, d := range b.Drafts {
		if b.Completes(d) {
			d.Provenance = declaration.ImportedByCity
			d.DropCorrected(declaration.ReadingsOf(b.city.Find(d.Target).Body, true)) // Its answers are corrections after all.
		}
	}
}

// change returns the batch's draft of a published record, or else one that changes nothing yet, or nil.
func (b *Batch) change(subject string) *draft.Draft {
	if i := slices.IndexFunc(b.Drafts, func(d *draft.Draft) bool { return d.Target == subject }); i >= 0 {
		return b.Drafts[i]
	}
	current := b.city.Find(subject)
	if current == nil {
		return nil
	}
	d := &draft.Draft{Operation: declaration.Amend, Provenance: declaration.CityOwn, Body: proto.CloneOf(current.Body)}
	d.Body.Nonce, d.Body.Revealed, d.Body.Reason = nil, nil, nil
	d.Target = current.Statement.Subject.String()
	if !current.Stands() {
		d.Operation = declaration.Reinstate
	}
	return d
}

// Changes reports whether the batch is about a published record.
func (b *Batch) Changes() bool { return b.Drafts[0].Operation != declaration.Publish }

// Withdraws reports whether the batch withdraws its record.
func (b *Batch) Withdraws() bool { return b.Drafts[0].Operation == declaration.Withdraw }

// Withdraw drops all changes. It withdraws the record instead, with those of its data uses that no other record names.
// Their assessments follow; see draft.TakeAlong.
func (b *Batch) Withdraw() {
	main := b.Drafts[0].Target
	b.Drafts = nil
	_ = b.beginWith(main) // It was found before.
	b.Drafts = slices.DeleteFunc(b.Drafts, func(d *draft.Draft) bool {
		return d.Target != main && (d.Operation == declaration.Reinstate || len(b.SharedWith(d.Target)) > 0)
	})
	withdrawn := map[string]bool{}
	for _, d := range b.Drafts {
		d.Operation, withdrawn[d.Target] = declaration.Withdraw, true
	}
	for _, r := range b.city.Records {
		if d := draft.TakeAlong(r.Statement, r.Body, withdrawn); d != nil && r.Stands() {
			b.Drafts = append(b.Drafts, d)
		}
	}
}

// SharedWith returns the other published systems and services that name a data use.
func (b *Batch) SharedWith(use string) (out []*Record) {
	if use == "" { // It is new.
		return nil
	}
	for i, r := range b.city.Records {
		if r.Stands() && r.Statement.Subject.String() != b.Drafts[0].Target && slices.Contains(declaration.DataUses(r.Body), use) {
			out = append(out, &b.city.Records[i])
		}
	}
	return out
}

// Completes reports whether a draft makes an imported record the city's own.
func (b *Batch) Completes(d *draft.Draft) bool {
	return d.Operation == declaration.Amend && !b.Withdraws() && !d.Provenance.Imported() &&
		b.city.Find(d.Target).Statement.Provenance == declaration.ImportedByCity
}

// Signed returns the drafts that are to be signed: all but those that change nothing.
func (b *Batch) Signed() []*draft.Draft {
	return slices.DeleteFunc(slices.Clone(b.Drafts), func(d *draft.Draft) bool {
		if d.Operation == declaration.Publish || d.Operation == declaration.Withdraw || b.Completes(d) {
			return false
		}
		current := b.city.Find(d.Target)
		sameDay := d.EffectiveOn == (declaration.Date{}) || d.EffectiveOn == current.Statement.EffectiveOn
		unchanged := sameDay && len(shorthand.Difference(d, current.Body).Set) == 0
		return unchanged && (d.Operation == declaration.Amend || b.Withdraws())
	})
}

// Blocking returns the problems for which the node would refuse the batch.
func (b *Batch) Blocking() (out []Problem) {
	all, _ := b.checkRules()
	for _, p := range all {
		if p.Blocks {
			out = append(out, p)
		}
	}
	return out
}

// Format returns the text of the batch's file. It is empty if nothing is changed.
func (b *Batch) Format() []byte { return shorthand.Format(b.Written(), b.city.Workspace.Language) }

// Written returns the drafts as their file has them: of a published record, only what changes.
func (b *Batch) Written() []*draft.Draft {
	drafts := b.Signed()
	for i, d := range drafts {
		if d.Operation != declaration.Publish {
			drafts[i] = shorthand.Difference(d, b.city.Find(d.Target).Body)
		}
	}
	return drafts
}

// own returns the catalogue in the language of the records.
func (b *Batch) own() *words.Language { return words.In(b.Drafts[0].Body.GetLanguage()) }

func (b *Batch) today() string { return b.city.Now.UTC().Format(time.DateOnly) }

// useData gives the first record a new data use, unless it has one; or else takes its first data use away.
func (b *Batch) useData(want bool) {
	main, use := b.Drafts[0], b.draftAt(string(declaration.DataUse))
	if want == (use != nil) || use == main || !want && b.wasPublished("data_use") {
		return
	}
	links := b.get("0.data_uses")
	if !want {
		b.Drafts = slices.DeleteFunc(b.Drafts, func(d *draft.Draft) bool { return d == use })
		b.set("0.data_uses", slices.DeleteFunc(links, func(name string) bool { return name == cmp.Or(use.Target, use.Nickname()) })...)
		return
	}
	use = b.newPart("use", "-data")
	b.Drafts = slices.Insert(b.Drafts, 1, use)
	b.set("0.data_uses", append(links, use.Nickname())...)
}

// newPart returns an empty draft that is named after the first record.
func (b *Batch) newPart(kind, suffix string) *draft.Draft {
	main := b.Drafts[0]
	nickname := Nickname(cmp.Or(main.Nickname(), main.Target), suffix, func(n string) bool { return b.nicknames[n] || b.city.Find(n) != nil })
	if b.nicknames != nil {
		b.nicknames[nickname] = true
	}
	ws := b.city.Workspace
	ws.Language = main.Body.GetLanguage()
	drafts, _ := shorthand.Parse("", []byte(kind+": "+nickname), ws, nil) // This fills in the workspace's defaults.
	drafts[0].Provenance, drafts[0].Body.SourceId, drafts[0].Body.ImportedFrom = main.Provenance, main.Body.SourceId, main.Body.GetImportedFrom()
	return drafts[0]
}

// Attach adds a file to a question of the widget File. The file must be saved under that name beside the batch's.
func (b *Batch) Attach(q *Question, name string, content []byte) error {
	if q.titled {
		return b.attachDocument(q, name, content)
	}
	p, _ := b.find(q.path, true)
	var a *declarationv1.Attachment
	if p.fd.IsList() {
		a = p.m.Mutable(p.fd).List().AppendMutable().Message().Interface().(*declarationv1.Attachment)
	} else {
		a = p.m.Mutable(p.fd).Message().Interface().(*declarationv1.Attachment)
		a.Reset()
		dropLooseParts(p.d)
	}
	a.Title = &name
	if err := p.d.Attach(a, name, content); err != nil {
		return err
	}
	b.offer(q, b.get(q.path)) // If the page is shown again and does not list the file, sending it takes the file away.
	return nil
}

// dropLooseParts removes what is left of the files that were taken out of a draft: their further
// parts, and their names.
func dropLooseParts(d *draft.Draft) {
	wholes := map[string]bool{}
	for _, a := range declaration.Attachments(d.Body) {
		if a.GetPart() == nil {
			wholes[string(a.GetSha256())] = true
		} else if a.GetPart().GetNumber() == 1 {
			wholes[string(a.GetPart().GetSha256())] = true
		}
	}
	d.Body.Attachments = slices.DeleteFunc(d.Body.Attachments, func(a *declarationv1.Attachment) bool {
		return a.GetPart() != nil && !wholes[string(a.GetPart().GetSha256())]
	})
	d.Files = slices.DeleteFunc(d.Files, func(f draft.File) bool { return !wholes[string(f.SHA256[:])] })
}

// attachment returns a file that a draft names, or else the published one with that hash.
func (b *Batch) attachment(sum [sha256.Size]byte) ([]byte, error) {
	for _, d := range b.Drafts {
		for _, f := range d.Files {
			if f.SHA256 == sum && f.Content != nil {
				return f.Content, nil
			}
			if f.SHA256 == sum && b.files != nil {
				return b.files.ReadFile(f.Name)
			}
		}
	}
	if b.city.Attachment == nil {
		return nil, errors.New("the published attachments can't be read here")
	}
	return b.city.Attachment(sum)
}
