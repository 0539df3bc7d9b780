package describe

import (
	"cmp"
	"context"
	"slices"
	"strconv"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/withholding"
	"github.com/cityproof/cityproof/internal/register/words"
)

// Caveat is what a reader must know before reading a record.
type Caveat struct {
	Text words.Phrase
	More words.Link
}

// ownOrCopied says one message of a member's own record, and another of a copy. On the page of a
// copy, readers would take "the city" for the body that it is about, which has signed nothing.
func ownOrCopied(rd *Reader, r *index.Record, own, copied string, args ...any) words.Phrase {
	if r.Provenance != declaration.ImportedByOthers {
		return rd.Say(own, args...)
	}
	return rd.Say(copied, append(args, "observer", rd.CityName(r.City))...)
}

// CopiedFrom says that a copy is not the word of the body that it is about. Only a copy that names
// a register is known to come from one: a city's own file can have rows of other owners too.
func CopiedFrom(rd *Reader, r *index.Record) words.Phrase {
	id := "gaps.copied.elsewhere"
	if r.Body.GetSource().GetRegister() != "" {
		id = "pages.copied"
	}
	return rd.Say(id, "name", Owner(rd, r), "observer", rd.CityName(r.City))
}

// superseded warns that r is not the newest revision. It still holds if the later ones are only announced.
func superseded(ctx context.Context, rd *Reader, r, newest *index.Record) ([]Caveat, error) {
	now, err := rd.View.InForce(ctx, newest)
	text := rd.Say("pages.record.earlier", "version", r.Revision, "date", rd.Date(r.KnownOn))
	if r.Provenance == declaration.ImportedByOthers { // Only the copy is known to have changed.
		text = rd.Say("gaps.copied.earlier", "version", r.Revision, "observer", rd.CityName(r.City), "date", rd.Date(r.KnownOn))
	} else if now != nil && now.ID == r.ID {
		text = rd.Say("pages.record.until", "version", r.Revision, "date", rd.Date(newest.EffectiveOn))
	}
	return []Caveat{{text, words.Link{Text: rd.Say("pages.record.newest"), Href: rd.Link("/records/" + r.Key())}}}, err
}

// caveatsOf says if r is withdrawn, has no text, or is not the city's own.
func caveatsOf(rd *Reader, r *index.Record) (out []Caveat) {
	if left := Departure(rd, r.City); left != nil {
		out = append(out, Caveat{Text: left})
	}
	if r.Operation == declaration.Withdraw && IsObserved(r) {
		out = append(out, Caveat{Text: rd.Say("observed.caution.source.gone")})
	} else if r.Operation == declaration.Withdraw {
		text := ownOrCopied(rd, r, "pages.record.withdrawn", "gaps.copied.withdrawn", "date", rd.Date(r.KnownOn))
		out = append(out, Caveat{text, words.Link{Text: rd.Say("pages.versions"), Href: rd.Link("/records/" + r.Key() + "/revisions")}})
	}
	if r.Body == nil {
		c := Caveat{Text: words.Join(" ", rd.Sentence(WhyNoText(rd.Language, r)), ownOrCopied(rd, r, "pages.record.gap", "gaps.copied.gap"))}
		if !r.ErasedBy.IsZero() {
			c.More = NoticeLink(rd, r)
		}
		out = append(out, c)
	}
	if r.Provenance == declaration.ImportedByOthers {
		c := Caveat{Text: CopiedFrom(rd, r)}
		if source := sourceAddress(r); source != "" {
			c.More = words.Link{Text: rd.Say("pages.copied.source"), Href: source}
		}
		out = append(out, c)
	}
	return out
}

// importedBy says that a city has taken a record from a table or another register, or returns nil.
func importedBy(rd *Reader, r *index.Record) words.Phrase {
	if r.Provenance != declaration.ImportedByCity {
		return nil
	}
	text := rd.Say("pages.record.imported", "city", rd.CityName(r.City))
	if r.EffectiveOn == "" || r.EffectiveOn >= r.KnownOn {
		return text
	}
	return words.Join(" ", text, rd.Say("pages.record.imported.dated", "date", rd.Date(r.EffectiveOn), "published", rd.Date(r.KnownOn)))
}

