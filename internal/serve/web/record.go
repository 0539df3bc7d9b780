package web

import (
	"cmp"
	"context"
	"errors"
	"html/template"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/answers/commitment"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
	"github.com/cityproof/cityproof/internal/serve/duties"
	"github.com/cityproof/cityproof/internal/serve/listing"
)

type recordPage struct {
	*describe.Description
	Receipt describe.Download
	Short   string // the address for print
	Today   string // the address of all its versions up to today

	AllPlaces string // the address of the list of its places

	LastWord      template.HTML // empty for a revision that was replaced
	Promise       words.Link    // the states of a commitment
	Host          words.Phrase  // who runs its log, if that is not its city
	Lineage       *lineage
	Scores        *duties.SignedTable // of a scorecard
	Complaints    complaintBox
	Consultations consultations // those about it
	HasSign       bool
	Withdrawn     bool
}

// namedRecord returns the newest revision of the record in the address.
func (v *visit) namedRecord(ctx context.Context) (*index.Record, error) {
	key := strings.Join(v.args, "/")
	if !describe.IsRecordKey(key) {
		return nil, v.notFound("pages.error.address")
	}
	r, err := v.View.Record(ctx, key)
	if errors.Is(err, index.ErrNotFound) && v.Member(v.args[0]).Behind { // It may be in the part that is not read yet.
		return nil, index.ErrUnavailable
	}
	if errors.Is(err, index.ErrNotFound) {
		return nil, v.notFound("pages.error.record", "record", words.Own(key, ""), "date", v.Date(v.Day))
	}
	return r, err
}

// namedRevision returns the revision in the address, or else the newest.
func (v *visit) namedRevision(ctx context.Context, newest *index.Record) (*index.Record, error) {
	revision, err := v.number("revision", int(newest.Revision))
	if err != nil || revision == int(newest.Revision) {
		return newest, err
	}
	return v.View.Revision(ctx, newest.Key(), revision)
}

func (v *visit) record(ctx context.Context) (*page, error) {
	newest, err := v.namedRecord(ctx)
	if err != nil {
		return nil, err
	}
	r, err := v.namedRevision(ctx, newest)
	if err != nil {
		return nil, err
	}
	return recordPageOf(ctx, v.Review, r, newest, recordOptions{
		Short: v.Absolute(v.File("/r/" + r.Key())), IsPinned: v.query.Has("revision"),
		IsFramed: v.framed, TakesComplaints: v.site.opts.Complain != nil, Files: v.site.filesOf(r.City),
		Tables: v.site.opts.Attachments,
	})
}

// recordOptions holds what a record's page needs to know of the site and the address.
type recordOptions struct {
	Short           string // the address for print
	IsPinned        bool   // the reader has asked for this revision by its number
	IsFramed        bool   // the page is the slim variant
	TakesComplaints bool   // the site does, for its own city

	Files  declaration.Getter // reads the attachments of the record's log; may be nil
	Tables duties.Attachments // reads that of a scorecard; may be nil
}

// recordPageOf returns the page of the revision r. If that is the newest, both must be one pointer.
func recordPageOf(ctx context.Context, rv *duties.Review, r, newest *index.Record, opts recordOptions) (*page, error) {
	p := &recordPage{Receipt: describe.ReceiptLink(rv.Reader, r, "pages.receipt"), Short: opts.Short,
		Withdrawn: r.Operation == declaration.Withdraw, Today: rv.File("/" + rv.Tag() + "/records/" + r.Key() + "/revisions")}
	otherSide, err := duties.OtherSide(ctx, rv, r, newest)
	if err != nil {
		return nil, err
	}
	if p.Description, err = describe.Revision(ctx, rv.Reader, r, newest, opts.IsPinned, otherSide); err != nil {
		return nil, err
	}
	if err := describe.AddPlaces(ctx, rv.Reader, p.Description, opts.Files); err != nil {
		return nil, err
	}
	p.AllPlaces = describe.PlacesAddress(rv.Reader, r)
	if describe.IsObserved(r) {
		return observedRecord(ctx, rv.Reader, p, newest)
	}
	if p.Lineage, err = lineageOf(ctx, rv.Reader, p, r == newest && !opts.IsFramed); err != nil {
		return nil, err
	}
	if p.Complaints, err = complaintBoxOf(ctx, rv.Reader, r, opts.TakesComplaints); err != nil {
		return nil, err
	}
	if p.Complaints.Systems, err = systemComplaints(ctx, rv.Reader, r, p.Linked); err != nil {
		return nil, err
	}
	if err := addToday(ctx, rv, p, r, newest, opts); err != nil {
		return nil, err
	}
	if r.Body.GetFinding() != nil {
		p.Scores = duties.SignedTableIn(rv.Reader, r, newest, opts.Tables)
	}
	if r.Body.GetFinding() != nil && rv.Report != nil { // Its own text has ids, where readers want names.
		if p.Link, err = duties.FindingLink(ctx, rv, r); err != nil {
			return nil, err
		}
	}
	return &page{Template: "record", Title: p.Link.Text, Lede: describe.OwnSummary(rv.Language, r.Body), Crumbs: recordCrumbs(rv.Reader, r), Data: p}, nil
}

