package desk

import (
	"bytes"
	"crypto/sha256"
	"slices"

	"google.golang.org/protobuf/proto"

	"github.com/cityproof/cityproof/internal/desk/frame"
	"github.com/cityproof/cityproof/internal/drafting/interview"
	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/ground/textfile"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/withholding"
	"github.com/cityproof/cityproof/internal/register/words"
)

// revealPage is the data of templates/reveal.html.
type revealPage struct {
	*order
	Values   []withheldValue
	Revealed []withheldValue // by the newest revisions
	Lacks    bool            // the folder lacks the file of some value
}

// withheldValue is a value that is, was or may be withheld.
type withheldValue struct {
	ID          string
	Name, Value words.Phrase
	Chosen      bool
	Lacks       string // the name of the file with the value, if the folder does not have it
}

// reveal lists what a record and its data uses withhold, and publishes some of it.
func (v *visit) reveal() error {
	o, err := v.newOrder("reveal")
	if err != nil {
		return err
	}
	if o.isUnfinished() {
		return o.finish()
	}
	records := withDataUses(v.city(whileWriting), o.Subject)
	if records == nil {
		return interview.ErrUnknownRecord
	}
	p := &revealPage{order: o}
	if u := v.uploads["secret"]; u.name != "" {
		if err := p.takeSecret(records, u); err != nil {
			return err
		}
		o.R.PostForm.Set("back", "1") // She has yet to see the value.
	}
	var drafts []*draft.Draft
	for _, r := range records {
		if d := p.addValues(r); d.Set != nil {
			drafts = append(drafts, d)
		}
	}
	if drafts == nil && o.R.PostForm.Has("seal") { // The button was pressed twice.
		return o.GoTo(o.Address())
	}
	var open []words.Phrase
	if drafts == nil {
		open = append(open, v.Say("order.reveal.which"))
	}
	if o.Typed("reason") == "" {
		open = append(open, v.Say("order.reveal.reason"))
	}
	return o.carryOut(p, open, drafts)
}

// withDataUses returns a standing record and its standing data uses.
func withDataUses(city *interview.City, subject string) (out []*interview.Record) {
	if r := city.Find(subject); r != nil && r.Stands() {
		out = append(out, r)
		for _, use := range declaration.DataUses(r.Body) {
			out = append(out, withDataUses(city, use)...)
		}
	}
	return out
}

// addValues lists what a record withholds, and returns the amendment that reveals what is ticked.
func (p *revealPage) addValues(r *interview.Record) *draft.Draft {
	d, reason := p.draft(r.Body.GetLanguage(), "reason")
	d.Operation, d.Target, d.Base, d.Body.Reason = declaration.Amend, r.Statement.Subject.String(), r.Leaf, reason
	for _, w := range r.Body.GetWithheld() {
		path, opened := w.GetFieldPath(), proto.CloneOf(r.Body)
		err := withholding.Reveal(opened, path, p.desk.folder().ReadFile)
		value := p.withheldValue(opened, path)
		value.ID = d.Target + " " + path
		if err != nil {
			value.Lacks, p.Lacks = withholding.FileName(w.GetSaltedSha256()), true
		} else if value.Chosen = p.Chosen("value", value.ID); value.Chosen {
			d.Set = append(d.Set, draft.Change{Action: draft.Reveal, Path: path})
		}
		p.Values = append(p.Values, value)
	}
	for _, revealed := range r.Body.GetRevealed() {
		p.Revealed = append(p.Revealed, p.withheldValue(r.Body, revealed.GetFieldPath()))
	}
	return d
}

// takeSecret saves an uploaded file if it holds a value that one of the records withholds.
func (p *revealPage) takeSecret(records []*interview.Record, u upload) error {
	secret := textfile.Lines(u.content)
	sum := sha256.Sum256(secret)
	for _, r := range records {
		for _, w := range r.Body.GetWithheld() {
			if bytes.Equal(w.GetSaltedSha256(), sum[:]) {
				return durable.WriteFile(p.desk.folder().Path(withholding.FileName(sum[:])), secret, 0o600)
			}
		}
	}
	p.Trouble = &frame.Trouble{Text: p.Say("order.reveal.other", "file", words.Own(u.name, ""))}
	return nil
}

// Withholds reports whether the published record, or one of its data uses, withholds a value.
func (f *file) Withholds() bool {
	return slices.ContainsFunc(withDataUses(f.Batch.City(), f.Batch.Drafts[0].Target), func(r *interview.Record) bool {
		return len(r.Body.GetWithheld()) > 0
	})
}
