package update_test

import (
	"bytes"
	"crypto/sha256"
	"encoding/csv"
	"fmt"
	"io/fs"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/drafting/update"
	"github.com/cityproof/cityproof/internal/register/card"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/publication"
)

// city is a log and a tray in memory, and an officer's folder.
type city struct {
	t          *testing.T
	opt        importer.Options
	revisions  map[declaration.Subject][]update.Record
	files      map[[sha256.Size]byte][]byte
	table      string // the name of the table that is brought
	cards      map[string]*card.Card
	memory     []byte
	private    []update.PrivateFile
	isWordless bool // it imports as releases before 0.4.0 did
}

func newCity(t *testing.T) *city {
	opt := importer.Options{City: "nl-watervliet", Language: "en", Country: "NL", Accountable: "City of Watervliet",
		Contact: "open@watervliet.example", Now: time.Date(2026, 12, 1, 9, 0, 0, 0, time.UTC)}
	return &city{t: t, opt: opt, table: "register", cards: map[string]*card.Card{},
		revisions: map[declaration.Subject][]update.Record{}, files: map[[sha256.Size]byte][]byte{}}
}

// forget leaves only the records, as if an earlier release had imported them in another folder.
func (c *city) forget() {
	clear(c.cards)
	c.memory = nil
}

func (c *city) Next(kind declaration.Kind) (uint32, error) {
	n := uint32(1)
	for c.revisions[declaration.Subject{Kind: kind, Number: n}] != nil {
		n++
	}
	return n, nil
}

func (c *city) Lookup(kind declaration.Kind, nickname string) (declaration.Subject, bool, error) {
	for s := range c.revisions {
		if s.Kind == kind && c.newest(s).Body.GetNickname() == nickname {
			return s, true, nil
		}
	}
	return declaration.Subject{}, false, nil
}

func (c *city) newest(s declaration.Subject) update.Record {
	return c.revisions[s][len(c.revisions[s])-1]
}

func (c *city) record(name string) update.Record {
	c.t.Helper()
	s, err := declaration.ParseSubject(name)
	if err != nil || c.revisions[s] == nil {
		c.t.Fatalf("the log has no %s", name)
	}
	return c.newest(s)
}

func (c *city) attachment(sum [sha256.Size]byte) ([]byte, error) {
	if c.files[sum] == nil {
		return nil, fs.ErrNotExist
	}
	return c.files[sum], nil
}

// prepare numbers drafts, and keeps their files.
func (c *city) prepare(drafts []*draft.Draft, files []importer.File) {
	c.t.Helper()
	if err := draft.Number(drafts, c); err != nil {
		c.t.Fatal(err)
	}
	for _, d := range drafts {
		if c.isWordless {
			d.Body.Words = nil
		}
	}
	for _, f := range files {
		c.files[sha256.Sum256(f.Content)] = f.Content
	}
}

func (c *city) sign(drafts []*draft.Draft, files []importer.File) {
	c.t.Helper()
	c.prepare(drafts, files)
	c.submit(drafts)
}

// submit appends numbered drafts that the rules accept as imports, a minute after the last ones.
func (c *city) submit(drafts []*draft.Draft) {
	c.t.Helper()
	c.opt.Now = c.opt.Now.Add(time.Minute)
	for _, d := range drafts {
		r := draft.Preview(d, c.opt.City, c.opt.Now)
		r.Statement.Revision = uint32(len(c.revisions[d.Subject]) + 1)
		if d.Operation != declaration.Publish && d.Base != c.newest(d.Subject).Leaf {
			c.t.Fatalf("the draft of %s does not follow its newest revision", d.Subject)
		}
		asImport, body := *r.Statement, proto.CloneOf(r.Body)
		asImport.Provenance, body.SourceId = declaration.ImportedByCity, new("any")
		for _, result := range publication.CheckRecord(publication.Record{Statement: &asImport, Body: body}, c.opt.Now) {
			if result.Level == publication.Reject {
				c.t.Fatalf("%s breaks %s in %s: %s", d.Subject, result.Rule, result.Field, result.Message)
			}
		}
		leaf := sha256.Sum256(fmt.Append(nil, d.Subject, r.Statement.Revision))
		c.revisions[d.Subject] = append(c.revisions[d.Subject], update.Record{Record: publication.Record{Statement: r.Statement, Body: r.Body}, Leaf: leaf})
	}
}