// addToday adds the records that the page rests on, and what only the newest revision shows: the
// sign, overdue duties, namesakes, and the answers to residents' questions.
func addToday(ctx context.Context, rv *duties.Review, p *recordPage, r, newest *index.Record, opts recordOptions) error {
	gone, err := describe.OtherUses(ctx, rv.View, r, p.Uses)
	if err != nil {
		return err
	}
	if r == newest {
		if err := duties.WarnOfOverdue(ctx, rv, p.Description); err != nil {
			return err
		}
		if err := describe.AddNamesakes(ctx, rv.Reader, p.Description); err != nil {
			return err
		}
		if p.Promise, err = duties.PromiseState(ctx, rv, r); err != nil {
			return err
		}
	}
	p.Host = hostOf(rv.Reader, r.City)
	p.HasSign = r == newest && describe.WhyNoSign(rv.Reader, p.Summary, gone) == nil
	p.Sources = slices.Concat(p.Sources, p.Uses, gone)
	if r == newest && !opts.IsFramed {
		p.LastWord = lastWordLine(ctx, rv.Reader, p)
	}
	if r == newest && p.AsksQuestions() {
		p.Sources = append(p.Sources, p.Assessments...)
		if p.LacksUse(gone) {
			p.Caveats = append(p.Caveats, describe.Caveat{Text: rv.Say("pages.record.use_gone")})
		}
		if p.LateConditions, err = duties.LateConditions(ctx, rv, p.City, p.Assessments); err != nil {
			return err
		}
		describe.AddAnswers(rv.Reader, p.Description)
	}
	if r != newest || p.Withdrawn {
		return nil
	}
	if r.Body.GetAssessment() != nil {
		if p.LateConditions, err = duties.LateConditions(ctx, rv, p.City, []*index.Record{r}); err != nil {
			return err
		}
		describe.AddVerdict(rv.Reader, p.Description)
	}
	p.Consultations, err = consultationsAbout(ctx, rv.Reader, p.Description)
	return err
}

func recordCrumbs(rd *describe.Reader, r *index.Record) []words.Link {
	list := words.Link{Text: rd.Say("pages.menu.records"), Href: rd.Link("/records")}
	if r.Subject.Kind == declaration.Deployment && r.Operation != declaration.Withdraw {
		list = words.Link{Text: rd.Say("site.menu.systems"), Href: rd.Link("/records", "kind", "deployment")}
	}
	return []words.Link{list, rd.Member(r.City).Link}
}

func (v *visit) revisions(ctx context.Context) (*page, error) {
	r, err := v.namedRecord(ctx)
	if err != nil {
		return nil, err
	}
	p := &page{Template: "revisions", Title: describe.RecordName(v.Language, r),
		Crumbs: append(recordCrumbs(v.Reader, r), describe.RecordLink(v.Reader, r)), List: &listing.List{}}
	if v.format != "" {
		_, p.List, err = changeList(ctx, v.Reader, v.part(), index.ChangeQuery{Subject: r.Key()})
		if err == nil && v.format == ".atom" {
			err = addFeedNews(ctx, v.Reader, r, p.List)
		}
		return p, err
	}
	data, err := describe.VersionsOf(ctx, v.Reader, r, v.Param("entry"), v.Here)
	if err != nil {
		return nil, err
	}
	if p.Lede, p.Data = data.Lede, data; data.Change != nil {
		p.Title = data.Change.Text
	}
	return p, nil
}

// addFeedNews adds to a record's feed what is no change: its erasures, and the remarks on a promise.
func addFeedNews(ctx context.Context, rd *describe.Reader, r *index.Record, l *listing.List) error {
	all, err := rd.View.Revisions(ctx, r.Key())
	for _, old := range slices.DeleteFunc(all, func(old *index.Record) bool { return old.ErasedBy.IsZero() }) {
		notice, err := rd.View.ErasureNotice(ctx, old)
		if err != nil {
			return err
		}
		link := words.Link{Text: describe.RecordLink(rd, notice).Text, Href: describe.NoticeLink(rd, old).Href}
		l.Items = append(l.Items, listing.Item{
			ID: "erased " + old.Leaf.String(), Link: link, Summary: describe.WhyErased(rd.Language, notice), Updated: notice.KnownAt,
		})
	}
	remarks, failed := describe.RemarksOn(ctx, rd, r)
	for _, remark := range remarks {
		if slices.Contains([]string{commitment.Contradicted, commitment.Late, commitment.Short}, remark.State) {
			link := words.Link{Text: remark.Text, Href: describe.RecordLink(rd, r).Href}
			l.Items = append(l.Items, listing.Item{ID: remark.Name, Link: link, Updated: cmp.Or(remark.Cause, r).KnownAt})
		}
	}
	slices.SortStableFunc(l.Items, func(a, b listing.Item) int { return b.Updated.Compare(a.Updated) })
	return cmp.Or(err, failed)
}
