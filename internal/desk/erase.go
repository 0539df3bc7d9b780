package desk

import (
	"context"
	"fmt"
	"regexp"
	"slices"
	"strings"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/finding"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/desk/frame"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/words"
)

// erasePage is the data of templates/erase.html.
type erasePage struct {
	*order
	Versions     []version
	Grounds      []choice
	Marks        []words.Phrase // the duties that the ticked versions show to be met
	MarksUnknown bool

	sought *regexp.Regexp // nil if she has typed no words
}

// version is a revision whose text may be erased.
type version struct {
	ID      string // such as "dep/1@2"
	Title   words.Phrase
	Text    string       // every field, in English
	Ordered words.Phrase // says since when its erasure is in the log, or is nil
	Chosen  bool
	Holds   bool // it has the words that the officer looks for
	Quotes  bool // it is a notice that quotes a ticked version
	Stands  bool // it is what the register says today

	// Kept has the texts in which the next version will lack the words, if the record is to stay.
	Kept []string
	// Longer has the words that stay in it, although the sought ones are a part of them.
	Longer string

	record *client.Record
	isLive bool // it is the newest, and no withdrawal
}

// erase lists the versions of a record, and publishes the notices that erase some of them.
func (v *visit) erase() error {
	o, err := v.newOrder("erase")
	if err != nil {
		return err
	}
	if o.isUnfinished() {
		return o.finish()
	}
	p := &erasePage{order: o}
	if typed := o.Typed("words"); typed != "" {
		p.sought = office.Phrase(fmt.Sprintf("%.5000s", typed))
	}
	if err := p.readVersions(); err != nil {
		return err
	}
	for _, ground := range []declarationv1.ErasureGround{
		declarationv1.ErasureGround_ERASURE_GROUND_PERSONAL_DATA,
		declarationv1.ErasureGround_ERASURE_GROUND_LEGAL_DUTY,
		declarationv1.ErasureGround_ERASURE_GROUND_COURT_ORDER,
	} {
		name := ground.String()
		p.Grounds = append(p.Grounds, choice{Value: name, Label: words.Plain(words.Capital(v.Enum(ground))), Chosen: o.Chosen("ground", name)})
	}
	if o.R.PostForm.Has("also") { // The longer list must be shown before it is signed.
		o.R.PostForm.Del("seal")
	}
	drafts := p.notices()
	if drafts == nil && o.R.PostForm.Has("seal") { // The button was pressed twice.
		return o.GoTo(o.Address())
	}
	if drafts != nil && !o.R.PostForm.Has("seal") {
		p.readMarks()
	}
	kept, open := p.omissions()
	return o.carryOut(p, append(open, p.open(drafts)...), append(kept, drafts...))
}

// omissions returns the amendments that keep the ticked records without the words, and what stands in their way.
func (p *erasePage) omissions() (drafts []*draft.Draft, open []words.Phrase) {
	for i, v := range p.Versions {
		isChange := v.record.Body.GetNotice().GetType() == declarationv1.NoticeType_NOTICE_TYPE_CHANGE
		if !p.Chosen("keep", "1") || !v.Chosen || !v.isLive || isChange && !v.Holds {
			continue
		}
		o, err := office.Omit(v.record, fmt.Sprintf("%.5000s", p.Typed("words")), p.Typed("reason"), p.attachment, p.desk.opts.Now())
		if err != nil {
			open = append(open, words.Join(": ", v.Title, p.Say("order.erase.keep.wrong")))
			continue
		}
		drafts = append(drafts, o.Draft)
		p.Versions[i].Kept = o.Texts
		p.Versions[i].Longer = strings.Join(o.Longer, ", ")
	}
	return drafts, open
}