// byHand signs a revision of a record in the city's own name.
func (c *city) byHand(name string, op declaration.Operation, edit func(*declarationv1.Body)) {
	c.t.Helper()
	r := c.record(name)
	d := &draft.Draft{Operation: op, Provenance: declaration.CityOwn, Target: name, Base: r.Leaf, Body: proto.CloneOf(r.Body)}
	if d.Body.Reason = text("en", "By hand."); edit != nil {
		edit(d.Body)
	}
	c.sign([]*draft.Draft{d}, nil)
}

func text(langAndValue ...string) *declarationv1.LocalizedText {
	out := &declarationv1.LocalizedText{}
	for pair := range slices.Chunk(langAndValue, 2) {
		out.Texts = append(out.Texts, &declarationv1.Text{Lang: &pair[0], Value: &pair[1]})
	}
	return out
}

func (c *city) open(file []byte) *importer.Input {
	c.t.Helper()
	in, err := importer.Open(importer.Table, file, c.opt)
	if err != nil {
		c.t.Fatal(err)
	}
	return in
}

// log returns what an update reads of the town.
func (c *city) log() update.Log {
	c.t.Helper()
	log := update.Log{Attachment: c.attachment, Private: c.private, IsRead: true}
	for s := range c.revisions {
		log.Records = append(log.Records, c.newest(s))
	}
	log.Revision = func(s declaration.Subject, n uint32) (*declaration.Statement, *declarationv1.Body, error) {
		return c.revisions[s][n-1].Statement, c.revisions[s][n-1].Body, nil
	}

	for _, name := range slices.Sorted(maps.Keys(c.cards)) {
		read, err := update.ParseCard(c.cards[name].Content)
		if err != nil {
			c.t.Fatal(err)
		}
		read.Name = name
		read.Version = c.cards[name].Version
		read.IsVouched = true
		log.Cards = append(log.Cards, read)
		if name == c.table {
			log.Card = read
		}
	}
	log.Adopts = log.Card == nil

	if err := update.Link(log); err != nil {
		c.t.Fatal(err)
	}
	return log
}

// comparison is a result with the mapping by which its file was read.
type comparison struct {
	*update.Result
	mapping *mapping.Mapping
}

func (c *city) compare(file []byte) comparison {
	c.t.Helper()
	return c.compareWith(c.log(), file)
}

func (c *city) compareWith(log update.Log, file []byte) comparison {
	c.t.Helper()
	in := c.open(file)
	r, err := update.Compare(in, c.opt, log, c.memory)
	if err != nil {
		c.t.Fatal(err)
	}
	return comparison{r, in.Mapping}
}

// save returns the drafts. With withdraw, every missing row gets a yes. So do the rows with some keys.
func (c *city) save(r comparison, withdraw bool, confirm ...string) *update.Outcome {
	c.t.Helper()
	choices := update.Choices{Reason: "The yearly review.", Yes: map[string]bool{}, Confirm: confirm}
	for _, row := range r.Rows {
		choices.Yes[row.Key] = withdraw && row.State == update.Missing
	}
	return c.choose(r, choices)
}

// choose saves the folder's files and returns the drafts. If there are none, it writes the card.
func (c *city) choose(r comparison, choices update.Choices) *update.Outcome {
	c.t.Helper()
	out, err := r.Drafts(choices)
	if err != nil {
		c.t.Fatal(err)
	}
	out.Conclude(c.table, true, update.Decisions{Mapping: string(r.mapping.Sealed().Format(nil)), As: c.opt.As})

	if out.Memory != nil {
		c.memory = out.Memory
	}
	if out.Private != nil {
		c.private = out.Private
	}
	if len(out.New)+len(out.Changed) == 0 {
		c.writeCard(out)
	}
	return out
}