// sourceAddress returns the address of the entry that a record was copied from, or "".
func sourceAddress(r *index.Record) string { return WebAddress(cmp.Or(r.Body.GetImportedFrom()...)) }

// addWarnings says if the record does not hold yet, and if the city has reported an incident or a suspension.
func addWarnings(ctx context.Context, rd *Reader, p *Description) error {
	if later := notYetInForce(rd, p.Summary); later != nil {
		now, err := rd.View.InForce(ctx, p.LastToApply)
		if err != nil {
			return err
		}
		c := Caveat{Text: later}
		if now != nil {
			c.More = words.Link{Text: rd.Say("pages.later.until"), Href: rd.Link("/records/"+now.Key(), "revision", strconv.Itoa(int(now.Revision)))}
		}
		p.Caveats = append(p.Caveats, c)
	}
	if err := addIncidents(ctx, rd, p); err != nil {
		return err
	}
	return addSuspension(ctx, rd, p)
}

// addIncidents names the newest incident that stands, and a newer one that the city has withdrawn.
func addIncidents(ctx context.Context, rd *Reader, p *Description) error {
	incidents, err := rd.View.Incidents(ctx, p.Record)
	if err != nil {
		return err
	}
	for _, incident := range incidents {
		original, err := rd.View.Revision(ctx, incident.Key(), 1)
		if err != nil {
			return err
		}
		newest, err := rd.View.Record(ctx, incident.Key())
		if err != nil {
			return err
		}
		text := ownOrCopied(rd, p.Record, "pages.record.incident", "gaps.copied.incident", "date", rd.Date(original.KnownOn))
		link := RecordLink(rd, incident)
		if newest.Operation != declaration.Withdraw {
			p.Caveats = append(p.Caveats, Caveat{text, link})
			break
		}
		text = words.Join(" ", text, rd.Say("reports.own.withdrawn", "date", rd.Date(newest.KnownOn)))
		link.Text = rd.Say("desk.action.read")
		p.Caveats = append(p.Caveats, Caveat{text, link})
	}
	return nil
}

// addSuspension says that a notice has suspended a system whose record does not say so.
func addSuspension(ctx context.Context, rd *Reader, p *Description) error {
	status := cmp.Or(p.Body.GetDeployment().GetStatus(), p.Body.GetService().GetStatus())
	hasStatus := p.Body.GetDeployment() != nil || p.Body.GetService() != nil
	if !hasStatus || p.Copied || p.Operation == declaration.Withdraw || status == declarationv1.Status_STATUS_RETIRED {
		return nil
	}
	notice, err := rd.View.OpenSuspension(ctx, p.Record)
	if notice == nil {
		return err
	}
	text := rd.Say("reports.own.suspended", "date", rd.Date(notice.KnownOn))
	if status != declarationv1.Status_STATUS_UNSPECIFIED {
		text = words.Join(" ", text, rd.Say("reports.own.status", "date", rd.Date(p.KnownOn), "status", rd.Enum(status)))
	}
	p.Caveats = append(p.Caveats, Caveat{text, words.Link{Text: rd.Say("reports.read"), Href: rd.Link("/records/" + notice.Key())}})
	return nil
}

// addLaterWeakenings warns on the page of an assessment or a promise of what its systems have weakened since.
func addLaterWeakenings(ctx context.Context, rd *Reader, p *Description, linked []*index.Record) error {
	promised := p.Index
	if p.Body.GetCommitment() != nil && p.Revision > 1 { // Otherwise any amendment of the promise would clear the warning.
		original, err := rd.View.Revision(ctx, p.Key(), 1)
		if err != nil {
			return err
		}
		promised = original.Index
	}
	for _, r := range first(linked, MaxRelated) {
		warning := "pages.assessed.since"
		if slices.Contains(p.Body.GetCommitment().GetScope(), r.Subject.String()) {
			warning = "pages.promised.since"
		} else if p.Body.GetAssessment() == nil || r.Body.GetDeployment() == nil {
			continue
		}
		found, _, err := weakenings(ctx, rd, r.Key())
		if err != nil {
			return err
		}
		// An assessment of the same day may cover the change. For a promise, the order of the log decides.
		if found != nil && found[0].Effect == Weakens && (found[0].weakensAfter(p.Record) || p.Body.GetCommitment() != nil && found[0].Stored.Record.Index > promised) {
			p.Caveats = append(p.Caveats, Caveat{rd.Say(warning), found[0].Link})
			p.isOutdated = true
		}
	}
	return nil
}