func (p *erasePage) readMarks() {
	ctx, cancel := context.WithTimeout(p.R.Context(), indexPatience)
	defer cancel()
	var chosen []*client.Record
	for _, v := range p.Versions {
		if v.Chosen {
			chosen = append(chosen, v.record)
		}
	}
	var rules []string
	_, book, err := p.desk.opts.Access.Duties(ctx, p.CityID(), func(view *index.View, marks []rulebook.Mark) (err error) {
		rules, err = finding.Evidenced(ctx, view, marks, chosen)
		return err
	})
	if err != nil { // That must not hold up a court's order.
		p.MarksUnknown = true
		return
	}
	for _, id := range rules {
		p.Marks = append(p.Marks, p.ruleText(book, id, false))
	}
}

// WhoServes says for how long the nodes that copy the log keep the texts.
func (p *erasePage) WhoServes() words.Phrase {
	if declaration.IsUrgent(p.erasure()) {
		return p.Say("order.served.soon")
	}
	return p.Say("order.served.until", "date", p.Date(office.KeptUntil(p.desk.opts.Now())))
}

// HasOrdered reports whether the erasure of any version is in the log.
func (p *erasePage) HasOrdered() bool {
	return slices.ContainsFunc(p.Versions, func(v version) bool { return v.Ordered != nil })
}

// readVersions reads every revision of the record, of its data uses, and of the notices about them.
// A notice of change quotes old values, so words that must go may stand there too. Whatever
// else quotes a ticked version is added, and marked.
func (p *erasePage) readVersions() error {
	ctx, cancel := context.WithTimeout(p.R.Context(), frame.NodePatience)
	defer cancel()
	return p.desk.read(ctx, func(node *client.Client) error {
		subjects, quoting := []string{p.Subject}, map[[32]byte]bool{}
		search := &office.Quotes{Node: node}
		for _, r := range p.desk.known.records {
			search.Records = append(search.Records, changes.Entry{Statement: r.Statement, Body: r.Body})
			if has, _ := p.holds(r.Body, nil); has && r.Statement.Subject.String() != p.Subject { // It reads no file, so it can't fail.
				subjects = append(subjects, r.Statement.Subject.String())
			}
		}
		for i := 0; i < len(subjects); i++ {
			history, err := node.History(ctx, subjects[i], "")
			if client.IsMissing(err) {
				return frame.ErrNotFound
			} else if err != nil {
				return err
			}
			for n, r := range history {
				if err := p.addVersion(r, n == len(history)-1); err != nil {
					return err
				}
				more := slices.Concat(declaration.DataUses(r.Body), p.noticesAbout(subjects[i]))
				var quotes []office.Quote
				if p.Versions[len(p.Versions)-1].Chosen {
					if quotes, err = search.Of(ctx, r); err != nil {
						return err
					}
				}
				for _, q := range quotes {
					if q.Notice != nil {
						more, quoting[q.Statement.BodySHA256] = append(more, q.Statement.Subject.String()), true
					}
				}
				for _, related := range more {
					if !slices.Contains(subjects, related) {
						subjects = append(subjects, related)
					}
				}
			}
		}
		for i, v := range p.Versions {
			p.Versions[i].Quotes = quoting[v.record.Statement.BodySHA256] && (v.Holds || !p.Chosen("keep", "1"))
		}
		return nil
	})
}

// noticesAbout returns the city's notices of change about a record.
func (p *erasePage) noticesAbout(subject string) (out []string) {
	for _, r := range p.desk.known.records {
		n := r.Body.GetNotice()
		if n.GetType() == declarationv1.NoticeType_NOTICE_TYPE_CHANGE && slices.Contains(n.GetAbout(), subject) {
			out = append(out, r.Statement.Subject.String())
		}
	}
	return out
}

