package update_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"google.golang.org/protobuf/proto"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/drafting/update"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

const (
	usesHead = "Ref,Processing activity,Purpose of processing,Retention period,Transfers to third countries,Recipients,Processor"
	payroll  = "A-1,Payroll,Paying staff,7 years after leaving,None,Tax office,Acme"
	news     = "A-2,Newsletter,Sending news,1 year,USA (standard contractual clauses),None,Borealis"
	graves   = "A-3,Burials,Recording graves,See the schedule,None,Parish,Acme"
)

var uses = lines(usesHead, payroll, news, graves)

// kept returns the codes of a record's retention, and then its words.
func (c *city) kept(name string) string {
	var all []string
	for _, r := range c.record(name).Body.GetDataUse().GetRetention() {
		if r.Duration != nil {
			all = append(all, r.GetDuration())
		}
		if r.Event != nil {
			all = append(all, "event")
		}
	}
	for _, cell := range declaration.Words(c.record(name).Body, "retention") {
		all = append(all, cell.Value)
	}
	return strings.Join(all, " ")
}

func (c *city) wantKept(name, want string) {
	c.t.Helper()
	if got := c.kept(name); got != want {
		c.t.Errorf("%s keeps its data %q, want %q", name, got, want)
	}
}

func TestEveryChangedCellOfADataUseIsPublished(t *testing.T) {
	testenv.Variant(t)
	for seed := range uint64(testenv.Pick(12, 120)) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			c, s := newCity(t), &sheet{Rand: rand.New(rand.NewPCG(seed, 4)), head: strings.Split("No.,"+usesHead, ",")}
			forms := [][]string{2: {"Activity #"}, {"Task #"}, {"# days", "# years after leaving", "See schedule #", "Until case # is closed"},
				{"India (contract #)", "Japan (contract #)", "See annex #"}, {"Office #", "Police; Office #", "They go to whoever asks for them under section # of the act."}, {"Firm #"}}
			fill := func(row []string, column int) {
				row[column] = strings.Replace(s.pick(forms[column]...), "#", s.unique("")[1:], 1)
			}
			s.edit = func(row []string) { fill(row, 2+s.IntN(6)) }
			s.invent = func() []string {
				row := []string{1: s.unique("P"), 7: ""}
				for column := 2; column < len(row); column++ {
					fill(row, column)
				}
				return row
			}
			s.begin(c, 10, seed%3 == 1)
			for range 4 {
				if seed%3 == 2 {
					c.forget() // The next update adopts the records.
				}
				want := s.revise(3, 1, 0)
				r := c.bring(s.file(), "*")
				if len(r.Rows) != 4 || r.Offers != nil || slices.ContainsFunc(r.Rows, func(row update.Row) bool { return want[row.Line] != row.State }) {
					t.Fatalf("the edits %v give %+v and the offers %v", want, r.Rows, r.Offers)
				}
				c.unchanged(s.file())
			}
			hasWordsOfAnImport(c, s.file())
		})
	}
}

func hasWordsOfAnImport(c *city, file []byte) {
	c.t.Helper()
	wordsOf := func(of *city) (all []string) {
		for s := range of.revisions {
			body := of.newest(s).Body
			for _, cell := range declaration.Words(body) {
				all = append(all, fmt.Sprintln(s.Kind, body.GetSourceId(), cell))
			}
		}
		return slices.Sorted(slices.Values(all))
	}
	fresh := newCity(c.t)
	fresh.opt = c.opt
	fresh.imports(file, nil)
	if got, want := wordsOf(c), wordsOf(fresh); want == nil || !slices.Equal(got, want) {
		c.t.Errorf("the records have the words\n%s\nwant\n%s", got, want)
	}
}

func TestARetentionGoesThroughItsModes(t *testing.T) {
	bothWays(t, "", uses, func(_ *testing.T, c *city) {
		for _, step := range [][2]string{{"2 years after leaving", "event 2 years after leaving"}, {"3 years", "P3Y"},
			{"Ask Legal", "Ask Legal"}, {"Permanent", "Permanent"}, {"1 year", "P1Y"}} {
			c.bring(replace(uses, "1 year", step[0]), "changed Newsletter")
			c.wantKept("use/2", step[1])
		}
		c.bring(replace(uses, "See the schedule", ""), "changed Burials")
		c.wantKept("use/3", "")
		c.bring(uses, "changed Burials")
		c.wantNotes(c.unchanged(replace(uses, "Retention period", "Retention")))
		c.bring(lines(usesHead, payroll, graves), "missing Newsletter")
	})
}

