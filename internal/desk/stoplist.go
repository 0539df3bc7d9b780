package desk

import (
	"errors"
	"net/http"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/desk/frame"
	"github.com/cityproof/cityproof/internal/drafting/interview"
	"github.com/cityproof/cityproof/internal/drafting/review"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/office/erasure"
	"github.com/cityproof/cityproof/internal/register/publication"
	"github.com/cityproof/cityproof/internal/register/stoplist"
	"github.com/cityproof/cityproof/internal/register/withholding"
	"github.com/cityproof/cityproof/internal/register/words"
)

// stopListPage is the data of templates/stoplist.html.
type stopListPage struct {
	Signing *frame.Signing
	// IsCopy says that the key was not opened, so that the node was not asked.
	IsCopy    bool
	Entries   []stopEntry
	More      int
	Forgotten int
	// Unlisted has the erased records whose words the list lacks.
	Unlisted []stopEntry
}

type stopEntry struct {
	stoplist.Entry
	What words.Phrase
	Name words.Phrase // of an erased record that still has one
	// Record is Of in words.
	Record words.Phrase
}

// showStopList lists what the stop list holds, and deletes the entries that are ticked.
func showStopList(v *visit) error {
	const most = 500
	city := v.city(whileWriting)
	p, status := &stopListPage{Signing: v.signing(""), IsCopy: true}, http.StatusOK
	list, err := v.desk.folder().StopList(v.CityID()).Read()
	if p.Signing != nil && (v.Posted() || !p.Signing.Locked) {
		err = v.inOffice(v.R.Context(), func(o *office.Office) error {
			exchanged := o.ExchangeStopList(v.R.Context())
			list, p.IsCopy = exchanged.List, false
			if exchanged.Unsure != nil || !v.Posted() {
				return exchanged.Unsure
			}
			if err := changeStopList(v, o, p, list); err != nil {
				return err
			}
			list = o.ExchangeStopList(v.R.Context()).List
			return nil
		})
		p.Signing.Wrong = errors.Is(err, signingkey.ErrPassphrase)
	}
	if err != nil {
		status = http.StatusConflict
	}
	if err != nil && !errors.Is(err, signingkey.ErrPassphrase) {
		v.Trouble = v.TroubleOf("start.failed", err)
	}
	held := list.Held()
	p.More = max(0, len(held)-most)
	for _, e := range held[:len(held)-p.More] {
		shown := stopEntry{Entry: e, What: erasure.SayKind(v.Language, e.Kind), Record: v.Numbered(e.Of)}
		if r := city.Find(e.Of); e.Kind.IsErased() && r != nil && r.Body != nil {
			shown.Name = city.Name(r.Body, v.Language)
		}
		p.Entries = append(p.Entries, shown)
	}
	for _, record := range unlistedRecords(city, list) {
		shown := stopEntry{Entry: stoplist.Entry{Of: record}, Record: v.Numbered(record)}
		if r := city.Find(record); r != nil && r.Body != nil {
			shown.Name = city.Name(r.Body, v.Language)
		}
		p.Unlisted = append(p.Unlisted, shown)
	}
	return v.show(status, "stoplist", v.Say("stop.title"), p)
}

// changeStopList adds the words that the form gives, waives those that it waives, and deletes the ticked entries.
func changeStopList(v *visit, o *office.Office, p *stopListPage, list *stoplist.List) error {
	var waived []string
	for _, record := range unlistedRecords(v.city(whileWriting), list) {
		if given := strings.TrimSpace(v.R.PostFormValue("words-" + record)); given != "" {
			if err := o.GiveWords(v.R.Context(), record, given); err != nil {
				return err
			}
		} else if slices.Contains(v.R.PostForm["waive"], record) {
			waived = append(waived, record)
		}
	}

	var doomed []stoplist.Entry
	if !v.R.PostForm.Has("look") {
		doomed = list.Named(v.R.PostForm["entry"]...)
	}
	if len(doomed)+len(waived) == 0 {
		return nil
	}
	if err := o.Forget(v.R.Context(), doomed, waived...); err != nil {
		return err
	}
	p.Forgotten = len(doomed)
	return nil
}