func (p *erasePage) addVersion(r *client.Record, isNewest bool) error {
	s := r.Statement
	out := version{ID: fmt.Sprintf("%s@%d", s.Subject, s.Revision), record: r}
	out.isLive = isNewest && s.Operation != declaration.Withdraw
	out.Stands = out.isLive && s.Subject.Kind != declaration.Notice
	out.Title = p.Say("order.version",
		"kind", words.Capital(p.Kind(string(s.Subject.Kind))), "version", int(s.Revision), "date", p.Day(s.DeclaredAt))
	if name := p.Own(declaration.Name(r.Body)); name != nil && s.Subject.String() != p.Subject {
		out.Title = words.Join(" · ", out.Title, words.Shorten(name, words.NameChars))
	}
	for _, notice := range p.desk.known.records {
		if slices.Equal(notice.Body.GetNotice().GetErasure().GetLeaf(), r.Hash[:]) {
			out.Ordered = p.Say("order.erase.ordered", "date", p.Day(notice.Statement.DeclaredAt))
		}
	}
	if out.Ordered == nil && r.Body != nil {
		signed, err := declaration.ParseSigned(r.Envelope)
		if err != nil {
			return err
		}
		out.Text = p.desk.opts.Spell(client.Proposed{Signed: signed, Body: r.Body})
		out.Chosen = p.Chosen("version", out.ID) || slices.Contains(strings.Fields(p.Typed("also")), out.ID)
		if out.Holds, err = p.holds(r.Body, p.attachment); err != nil {
			return err
		}
	}
	p.Versions = append(p.Versions, out)
	return nil
}

// holds reports whether a body has the words that the officer looks for. get is as for office.Holds.
func (p *erasePage) holds(body *declarationv1.Body, get declaration.Getter) (bool, error) {
	if p.sought == nil || body == nil || body.GetNotice().GetErasure() != nil {
		return false, nil
	}
	return office.Holds(body, p.sought, get)
}

// Missed returns the versions that are not ticked, but quote one that is, or have the words which
// the officer looks for.
func (p *erasePage) Missed() []version {
	return slices.DeleteFunc(slices.Clone(p.Versions), func(v version) bool { return v.Chosen || !v.Holds && !v.Quotes })
}

// Quoting returns the IDs of the notices among them that quote a ticked version, parted by spaces.
func (p *erasePage) Quoting() (ids string) {
	for _, v := range p.Missed() {
		if v.Quotes {
			ids += v.ID + " "
		}
	}
	return ids
}

// Holding returns how many versions have those words.
func (p *erasePage) Holding() int {
	return len(slices.DeleteFunc(slices.Clone(p.Versions), func(v version) bool { return !v.Holds }))
}

// erasure returns the ground and the authority of the form.
func (p *erasePage) erasure() *declarationv1.Erasure {
	erasure := &declarationv1.Erasure{Authority: said(p.Typed("authority")), Citation: said(p.Typed("citation"))}
	if ground := p.Ground(); ground != nil {
		erasure.Ground = declarationv1.ErasureGround(declarationv1.ErasureGround_value[ground.Value]).Enum()
	}
	if p.IsUrgent() {
		erasure.Emergency = new(true)
	}
	return erasure
}

// notices returns a notice of erasure for each version that is ticked.
func (p *erasePage) notices() (out []*draft.Draft) {
	for _, v := range p.Versions {
		if v.Chosen {
			d, reason := p.draft("", "reason")
			d.Body.Record = office.Erasure(v.record, p.erasure(), reason).Record
			out = append(out, d)
		}
	}
	return out
}

// open returns the questions that the form leaves open.
func (p *erasePage) open(notices []*draft.Draft) (out []words.Phrase) {
	for _, q := range []struct {
		id     string
		isOpen bool
	}{
		{"which", notices == nil},
		{"ground", p.Ground() == nil},
		{"authority", p.Typed("authority") == ""},
		{"reason", p.Typed("reason") == ""},
	} {
		if q.isOpen {
			out = append(out, p.Say("order.erase."+q.id))
		}
	}
	return out
}

// Ground returns the ground that was chosen, or nil.
func (p *erasePage) Ground() *choice {
	if i := slices.IndexFunc(p.Grounds, func(c choice) bool { return c.Chosen }); i >= 0 {
		return &p.Grounds[i]
	}
	return nil
}

// IsUrgent reports whether a court's order is an emergency. No other ground can be one.
func (p *erasePage) IsUrgent() bool {
	return p.Chosen("emergency", "1") && p.Chosen("ground", declarationv1.ErasureGround_ERASURE_GROUND_COURT_ORDER.String())
}