// gapsOf explains what is or was withheld in r, and which of its earlier revisions are erased.
func gapsOf(ctx context.Context, rd *Reader, r *index.Record) (out []Caveat, err error) {
	var all []*index.Record
	if r.Revision > 1 {
		if all, err = rd.View.Revisions(ctx, r.Key()); err != nil {
			return nil, err
		}
	}
	var history []withholding.Revision
	var erased []Caveat
	for _, old := range append(slices.DeleteFunc(all, func(old *index.Record) bool { return old.Revision >= r.Revision }), r) {
		history = append(history, withholding.Revision{Number: old.Revision, Body: old.Body})
		if old != r && !old.ErasedBy.IsZero() {
			erased = append(erased, Caveat{rd.Say("gaps.erased.version", "version", old.Revision), NoticeLink(rd, old)})
		}
	}
	for _, o := range withholding.Outcomes(r.Subject, history) {
		out = append(out, Caveat{Text: words.Shorten(o.Sentence(rd.Language), words.SentenceChars)})
	}
	if out = append(out, erased...); len(out) > MaxRelated {
		out = append(out[:MaxRelated], Caveat{rd.Say("pages.more", "n", len(out)-MaxRelated),
			words.Link{Text: rd.Say("pages.versions"), Href: rd.Link("/records/" + r.Key() + "/revisions")}})
	}
	return out, nil
}

// addGaps adds the gaps of a record to its page, and points to its data uses that withhold something.
func addGaps(ctx context.Context, rd *Reader, p *Description) error {
	gone, err := rd.View.ErasedAbout(ctx, p.Record)
	if err != nil {
		return err
	}
	if gone != nil {
		text := ownOrCopied(rd, p.Record, "gaps.erased.about", "gaps.copied.erased", "date", rd.Date(gone.KnownOn))
		p.Caveats = append(p.Caveats, Caveat{text, NoticeLink(rd, gone)})
	}
	own, err := gapsOf(ctx, rd, p.Record)
	p.Caveats = append(p.Caveats, own...)
	for _, use := range first(p.Uses, MaxRelated) {
		if use.ID != p.ID && len(use.Body.GetWithheld()) > 0 {
			p.Caveats = append(p.Caveats, Caveat{rd.Say("gaps.withheld.use"), RecordLink(rd, use)})
		}
	}
	return err
}

// WhyErased says when and on which ground a notice erased a text.
func WhyErased(l *words.Language, notice *index.Record) words.Phrase {
	n := notice.Body.GetNotice()
	return l.Say("gaps.erased.why", "date", l.Date(notice.KnownOn), "ground", l.Enum(n.GetErasure().GetGround()),
		"authority", words.Shorten(words.Own(n.GetErasure().GetAuthority(), ""),
			words.NameChars), "text", l.Quote(words.Shorten(l.Own(n.GetText()), words.SentenceChars)))
}

// NoticeLink leads to the notice that erased r. An erasure holds on every day, so the link drops the reader's day.
func NoticeLink(rd *Reader, r *index.Record) words.Link {
	page := "/" + rd.Tag() + "/records/" + r.City + "/" + r.ErasedBy.String()
	if r.ErasedLater {
		return words.Link{Text: rd.Say("pages.record.erasure"), Href: WebAddress(rd.Members[r.City].URL + page)}
	}
	return words.Link{Text: rd.Say("pages.record.erasure"), Href: rd.File(page)}
}