// writeCard does all that comes before the signature, and returns the numbered drafts.
func (c *city) writeCard(out *update.Outcome) []*draft.Draft {
	c.t.Helper()
	drafts := slices.Concat(out.Changed, out.New)
	c.prepare(drafts, out.Files)

	next, err := out.Run.Apply(out.Run.Read, drafts, c.attachment, c.opt.Now)
	if err != nil {
		c.t.Fatal(err)
	}
	if old := c.cards[next.Name]; old == nil || !bytes.Equal(old.Content, next.Format()) {
		c.cards[next.Name] = &card.Card{Table: next.Name, Version: next.Version + 1, Content: next.Format()}
	}
	return drafts
}

func (c *city) accept(out *update.Outcome) {
	c.t.Helper()
	c.submit(c.writeCard(out))
}

// bring compares a file, checks its differences, and signs all of them. None may wait.
func (c *city) bring(file []byte, want ...string) comparison {
	c.t.Helper()
	return c.bringDespite("", file, want...)
}

// bringDespite is like bring, but some rows must wait with one doubt, and get a yes of their own.
func (c *city) bringDespite(doubt update.Doubt, file []byte, want ...string) comparison {
	c.t.Helper()
	r := c.compare(file)
	c.want(r, want...)

	var keys []string
	for _, row := range r.Doubtful {
		// Without a card, an earlier update looks like a correction.
		if row.Doubt == doubt || row.Doubt == update.Conflict && r.IsAdoption {
			keys = append(keys, row.Key)
		} else {
			c.t.Fatalf("%s waits as %q, with changes in %q", row.Name, row.Doubt, row.Fields)
		}
	}
	if doubt != "" && keys == nil {
		c.t.Fatalf("no row waits as %q", doubt)
	}

	c.accept(c.save(r, true, keys...))
	return r
}

// want checks the differences. The one difference "*" stands for any.
func (c *city) want(r comparison, want ...string) {
	c.t.Helper()
	got := told(r)
	want = slices.Sorted(slices.Values(want))
	if !slices.Equal(want, []string{"*"}) && !slices.Equal(got, want) {
		c.t.Fatalf("the differences are\n%s\nwant\n%s", strings.Join(got, "\n"), strings.Join(want, "\n"))
	}
}

// unchanged checks that a file gives no difference and no draft.
func (c *city) unchanged(file []byte) comparison {
	c.t.Helper()
	r := c.compare(file)
	if out := c.save(r, true); !r.IsEmpty() || len(out.New)+len(out.Changed) > 0 {
		c.t.Fatalf("an unchanged file gives %q, the lists %v and %d drafts", told(r), r.Lists, len(out.New)+len(out.Changed))
	}
	return r
}

// imports publishes a file as cityproof import --out and publish do. edit may change the drafts.
func (c *city) imports(file []byte, edit func([]*draft.Draft)) {
	c.t.Helper()
	out := c.choose(c.compareWith(update.Log{}, file), update.Choices{})
	run, err := update.ParseRun(out.Run.Format())
	if err != nil {
		c.t.Fatal(err)
	}
	out.Run = run

	if edit != nil {
		edit(out.New)
	}
	c.accept(out)
}

func told(r comparison) (out []string) {
	for _, row := range r.Rows {
		out = append(out, fmt.Sprint(row.State, " ", row.Name))
	}
	slices.Sort(out)
	return out
}

func notes(r comparison) (out []string) {
	for _, n := range r.Notes {
		out = append(out, strings.Join(append([]string{string(n.Why), n.Name}, n.Fields...), " "))
	}
	return out
}

func (c *city) wantNotes(r comparison, want ...string) {
	c.t.Helper()
	if got := notes(r); !slices.Equal(got, want) {
		c.t.Errorf("the notes are %q, want %q", got, want)
	}
}

func lines(rows ...string) []byte { return []byte(strings.Join(rows, "\n") + "\n") }

func replace(file []byte, oldAndNew ...string) []byte {
	return []byte(strings.NewReplacer(oldAndNew...).Replace(string(file)))
}

// numbered writes a table whose first column counts its rows.
func numbered(head []string, rows [][]string) []byte {
	var b bytes.Buffer
	w := csv.NewWriter(&b)
	_ = w.Write(head) // into memory
	for i, row := range rows {
		_ = w.Write(append([]string{fmt.Sprint(i + 1)}, row[1:]...))
	}
	w.Flush()
	return b.Bytes()
}
