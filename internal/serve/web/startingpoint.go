package web

import (
	"bytes"
	"context"
	"strings"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
)

const startPattern = "/records/*/*/*/start"

// lineage is the part of a record's page that says who started from whose work.
type lineage struct {
	Start     string // the address of the page with the draft; empty if there is none
	Originals []describe.Related
	Followers []describe.Related
	More      int // followers that are not listed
}

// lineageOf returns that part, or nil if it is empty. It gives a template's page its caveat.
func lineageOf(ctx context.Context, rd *describe.Reader, p *recordPage, offersDraft bool) (*lineage, error) {
	r, out := p.Record, &lineage{}
	if t := r.Body.GetNotice().GetTemplate(); t != nil {
		p.Caveats = append(p.Caveats, describe.Caveat{
			Text: rd.Say("follow.template", "city", rd.CityName(r.City)),
			More: words.Link{Text: rd.Say("follow.templates"), Href: templatesAddress(rd)},
		})
	}
	if offersDraft && r.CheckOriginal() == nil && !rd.Archived {
		out.Start = rd.Link("/records/" + r.Key() + "/start")
	}
	claims, err := rd.View.Claims(ctx, r)
	if err != nil {
		return nil, err
	}
	for _, c := range claims {
		out.Originals = append(out.Originals, claimed(rd, c))
	}
	followers, total, err := rd.View.Followers(ctx, r, describe.MaxRelated)
	if err != nil {
		return nil, err
	}
	for _, f := range followers {
		out.Followers = append(out.Followers, describe.Related{Link: describe.RecordLink(rd, f), What: rd.CityName(f.City)})
	}
	out.More = total - len(followers)
	if out.Start != "" || out.Originals != nil || out.Followers != nil {
		return out, nil
	}
	return nil, nil
}

func templatesAddress(rd *describe.Reader) string { return rd.Link("/records", "notice", "TEMPLATE") }

func claimed(rd *describe.Reader, c index.Claim) describe.Related {
	r := c.Record
	if r == nil {
		return describe.Related{Link: words.Link{Text: words.Shorten(words.Own(c.Origin+" "+c.Subject, ""), words.NameChars)}, What: rd.Say("follow.unknown")}
	}
	out := describe.Related{Link: describe.RecordLink(rd, r), What: rd.CityName(r.City)}
	if r.Body == nil {
		out.What = words.Join(" · ", out.What, describe.WhyNoText(rd.Language, r))
	} else if r.Operation == declaration.Withdraw {
		out.What = words.Join(" · ", out.What, rd.Say("desk.records.withdrawn"))
	}
	return out
}

// startPage is the data of templates/start.html.
type startPage struct {
	Original  words.Link
	Address   string // to paste at the desk
	File      describe.Download
	Kept      []describe.Field
	Names     words.Phrase // those of the original that its texts have
	Templates string

	content []byte
}

// startingPoint shows what a draft keeps of a record, and offers it as a file.
func (v *visit) startingPoint(ctx context.Context) (*page, error) {
	key := strings.Join(v.args, "/")
	r, err := v.namedRecord(ctx)
	if err != nil {
		return nil, err
	}
	if r.CheckOriginal() != nil {
		return nil, v.notFound("follow.unfit")
	}
	original, err := v.View.Original(ctx, r)
	if err != nil {
		return nil, err
	}
	drafts, err := original.Drafts("")
	if err != nil {
		return nil, err
	}
	p := &startPage{
		Original: describe.RecordLink(v.Reader, r),
		Address:  v.Absolute(v.File("/r/" + key)),
		File: describe.Download{Link: words.Link{Text: v.Say("follow.download"), Href: v.Link(v.path + ".yaml")},
			Name: "from-" + strings.ReplaceAll(key, "/", "-") + ".yaml"},
		Templates: templatesAddress(v.Reader),
		content:   original.Format(drafts),
	}
	record, _ := declaration.Record(drafts[0].Body)
	p.Kept = describe.Fields(v.Reader, r, record, "based_on", "data_uses")
	if names := original.NamedIn(drafts[0]); names != nil {
		p.Names = words.Own(strings.Join(names, ", "), "")
	}
	return &page{
		Template: "start",
		Title:    v.Say("follow.use"),
		Lede:     v.Say("follow.lede"),
		Crumbs:   append(recordCrumbs(v.Reader, r), p.Original),
		Data:     p,
	}, nil
}

func (*visit) writeDraft(p *page, b *bytes.Buffer) error {
	if start, ok := p.Data.(*startPage); ok {
		b.Write(start.content)
	}
	return nil
}