// unlistedRecords returns the erased records whose words a list lacks.
func unlistedRecords(city *interview.City, list *stoplist.List) []string {
	var notices []stoplist.Notice
	for _, r := range city.Records {
		if n, ok := stoplist.NoticeOf(r.Body, r.Statement.DeclaredAt); ok {
			notices = append(notices, n)
		}
	}
	return stoplist.RecordsOf(list.Unknown(notices))
}

// offerAllowing gives a form a box for each of the problems that the stop list has raised. It keeps
// those that she has ticked, or she could never allow two at once.
func offerAllowing(v *visit, s *frame.Signing, problems []office.Result) {
	if s == nil {
		return
	}
	ticked := v.R.PostForm["erased"]
	offer := func(text, message string) {
		if !slices.ContainsFunc(s.Stopped, func(box frame.Stopped) bool { return box.Words == text }) {
			s.Stopped = append(s.Stopped, frame.Stopped{Words: text, Label: v.Say(message, "words", words.Own(text, "")), IsAllowed: slices.Contains(ticked, text)})
		}
	}
	for _, p := range problems {
		const most = 20 // The page lists no more problems.
		switch {
		case len(s.Stopped) >= most+len(ticked):
		case p.Rule == office.ErasedRule:
			offer(p.Value, "stop.allow")
		case p.Rule == office.LeftOutRule:
			offer(p.Value, "stop.allow.row")
		}
	}
	for _, text := range ticked {
		offer(text, "stop.allow.row")
	}
}

// stoppedIn returns the problems of an error about erased words, or nil.
func stoppedIn(err error) []office.Result {
	if stopped, ok := errors.AsType[*office.ErasedError](err); ok {
		return stopped.Problems
	}
	return nil
}

// sayStopped says which erased words or which row a problem is about.
func sayStopped(v *visit, p office.Result) words.Phrase {
	if p.Rule != office.ErasedRule && p.Field == office.AttachedField {
		return v.Say("stop.found.file", "words", words.Own(p.Value, ""))
	}
	if p.Rule == office.LeftOutRule {
		return v.Say("stop.found.row", "words", words.Own(p.Value, ""))
	}
	return v.Say("stop.found", "words", words.Own(p.Value, ""), "where", v.sayField(p.Field))
}

// HasErased reports whether the drafts have erased words, which she must take out or allow before she signs.
func (p *checkPage) HasErased() bool { return p.erased != nil }

// findErased warns of the erased words that the folder's copy of the stop list knows, before the key
// is opened. Signing also asks the node, and reads the attached files.
func findErased(p *checkPage, rowOf []int) {
	list, _ := p.desk.folder().StopList(p.CityID()).Read() // Signing reports damage.
	if unlistedRecords(p.Batch.City(), list) != nil {
		p.Doubts = append(p.Doubts, link{p.Say("stop.unlisted.check"), p.visit.Link("/stoplist")})
	}

	scanner := list.Scanner()
	if scanner == nil {
		return
	}
	for i, d := range p.Batch.Drafts {
		var known stoplist.Findings
		if r := p.Batch.City().Find(d.Target); d.Target != "" && r != nil && r.Body != nil {
			known = scanner.InBody(r.Body)
		}
		for _, f := range scanner.InBody(withholding.Preview(d.Body)) {
			if known.Has(f.Entry) {
				continue
			}
			problem := interview.Problem{Record: i, Text: p.Say("stop.found", "words", words.Own(f.Text, ""), "where", review.SayWhere(p.Language, f.Title, f.Path))}
			problem.Field = f.Path
			p.Doubts = append(p.Doubts, p.linkTo(problem, rowOf))
			p.erased = append(p.erased, office.Result{Result: publication.Result{Rule: office.ErasedRule, Value: f.Text}})
		}
	}
}
