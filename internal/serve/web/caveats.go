package web

import (
	"cmp"
	"context"
	"slices"
	"strconv"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
)

// caveat is what a reader must know before reading a record.
type caveat struct {
	Text words.Phrase
	More link
}

// ownOrCopied says one message of a member's own record, and another of a copy. On the page of a
// copy, readers would take "the city" for the body that it is about, which has signed nothing.
func (v *visit) ownOrCopied(r *index.Record, own, copied string, args ...any) words.Phrase {
	if r.Provenance != declaration.ImportedByOthers {
		return v.Say(own, args...)
	}
	return v.Say(copied, append(args, "observer", v.cityName(r.City))...)
}

// copiedFrom says that a copy is not the word of the body that it is about. Only a copy that names
// a register is known to come from one: a city's own file can have rows of other owners too.
func (v *visit) copiedFrom(r *index.Record) words.Phrase {
	id := "gaps.copied.elsewhere"
	if r.Body.GetSource().GetRegister() != "" {
		id = "pages.copied"
	}
	return v.Say(id, "name", v.owner(r), "observer", v.cityName(r.City))
}

// superseded warns that r is not the newest revision. It still holds if the later ones are only announced.
func (v *visit) superseded(ctx context.Context, r, newest *index.Record) ([]caveat, error) {
	now, err := v.view.InForce(ctx, newest)
	text := v.Say("pages.record.earlier", "version", r.Revision, "date", v.Date(dayOf(r)))
	if r.Provenance == declaration.ImportedByOthers { // Only the copy is known to have changed.
		text = v.Say("gaps.copied.earlier", "version", r.Revision, "observer", v.cityName(r.City), "date", v.Date(dayOf(r)))
	} else if now != nil && now.ID == r.ID {
		text = v.Say("pages.record.until", "version", r.Revision, "date", v.Date(newest.EffectiveOn))
	}
	return []caveat{{text, link{v.Say("pages.record.newest"), v.Link(v.path)}}}, err
}

// caveats says if r is withdrawn, has no text, or is not the city's own.
func (v *visit) caveats(r *index.Record) (out []caveat) {
	if r.Operation == declaration.Withdraw && isObserved(r) {
		out = append(out, caveat{Text: v.Say("observed.caution.source.gone")})
	} else if r.Operation == declaration.Withdraw {
		text := v.ownOrCopied(r, "pages.record.withdrawn", "gaps.copied.withdrawn", "date", v.Date(dayOf(r)))
		out = append(out, caveat{text, link{v.Say("pages.versions"), v.Link("/records/" + r.Key() + "/revisions")}})
	}
	if r.Body == nil {
		c := caveat{Text: join(" ", v.Sentence(v.absence(r)), v.ownOrCopied(r, "pages.record.gap", "gaps.copied.gap"))}
		if !r.ErasedBy.IsZero() {
			c.More = v.noticeLink(r)
		}
		out = append(out, c)
	}
	switch r.Provenance {
	case declaration.ImportedByOthers:
		c := caveat{Text: v.copiedFrom(r)}
		if source := webAddress(cmp.Or(r.Body.GetImportedFrom()...)); source != "" {
			c.More = link{v.Say("pages.copied.source"), source}
		}
		out = append(out, c)
	case declaration.ImportedByCity:
		out = append(out, caveat{Text: v.Say("pages.record.imported", "city", v.cityName(r.City))})
	default:
	}
	return out
}

// addWarnings says if the record does not hold yet, and if the city has reported an incident about it or its data.
func (v *visit) addWarnings(ctx context.Context, p *recordPage) error {
	if later := v.Later(p.summary); later != nil {
		now, err := v.view.InForce(ctx, p.last)
		if err != nil {
			return err
		}
		c := caveat{Text: later}
		if now != nil {
			c.More = link{v.Say("pages.later.until"), v.Link("/records/"+now.Key(), "revision", strconv.Itoa(int(now.Revision)))}
		}
		p.Caveats = append(p.Caveats, c)
	}
	newest, err := v.view.Incident(ctx, p.Record)
	if newest != nil {
		text := v.ownOrCopied(p.Record, "pages.record.incident", "gaps.copied.incident", "date", v.Date(dayOf(newest)))
		p.Caveats = append(p.Caveats, caveat{text, v.recordLink(newest)})
	}
	return err
}

// addLaterWeakenings warns on the page of an assessment or a promise of what its systems have weakened since.
func (v *visit) addLaterWeakenings(ctx context.Context, p *recordPage, linked []*index.Record) error {
	promised := p.Index
	if p.Body.GetCommitment() != nil && p.Revision > 1 { // Otherwise any amendment of the promise would clear the warning.
		original, err := v.view.Revision(ctx, p.Key(), 1)
		if err != nil {
			return err
		}
		promised = original.Index
	}
	for _, r := range first(linked, maxRelated) {
		warning := "pages.assessed.since"
		if slices.Contains(p.Body.GetCommitment().GetScope(), r.Subject.String()) {
			warning = "pages.promised.since"
		} else if p.Body.GetAssessment() == nil || r.Body.GetDeployment() == nil {
			continue
		}
		found, _, err := v.weakenings(ctx, r.Key())
		if err != nil {
			return err
		}
		// An assessment of the same day may cover the change. For a promise, the order of the log decides.
		if found != nil && found[0].Effect == weakens && (found[0].weakensAfter(p.Record) || p.Body.GetCommitment() != nil && found[0].from.Record.Index > promised) {
			p.Caveats = append(p.Caveats, caveat{v.Say(warning), found[0].link})
		}
	}
	return nil
}
