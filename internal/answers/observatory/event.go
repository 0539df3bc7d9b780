package observatory

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"google.golang.org/protobuf/proto"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/places"
	"github.com/cityproof/cityproof/internal/register/publication"
	"github.com/cityproof/cityproof/internal/register/words"
)

// Kind says what happened to a row.
type Kind string

// The kinds. The last three publish nothing.
const (
	New     Kind = "new" // to the observer; the register may have had it before
	Changed Kind = "changed"
	Renamed Kind = "renamed" // its organisation has a new name in all rows
	Anew    Kind = "anew"    // only the register's own date moved
	Tidied  Kind = "tidied"  // only capitals, the id or the set of columns differ
	Reread  Kind = "reread"  // it comes from another shape of the register's file, and is not compared
	Gone    Kind = "gone"
	Back    Kind = "back"
	Missed  Kind = "missing" // for the first time
	Delayed Kind = "delayed" // it changed, but another of its cells is held
	Refused Kind = "refused" // it breaks a publication rule
)

// Event is what happened to one row.
type Event struct {
	Kind    Kind             `json:"kind"`
	Row     string           `json:"row"`
	Title   string           `json:"title"`
	Changes []changes.Change `json:"changes,omitempty"`
	Problem string           `json:"problem,omitempty"` // why it is Refused
	Draft   *draft.Draft     `json:"-"`                 // nil if nothing is published

	old *declarationv1.Body
}

func (c *comparison) events() []Event {
	names := map[string]bool{} // of the organisations in this reading
	for _, row := range c.reading.rows {
		names[changes.Organisation(row.Body)] = true
	}
	everHeld := map[string]bool{}
	for _, h := range c.Holds {
		for _, cell := range h.Cells {
			everHeld[cell.Row] = true
		}
	}
	var events []Event
	for _, p := range c.pairs {
		e := Event{Kind: c.kind(p), Row: p.id, Title: Title(p.record.Body), old: p.record.Body}
		switch e.Kind {
		case "":
			continue
		case Missed, Delayed:
		default:
			e.Draft = c.draft(p, e.Kind, everHeld[p.id])
			e.Title = Title(e.Draft.Body)
			e.Changes = draft.Explain([]*draft.Draft{e.Draft}, changes.Alone{Old: e.old, ReadSites: places.Reader(c.attachment)}, c.reading.At)[0]
			if e.Problem = problem(e.Draft, c.reading.At); e.Problem != "" {
				e.Kind, e.Draft, e.Changes = Refused, nil, nil
			}
		}
		if e.Kind == Changed && len(e.Changes) == 1 && e.Changes[0].Field == "source.organisation" && !names[changes.Organisation(e.old)] {
			e.Kind = Renamed
		}
		events = append(events, e)
	}
	return events
}

// kind returns what happened to a row, or "" if there is nothing to say.
func (c *comparison) kind(p *pair) Kind {
	if p.record.Body == nil {
		return New
	}
	var blocked, changed, redated, tidied bool
	for column, cell := range p.new {
		old, had := p.old[column]
		switch h := p.holds[column]; {
		case h != nil && h.Decision != Accepted:
			// A dismissed cell is left out of the next revision. That is impossible for missing
			// rows and for sites.
			blocked = blocked || h.Decision == Waiting || h.Doubt == ManyMissing || column == sitesColumn
		case p.differs(column):
			redated, changed = redated || column == dateColumn, changed || column != dateColumn
		case !had, old != cell && strings.EqualFold(old, cell), changes.IsFingerprint(old) != changes.IsFingerprint(cell):
			tidied = true
		}
	}
	switch {
	case blocked && changed:
		return Delayed
	case blocked:
		return ""
	case p.row == nil && (p.holds[rowColumn] != nil || c.reading.At.After(c.Missing[p.id])):
		return Gone
	case p.row == nil:
		return Missed
	case p.record.Withdrawn:
		return Back
	case changed:
		return Changed
	case p.reread() && !p.isAlike():
		return Reread
	case redated:
		return Anew
	case tidied || p.id != RowID(p.record.Body), p.gainsRegion(),
		p.isAlike() && isReassessed(changes.AssessedIn(p.record.Body), p.row.Body):
		return Tidied
	}
	return ""
}

