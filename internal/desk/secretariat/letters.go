package secretariat

import (
	"context"
	"errors"
	"net/http"
	"net/mail"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"github.com/cityproof/cityproof/internal/answers/finding"
	"github.com/cityproof/cityproof/internal/desk/frame"
	"github.com/cityproof/cityproof/internal/office/invitees"
	"github.com/cityproof/cityproof/internal/register/words"
)

// readForLetters is Register.Read, with the addresses and languages of the desk's invitations.
func (v *Visit) readForLetters(city string, f func(context.Context, *finding.Register) error) error {
	invited, err := invitees.Recall(v.Drafts.Folder.Path("."))
	if err != nil {
		return err
	}
	return v.Register.Read(city, func(ctx context.Context, r *finding.Register) error {
		r.Invited = invited
		return f(ctx, r)
	})
}

// MailTo returns an address that opens a letter in a mail program. A city may have chosen a mailbox,
// so each must be one and no more.
func (*Visit) MailTo(l *finding.Letter) string {
	escape := func(s string) string { return strings.ReplaceAll(url.QueryEscape(s), "+", "%20") }
	var to []string
	for _, mailbox := range l.Mail {
		if a, err := mail.ParseAddress(mailbox); err == nil {
			to = append(to, strings.ReplaceAll(escape(a.Address), "%40", "@"))
		}
	}
	return "mailto:" + strings.Join(to, ",") + "?subject=" + escape(l.Subject) + "&body=" + escape(strings.ReplaceAll(l.Body(), "\n", "\r\n"))
}

// mailing is the letters to many cities about one matter.
type mailing struct {
	letters []*finding.Letter
	query   []string // of its address
	back    string   // the address of the page that lists those cities
	// topic is that of a city's letter, and page the address that shows it.
	topic, page func(city string) string
}

// lateMailing tells the late members, or those that fail the chosen rule.
func (v *Visit) lateMailing() (m mailing, _ error) {
	rule := v.chosenRule()
	m.query, m.back = []string{"rule", rule}, v.RuleLink("/late")
	m.topic = func(city string) string { return finding.Topic(city, rule) }
	m.page = func(city string) string { return v.RuleLink("/late/" + city) }
	err := v.readForLetters("", func(ctx context.Context, r *finding.Register) (err error) {
		m.letters, err = r.Letters(ctx, v.CityID(), rule)
		return err
	})
	return m, err
}

// lettersPage is the data of templates/letters.html.
type lettersPage struct {
	Rows         []letterRow
	Part         frame.Part
	Unaddressed  words.Phrase // names those cities
	Action, File string       // addresses
	Seal         string       // the hash of all letters
	// Elsewhere has the cities that are ticked in other parts. The form carries them along.
	Elsewhere []string
}

type letterRow struct {
	*finding.Letter
	Href   string
	Ticked bool
}

// Carried returns the value of the form's field "elsewhere".
func (p *lettersPage) Carried() string { return strings.Join(p.Elsewhere, " ") }

// Letters shows the letters to all late members, or the reminders of a year, or sends them as one
// table. Its form keeps a copy of those that were sent.
func (v *Visit) Letters() error {
	load := v.lateMailing
	if v.R.URL.Query().Has("year") {
		load = v.roundMailing
	}
	m, err := load()
	typed, status := v.typedCities(), http.StatusOK
	switch {
	case !v.Posted() || errors.Is(err, frame.ErrNotFound):
	case v.R.PostForm.Has("tick") || v.R.PostForm.Has("page"):
		if v.R.PostFormValue("seal") != v.Shown.add(m.letters...) {
			v.Trouble, status = &frame.Trouble{Text: v.Say("desk.letter.changed")}, http.StatusConflict
		}
	case len(typed) == 0:
		v.Trouble, status = &frame.Trouble{Text: v.Say("policy.letters.none")}, http.StatusUnprocessableEntity
	default:
		if isAnswered, err := v.keepSent(m, err, func(city string) bool { return slices.Contains(typed, city) }); isAnswered {
			return err
		}
		v.Trouble, status = &frame.Trouble{Text: v.Say("desk.letter.changed")}, http.StatusConflict
	}
	switch {
	case err != nil:
		return err
	case len(m.letters) == 0:
		return v.GoTo(m.back)
	case v.R.URL.Query().Has("file"):
		table, err := finding.MailMerge(m.letters)
		if err != nil {
			return err
		}
		return v.Send("letters-"+v.today()+".csv", table)
	}
	p := lettersPageOf(v.Visit, m, v.tickedCities(m.letters))
	p.Seal = v.Shown.add(m.letters...)
	return v.show(status, "letters", v.Say("policy.letters"), p)
}

// typedCities returns the cities that the form ticks, in all parts.
func (v *Visit) typedCities() []string {
	return slices.Concat(v.R.PostForm["sent"], strings.Fields(v.Typed("elsewhere")))
}

// tickedCities returns the cities whose letters are ticked, in all parts. At first those are the ones with an address.
func (v *Visit) tickedCities(letters []*finding.Letter) map[string]bool {
	typed, ticked := v.typedCities(), map[string]bool{}
	for _, l := range letters {
		is := slices.Contains(typed, l.City)
		if !v.Posted() {
			is = len(l.Mail) > 0
		} else if v.R.PostForm.Has("tick") {
			is = v.Typed("tick") == "all"
		}
		if is {
			ticked[l.City] = true
		}
	}
	return ticked
}

func lettersPageOf(v *frame.Visit, m mailing, ticked map[string]bool) *lettersPage {
	shown, part := frame.Cut(v, "page", m.letters)
	p := &lettersPage{
		Part:   part,
		Action: v.Link("/letters", slices.Concat(m.query, []string{"page", strconv.Itoa(part.Number())})...),
		File:   v.Link("/letters", slices.Concat(m.query, []string{"file", "1"})...),
	}
	for _, l := range m.letters {
		if slices.Contains(shown, l) {
			p.Rows = append(p.Rows, letterRow{l, m.page(l.City), ticked[l.City]})
		} else if ticked[l.City] {
			p.Elsewhere = append(p.Elsewhere, l.City)
		}
	}
	var names []words.Phrase
	for _, l := range finding.Unaddressed(m.letters) {
		names = append(names, words.Join(" ", words.Own(l.To, ""), words.InBrackets(words.Own(l.City, ""))))
	}
	p.Unaddressed = v.List(names...)
	return p
}