func TestAColleagueSeesWordsGoBackToTheirFirstValue(t *testing.T) {
	c := newCity(t)
	c.bring(uses, "*")
	c.bring(replace(uses, "7 years", "2 years"), "changed Payroll")
	c.forget()
	c.bring(uses, "changed Payroll")
	c.wantKept("use/1", "event 7 years after leaving")
}

func TestACellThatIsNeverQuotedIsNotCalledUnchanged(t *testing.T) {
	c, file := newCity(t), lines("Name,Description,Contact", "Bins,Predicts.,room 4")
	c.opt.Mapping = c.open(file).Mapping
	c.opt.Mapping.Column("Contact").To = mapping.Contact
	c.bring(file, "*")
	if r := c.unchanged(replace(file, "4", "5")); r.Unchanged != 0 || r.Differing != 1 {
		t.Errorf("%d rows are unchanged and %d differ, with the notes %q", r.Unchanged, r.Differing, notes(r))
	}
}

func TestNoUpdateRestoresACell(t *testing.T) {
	correct := func(b *declarationv1.Body) {
		kept := b.GetDataUse().Retention[0]
		kept.Mode, kept.Duration, kept.Event = declarationv1.RetentionMode_RETENTION_MODE_FIXED.Enum(), new("P5Y"), nil
		declaration.DropWords(b, func(c declaration.Cell) bool { return c.Meaning == "retention" })
	}
	for name, begin := range map[string]func(*city){
		"corrected later": func(c *city) { c.bring(uses, "*"); c.byHand("use/1", declaration.Amend, correct) },
		"by a colleague":  func(c *city) { c.bring(uses, "*"); c.byHand("use/1", declaration.Amend, correct); c.forget() },
		"in an import":    func(c *city) { c.imports(uses, func(d []*draft.Draft) { correct(d[0].Body) }) },
		"in a new row":    func(c *city) { out := c.save(c.compare(uses), false); correct(out.New[0].Body); c.accept(out) },
	} {
		t.Run(name, func(t *testing.T) {
			c := newCity(t)
			begin(c)
			secret := c.record("use/2").Body
			secret.GetDataUse().Storage = nil
			secret.Withheld = []*declarationv1.Withheld{{FieldPath: new("data_use.storage")}}
			declaration.DropWords(secret, func(cell declaration.Cell) bool { return cell.IsWithheld(secret) })
			for _, country := range []string{"USA", "India"} {
				r := c.compare(replace(uses, "USA", country, "Paying", "Paying all"))
				out := c.choose(r, update.Choices{Reason: "Review.", AddWords: true})
				if slices.ContainsFunc(out.Changed, func(d *draft.Draft) bool { return d.Target != "use/1" }) || r.Offers != nil {
					t.Fatalf("the differences are %q, and the offers %v", told(r), r.Offers)
				}
				c.accept(out)
				c.wantKept("use/1", "P5Y")
			}
		})
	}
}

func TestPrivateAndErasedDataUsesStayOut(t *testing.T) {
	c, file := newCity(t), lines(usesHead+",Publish", payroll+",no", news+",yes", graves+",yes")
	c.bring(file, "new Newsletter", "new Burials")
	c.revisions[c.record("use/2").Statement.Subject][0].Body = nil
	c.wantNotes(c.unchanged(replace(uses, "7 years", "9 years")), "erased Burials")
	if got := declaration.Words(c.private[0].Drafts[0].Body, "retention"); len(got) != 1 || got[0].Value != "9 years after leaving" {
		t.Errorf("the private draft has the words %v", got)
	}
	c.forget()
	c.opt.Mapping = &mapping.Mapping{Rows: mapping.Systems}
	if r := c.compare(uses); len(r.Doubtful) != 2 || c.save(r, false).New != nil {
		t.Errorf("read as systems and without a card, the file gives %q, and doubts %v", told(r), r.Doubtful)
	}
}

// asReleased publishes a table as the releases without words read it.
func (c *city) asReleased(file []byte) {
	c.opt.Mapping = &mapping.Mapping{Rows: mapping.Systems}
	c.imports(file, func(drafts []*draft.Draft) {
		for _, d := range drafts {
			d.Body.Words = nil
			if use := d.Body.GetDataUse(); use != nil {
				use.Storage, use.Retention = nil, slices.DeleteFunc(use.Retention, func(r *declarationv1.Retention) bool { return r.Duration == nil })
				if len(use.Parties) == 2 {
					use.Parties[0].Name, use.Parties = new("Borealis, Cedar"), use.Parties[:1]
				}
			}
		}
	})
	c.forget()
}