// draft returns the revision that publishes an event.
func (c *comparison) draft(p *pair, kind Kind, wasHeld bool) *draft.Draft {
	if kind == New {
		return p.row
	}
	d := &draft.Draft{Operation: declaration.Amend, Target: p.record.Subject,
		Provenance: declaration.ImportedByOthers, EffectiveOn: declaration.DateOf(c.reading.At)}
	from, to := c.Last().At, c.reading.At
	sighting, sighted := c.Sightings[p.id]
	if sighted {
		from, to = sighting.Before, sighting.At
	}
	if wasHeld && !sighted || from.IsZero() || !from.Before(to) {
		from, _ = time.Parse(time.RFC3339, p.record.Body.GetSource().GetReadAt()) // the door has checked it
	}
	if kind == Gone {
		d.Operation, d.Body, from = declaration.Withdraw, proto.CloneOf(p.record.Body), c.Missing[p.id]
	} else {
		d.Body, d.Files = proto.CloneOf(p.row.Body), p.row.Files
		d.Body.Source.Said = slices.DeleteFunc(d.Body.Source.Said, func(cell *declarationv1.SourceCell) bool {
			h := p.holds[changes.Column(cell.GetColumn())]
			return h != nil && h.Decision == Dismissed
		})
		p.keepDismissed(d.Body)
		if kind == Tidied && p.isAlike() { // Fields that this program fills otherwise would pass for news.
			d.Body.Record = proto.CloneOf(p.record.Body).Record
		}
	}
	if kind == Back {
		d.Operation = declaration.Reinstate
	}
	if sighted {
		sighting.date(d)
	}
	if kind == Reread {
		kind = Tidied // To a reader both say that the copy changed, and the register did not.
	}
	d.Body.Nonce, d.Body.Reason = nil, &declarationv1.LocalizedText{}
	for _, tag := range slices.Compact([]string{d.Body.GetLanguage(), "en"}) {
		l := words.In(tag)
		text := l.Text("observed.reason."+string(kind), "from", l.Day(from), "to", l.Day(to))
		d.Body.Reason.Texts = append(d.Body.Reason.Texts, &declarationv1.Text{Lang: &tag, Value: &text})
	}
	return d
}

// keepDismissed gives the fields that come from dismissed cells their published values.
func (p *pair) keepDismissed(b *declarationv1.Body) {
	dep, old := b.GetDeployment(), p.record.Body.GetDeployment()
	for column, h := range p.holds {
		if h.Decision != Dismissed {
			continue
		}
		if dep == nil {
			use, was := b.GetDataUse().ProtoReflect(), p.record.Body.GetDataUse().ProtoReflect()
			path := declaration.Cell{Meaning: column.Mapped()}.Path(b)
			if fd := use.Descriptor().Fields().ByTextName(strings.TrimPrefix(path, "data_use.")); fd != nil && was.Has(fd) {
				use.Set(fd, was.Get(fd))
			} else if fd != nil {
				use.Clear(fd)
			}
			continue
		}
		switch column.Meaning() {
		case "name":
			dep.Name = old.Name
		case "organisation", "vendor":
			dep.Parties = old.Parties
		case "status":
			dep.Status = old.Status
		case "purpose", "summary":
			dep.Summary, dep.PurposeText = old.Summary, old.PurposeText
		case "oversight":
			dep.HumanOversight = old.HumanOversight
		case "end":
			dep.EndsOn = old.EndsOn
		case "start":
			dep.StartsOn = old.StartsOn
		case "type":
			dep.Type = old.Type
		case "devices":
			dep.Units = old.Units
		case "impact":
			dep.ImpactClass = old.ImpactClass
		}
	}
}

func kindOf(b *declarationv1.Body) declaration.Kind {
	if b.GetDataUse() != nil {
		return declaration.DataUse
	}
	return declaration.Deployment
}

// problem returns why a node would refuse the draft, or "". One bad row must not stop the others.
func problem(d *draft.Draft, now time.Time) string {
	record := draft.Preview(d, "", now)
	record.Statement.Subject = declaration.Subject{Kind: kindOf(d.Body), Number: 1}
	for _, r := range publication.CheckRecord(record, now) {
		if r.Level == publication.Reject {
			return fmt.Sprintf("%s %s: %s", r.Rule, r.Field, r.Message)
		}
	}
	if _, err := declaration.FormatBody(record.Body); err != nil {
		return err.Error()
	}
	return ""
}

// Summary counts events and names the waiting holds: "32 new. 4 changed. 3 published anew."
// It contains untrusted text.
func Summary(events []Event, waiting []*Hold) string {
	l, count := words.English(), map[Kind]int{}
	var renamed []string
	for _, e := range events {
		if count[e.Kind]++; e.Kind == Renamed {
			renamed = append(renamed, fmt.Sprintf("%s is now called %s", e.Changes[0].Old, e.Changes[0].New))
		}
	}
	parts := []string{l.Number(count[New]) + " new", l.Number(count[Changed]) + " changed"}
	for _, k := range []struct {
		kind Kind
		text string
	}{
		{Anew, "published anew"}, {Reread, "copied again from a file of another shape"},
		{Gone, "gone"}, {Back, "back"}, {Missed, "missing for the first time"},
		{Delayed, "changed but held"}, {Refused, "not fit to publish"},
	} {
		if count[k.kind] > 0 {
			parts = append(parts, l.Number(count[k.kind])+" "+k.text)
		}
	}
	slices.Sort(renamed)
	parts = append(parts, slices.Compact(renamed)...)
	for _, h := range waiting {
		parts = append(parts, "Held: "+h.String())
	}
	return strings.Join(parts, ". ") + "."
}
