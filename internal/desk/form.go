package desk

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"html"
	"html/template"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/desk/frame"
	"github.com/cityproof/cityproof/internal/drafting/interview"
	"github.com/cityproof/cityproof/internal/register/words"
)

// Prefixes of a form's names, before that of a question.
const (
	searchField = "find:"
	uploadField = "file:"
)

// field is a question as a form shows it.
type field struct {
	*interview.Question
	ID      string // of its element
	Shown   string // see interview.Shown
	Value   string
	Units   []choice
	Choices []choice
	Others  []*field // see Question.Beside
	Map     *streetMap
	Search  string
	Mistake words.Phrase
	InWords words.Phrase // its date
	From    words.Phrase // where its answer comes from
	Inner   bool         // it belongs to another question
	Bare    bool         // all questions of its page are optional, so it does not say that it is
	Focus   bool         // its search was just used
}

// choice is an option as a form shows it.
type choice struct {
	ID, Value   string
	Label, Hint words.Phrase
	Chosen      bool
	Then        []*field
}

// optionsOf writes choices as the options of a menu. It leaves out their end tags, as HTML allows,
// because a table's page has a long menu for each column.
func optionsOf(choices []choice) template.HTML {
	var b strings.Builder
	for _, c := range choices {
		b.WriteString(`<option value="` + html.EscapeString(c.Value) + `"`)
		if c.Chosen {
			b.WriteString(" selected")
		}
		b.WriteString(">" + html.EscapeString(c.Label.String()))
	}
	return template.HTML(b.String()) //nolint:gosec // Every text is escaped.
}

// form turns questions into fields.
type form struct {
	*file
	page     string
	sent     interview.Form // nil unless the page is shown again with what was typed
	unsaved  bool           // the batch holds answers that its file lacks
	mistakes interview.Mistakes
	// Mistakes lists the fields that have one, in the order of the page.
	Mistakes []*field
}

func elementID(name string) string {
	sum := sha256.Sum256([]byte(name))
	return "q" + hex.EncodeToString(sum[:5])
}

func (f *form) fields(questions []*interview.Question, inner bool) (out []*field) {
	for _, q := range questions {
		out = append(out, f.field(q, inner))
	}
	return out
}

func (f *form) field(q *interview.Question, inner bool) *field {
	out := &field{Question: q, ID: elementID(q.Name), Shown: f.Batch.Digest(q), Mistake: f.mistakes[q.Name], Inner: inner}
	out.Bare, out.Focus = strings.HasPrefix(f.page, "details"), f.R.PostFormValue("find") == out.ID
	values := f.Batch.Answer(q)
	if len(values) == 0 {
		values = q.Suggested
	} else if q.Widget != interview.Group && f.page == interview.Facts {
		out.From = f.Batch.Source(q)
	}
	if f.unsaved || f.sent.Hides(q) {
		out.Shown = strings.Join(f.sent[interview.Shown+q.Name], "")
	}
	if out.Mistake != nil {
		f.Mistakes = append(f.Mistakes, out)
	}
	asSent := f.sent != nil && q.Widget != interview.File && !strings.Contains(q.Name, "[new]")
	if asSent || f.unsaved {
		values = f.sent[q.Name]
	} else if q.Widget == interview.Duration {
		amount, unit := interview.SplitDuration(strings.Join(values, ""))
		values = []string{amount, unit}
	}
	if out.Value = strings.Join(values, "\n"); q.Widget == interview.Duration {
		out.Value, out.Units = f.duration(values)
	}
	if q.Widget == interview.Places {
		out.Map = f.streetMap()
	}
	if q.Widget == interview.Date && out.Mistake == nil {
		out.InWords = f.Batch.DateInWords(q, cmp.Or(f.R.FormValue(frame.DateField+q.Name), out.Value))
	}
	out.Search = f.R.FormValue(searchField + q.Name)
	f.Batch.Search(q, out.Search)
	for _, o := range q.Options {
		c := choice{elementID(q.Name + "=" + o.Value), o.Value, o.Label, o.Hint, slices.Contains(values, o.Value), f.fields(o.Then, true)}
		out.Choices = append(out.Choices, c)
	}
	for _, other := range f.fields(q.Beside, true) {
		if c := out.leadingTo(other); c != nil {
			c.Then = append(c.Then, other)
		} else {
			out.Others = append(out.Others, other)
		}
	}
	return out
}

// leadingTo returns the choice in a group that makes another of its fields apply, or nil. A field
// that has an answer or a mistake stays in sight whatever is chosen.
func (f *field) leadingTo(other *field) *choice {
	if other.After == "" || other.Value != "" || other.Mistake != nil || f.Others == nil || f.Others[0].Widget != interview.Options {
		return nil
	}
	choices := f.Others[0].Choices
	if i := slices.IndexFunc(choices, func(c choice) bool { return c.Value == other.After }); i >= 0 {
		return &choices[i]
	}
	return nil
}

// IsTick reports whether the field is one box under another question, whose own words say it all.
func (f *field) IsTick() bool { return f.Name == "start.unknown" }

// HasHelp reports whether the field has explanations that show when they are asked for.
func (f *field) HasHelp() bool {
	isExplained := func(c choice) bool { return c.Hint != nil }
	return f.Hint != nil && f.Explains || f.IsGroup() && slices.ContainsFunc(f.Choices, isExplained)
}

// HintClass tells the stylesheet when to show the hint of the option with a value.
func (f *field) HintClass(value string) string {
	switch o := f.Options[slices.IndexFunc(f.Options, func(o *interview.Option) bool { return o.Value == value })]; {
	case o.Warns:
		return ""
	case o.Defines:
		return "explains defines"
	}
	return "explains"
}

// IsSearching reports whether the field's search is open: it was used, or there is nothing to choose without it.
func (f *field) IsSearching() bool { return f.Search != "" || f.Focus || f.Choices == nil }

// duration splits an amount and a unit into the text of a field and the choices of a menu.
func (v *visit) duration(values []string) (amount string, units []choice) {
	values = append(slices.Clone(values), "", "")
	for _, unit := range interview.Units() {
		units = append(units, choice{Value: unit, Label: v.Say("desk.unit." + unit), Chosen: unit == values[1] || values[1] == "" && unit == "days"})
	}
	return values[0], units
}

// IsGroup reports whether the field's element is a fieldset.
func (f *field) IsGroup() bool {
	return slices.Contains([]interview.Widget{interview.Options, interview.File, interview.Group}, f.Widget)
}

// Describers returns the ids of the field's hint, date in words and mistake.
func (f *field) Describers() string {
	var ids []string
	if f.Hint != nil {
		ids = append(ids, f.ID+"-hint")
	}
	if f.Widget == interview.Date {
		ids = append(ids, f.ID+"-words")
	}
	if f.Mistake != nil {
		ids = append(ids, f.ID+"-mistake")
	}
	return strings.Join(ids, " ")
}

// Rows returns how many lines a text area shows.
func (f *field) Rows() int { return min(3+strings.Count(f.Value, "\n")+len(f.Value)/80, 16) }

// IsOpen reports whether a folded group must be unfolded, because something in it is wrong or was typed.
func (f *field) IsOpen() bool {
	return f.Mistake != nil || f.Value != "" || f.Search != "" || slices.ContainsFunc(f.Others, (*field).IsOpen)
}