func TestAnAdoptionChangesNoRecordWithoutAYes(t *testing.T) {
	c, file := newCity(t), replace(uses, "Borealis", `"Borealis, Cedar"`)
	c.asReleased(file)
	r := c.compare(file)
	if out, err := r.Drafts(update.Choices{Reason: "Review."}); err != nil || !r.IsAdoption || !out.Run.IsUnreviewed {
		t.Fatalf("without a review, the adoption gives %+v and %v", out, err)
	}

	if out := c.choose(r, r.KeepAll()); out.Changed != nil {
		t.Fatalf("keeping all records gives %d drafts", len(out.Changed))
	}
	if r = c.unchanged(file); r.IsAdoption || len(r.Undecided(update.Choices{})) > 0 {
		t.Errorf("the next run leaves %+v open", r.Undecided(update.Choices{}))
	}
	c.bring(replace(file, "Parish", "Parish; Police"), "changed Burials")
}

func TestTheFirstUpdateOffersOnlyTheWords(t *testing.T) {
	c, file := newCity(t), uses
	c.opt.Mapping = &mapping.Mapping{Rows: mapping.Systems}
	c.isWordless = true
	c.imports(file, nil)
	c.isWordless = false
	c.forget()

	c.want(c.compare(replace(file, "1 year", "9 years after leaving", "Parish", "Parish; Police")), "changed Newsletter", "changed Burials")
	for range 2 {
		if r := c.unchanged(file); len(r.Offers) != 3 || r.Unchanged != 0 || r.Notes != nil {
			t.Fatalf("the offers are %v and the notes %q, with %d rows unchanged", r.Offers, notes(r), r.Unchanged)
		}
	}
	out := c.choose(c.compare(file), update.Choices{Reason: "Our own words.", AddWords: true})
	for _, d := range out.Changed {
		if !proto.Equal(d.Body.GetDataUse(), c.record(d.Target).Body.GetDataUse()) {
			t.Errorf("the words change the codes of %s", d.Target)
		}
	}
	c.accept(out)
	for _, before := range []func(){func() {}, c.forget} {
		before()
		if r := c.unchanged(file); r.Unchanged != 3 {
			t.Errorf("the offers are then %v, and the notes %q", r.Offers, notes(r))
		}
	}
	c.wantKept("use/1", "event 7 years after leaving")
	c.bring(replace(file, "7 years", "8 years"), "changed Payroll")
	c.wantKept("use/1", "event 8 years after leaving")
}

func TestAnAdoptionFindsTheColumnsThatWereNotPublished(t *testing.T) {
	c := newCity(t)
	c.asReleased(replace(uses, "Retention period", "Xa", "Recipients", "Xb"))
	headers, err := c.compare(uses).Unpublished()
	slices.Sort(headers)
	if want := []string{"Recipients", "Retention period", "Transfers to third countries"}; err != nil || !slices.Equal(headers, want) {
		t.Errorf("Unpublished() = %q, %v; want %q", headers, err, want)
	}
}

func TestOneCellThatWasAddedByHandPublishesNoColumn(t *testing.T) {
	c := newCity(t)
	c.asReleased(replace(register, "Supplier", "Xa"))
	c.byHand("dep/1", declaration.Amend, func(b *declarationv1.Body) {
		d := b.GetDeployment()
		d.Parties = append(d.Parties, &declarationv1.Party{Name: new("Acme"), Role: declarationv1.PartyRole_PARTY_ROLE_VENDOR.Enum()})
	})
	if headers, err := c.compare(register).Unpublished(); err != nil || !slices.Contains(headers, "Supplier") {
		t.Errorf("Unpublished() = %q, %v; want Supplier among them", headers, err)
	}
}

func TestAnIDDoesNotOutweighANameAndAText(t *testing.T) {
	testenv.Variant(t)
	for _, rows := range [][]string{{head, permits, bins, lights}, {usesHead, payroll, news, graves},
		{"ID,Name,Description", "A-1,Counter,Counts cars.", "A-2,Counter,Counts bikes.", "A-3,Counter,Counts boats."}} {
		bothWays(t, "", lines(rows...), func(_ *testing.T, c *city) {
			c.want(c.compare(replace(lines(rows...), "A-1", "A-2", "A-2", "A-1")))
			shifted := replace(lines(rows[0], rows[2], rows[3]), "A-2", "A-1", "A-3", "A-2")
			c.bring(shifted, "missing "+strings.Split(rows[1], ",")[1])
			c.unchanged(shifted)
			c.forget()
			c.unchanged(shifted)
		})
	}
	bothWays(t, "", register, func(_ *testing.T, c *city) { // An id that no other row contests still counts.
		c.bring(replace(register, "Bins,Predicts full bins.", "Waste,Plans rounds."), "changed Bins")
	})
}
