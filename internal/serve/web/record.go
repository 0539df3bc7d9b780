package web

import (
	"context"
	"errors"
	"html/template"
	"slices"
	"strings"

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

	LastWord   template.HTML // empty for a revision that was replaced
	Lineage    *lineage
	Complaints complaintBox
	HasSign    bool
	Withdrawn  bool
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
	p := &recordPage{Receipt: describe.ReceiptLink(v.Reader, r, "pages.receipt"), Short: v.Absolute(v.File("/r/" + r.Key())),
		Withdrawn: r.Operation == declaration.Withdraw, Today: v.File("/" + v.Tag() + "/records/" + r.Key() + "/revisions")}
	otherSide, err := duties.OtherSide(ctx, v.Review, r, newest)
	if err != nil {
		return nil, err
	}
	if p.Description, err = describe.Revision(ctx, v.Reader, r, newest, v.query.Has("revision"), otherSide); err != nil {
		return nil, err
	}
	if describe.IsObserved(r) {
		return observedRecord(ctx, v.Reader, p, newest)
	}
	if p.Lineage, err = v.lineageOf(ctx, p, newest); err != nil {
		return nil, err
	}
	if p.Complaints, err = v.complaintBox(ctx, r); err != nil {
		return nil, err
	}
	if p.Complaints.Systems, err = systemComplaints(ctx, v.Reader, r, p.Linked); err != nil {
		return nil, err
	}
	if err := v.addToday(ctx, p, r, newest); err != nil {
		return nil, err
	}
	if r.Body.GetFinding() != nil && v.Report != nil { // Its own text has ids, where readers want names.
		if p.Link, err = duties.FindingLink(ctx, v.Review, r); err != nil {
			return nil, err
		}
	}
	return &page{Template: "record", Title: p.Link.Text, Lede: p.Lede(v.Language), Crumbs: recordCrumbs(v.Reader, r), Data: p}, nil
}

// addToday adds the records that the page rests on, and what only the newest revision shows: the
// sign, overdue duties, and the answers to residents' questions.
func (v *visit) addToday(ctx context.Context, p *recordPage, r, newest *index.Record) error {
	gone, err := describe.OtherUses(ctx, v.View, r, p.Uses)
	if err != nil {
		return err
	}
	if r == newest {
		if err := duties.WarnOfOverdue(ctx, v.Review, p.Description); err != nil {
			return err
		}
	}
	p.HasSign = r == newest && describe.WhyNoSign(v.Reader, p.Summary, gone) == nil
	p.Sources = slices.Concat(p.Sources, p.Uses, gone)
	if r == newest {
		p.LastWord = v.lastWordLine(ctx, p)
	}
	if r == newest && p.AsksQuestions() {
		p.Sources = append(p.Sources, p.Assessments...)
		if p.LacksUse(gone) {
			p.Caveats = append(p.Caveats, describe.Caveat{Text: v.Say("pages.record.use_gone")})
		}
		if p.LateConditions, err = duties.LateConditions(ctx, v.Review, p.City, p.Assessments); err != nil {
			return err
		}
		describe.AddAnswers(v.Reader, p.Description)
	}
	return nil
}

func recordCrumbs(rd *describe.Reader, r *index.Record) []words.Link {
	return []words.Link{{Text: rd.Say("pages.menu.records"), Href: rd.Link("/records")}, rd.Member(r.City).Link}
}

func (v *visit) revisions(ctx context.Context) (*page, error) {
	r, err := v.namedRecord(ctx)
	if err != nil {
		return nil, err
	}
	p := &page{Template: "revisions", Title: describe.RecordName(v.Language, r),
		Crumbs: append(recordCrumbs(v.Reader, r), describe.RecordLink(v.Reader, r)), List: &listing.List{}}
	if v.format != "" {
		_, p.List, err = v.changeList(ctx, index.ChangeQuery{Subject: r.Key()})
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
