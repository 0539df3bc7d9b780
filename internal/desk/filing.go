package desk

import (
	"bytes"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/desk/frame"
	"github.com/cityproof/cityproof/internal/drafting/filing"
	"github.com/cityproof/cityproof/internal/drafting/interview"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/register/words"
)

// filingKind is a kind of filing in the desk's language.
type filingKind struct {
	Title, Source, Href string
}

// filings lists the kinds of filing, those for the city's country first.
func (v *visit) filings() error {
	country := filingSource(v.city(whileWriting), v.desk.folder()).Country()
	kinds, err := filing.All(country)
	if err != nil {
		return err
	}
	var p struct{ Here, Elsewhere []filingKind }
	for _, k := range kinds {
		shown := filingKind{k.Title.In(v.Tag()), k.Source.In(v.Tag()), v.Link("/filings/" + k.Name)}
		if country == "" || slices.Contains(k.Countries, country) {
			p.Here = append(p.Here, shown)
		} else {
			p.Elsewhere = append(p.Elsewhere, shown)
		}
	}
	return v.show(http.StatusOK, "filings", v.Say("filing.title"), p)
}

func filingSource(city *interview.City, folder office.Folder) office.FilingSource {
	return office.FilingSource{Records: city.Records, Attachment: city.Attachment, Workspace: city.Workspace, Folder: folder, Now: city.Now}
}

// filingPage is the data of templates/filing.html.
type filingPage struct {
	*visit
	Filing     *filing.Filing
	WithDrafts bool
	Unread     []string // the files of drafts that can't be read
	Outputs    []link
	Action     string
	Names      []filingName
	Shared     []*field // what several records leave open
	Sections   []*gapSection
	More       bool     // further records have gaps
	Years      []choice // of a kind that is for one year
	Reports    []link   // to write a yearly report, if the kind finds none
	Unsigned   string   // the address of the answers that wait for a signature, or ""
	Mistakes   []*field // in the order of the page

	city   *interview.City
	names  filing.Names
	all    []*gapSection // of all pages
	shared []*sharedQuestion
	files  map[string]*gapFile // by the names of their files; "" has the changes of published records
}

// filingName is a question whose answer stays in the folder.
type filingName struct{ Key, Label, Value string }

// nameField is the prefix of a filingName's key in a form.
const nameField = "name:"

// filing sends a filing, or shows its gaps as questions and takes their answers.
func (v *visit) filing() error {
	k, err := filing.Shipped(v.R.PathValue("kind"))
	if errors.Is(err, filing.ErrUnknownKind) {
		return frame.ErrNotFound
	} else if err != nil {
		return err
	}
	query, age := v.R.URL.Query(), atOnce*time.Second
	if v.Posted() || strings.Contains(v.R.URL.RawQuery, "find") { // A search asks at each key that is typed.
		age = whileWriting
	}
	p := &filingPage{visit: v, city: v.city(age), WithDrafts: query.Get("drafts") != "", files: map[string]*gapFile{}}
	if err := v.Offline(); err != nil { // A filing of older records would pass for today's.
		return fmt.Errorf("%w: %w", interview.ErrUnknownRecord, err)
	}
	if err := p.fill(k); err != nil {
		if none, ok := errors.AsType[*filing.NoYearError](err); ok {
			return v.noReport(none.Year)
		}
		return err
	}
	if output := query.Get("as"); output != "" {
		return p.sendAs(output)
	}
	if err := p.findQuestions(); err != nil {
		return err
	}
	status := http.StatusOK
	if v.Posted() {
		var isDone bool
		if isDone, status = p.takeAnswers(); isDone {
			return v.GoTo(p.next())
		}
	}
	p.describe()
	return v.show(status, "filing", words.Plain(k.Title.In(v.Tag())), p)
}

func (p *filingPage) fill(k *filing.Kind) (err error) {
	choices := office.FilingChoices{WithDrafts: p.WithDrafts}
	if year := p.R.URL.Query().Get("year"); year != "" {
		if choices.Year, err = strconv.Atoi(year); err != nil {
			return frame.ErrNotFound
		}
	}
	filled, err := filingSource(p.city, p.desk.folder()).Fill(k, choices)
	if err != nil {
		return err
	}
	p.Filing, p.names, p.Unread = filled.Filing, filled.Names, filled.Unread
	return nil
}

// address returns that of the filing's page, for this year, and with or without drafts as this one is.
func (p *filingPage) address(query ...string) string {
	if p.WithDrafts {
		query = append(query, "drafts", "1")
	}
	if p.Filing.Year != 0 {
		query = append(query, "year", strconv.Itoa(p.Filing.Year))
	}
	return p.Link("/filings/"+p.Filing.Kind.Name, query...)
}

func (p *filingPage) sendAs(output string) error {
	var b bytes.Buffer
	if !slices.Contains(p.Filing.Kind.Outputs, output) || output == filing.PDF {
		return frame.ErrNotFound
	}
	if err := p.Filing.Write(&b, output); err != nil {
		return err
	}
	if output != filing.HTML {
		return p.Send(p.Filing.Kind.Name+"-"+p.Filing.Today+"."+output, b.Bytes())
	}
	p.W.Header().Set("Content-Security-Policy", filing.PagePolicy())
	p.W.Header().Set("Content-Type", "text/html; charset=utf-8")
	_, _ = p.W.Write(b.Bytes()) // An error means that the browser is gone.
	return nil
}

func (p *filingPage) describe() {
	p.Action = p.address("after", p.R.URL.Query().Get("after"))
	for _, year := range p.Filing.Years {
		p.Years = append(p.Years, choice{Value: strconv.Itoa(year), Label: words.Plain(strconv.Itoa(year)), Chosen: year == p.Filing.Year})
	}
	if p.Filing.Kind.Year != "" && p.Years == nil {
		p.Reports = p.reportLinks(0)
	}
	for _, output := range p.Filing.Kind.Outputs {
		if output != filing.PDF { // The officer's browser prints the page.
			p.Outputs = append(p.Outputs, link{p.Say("filing.get." + output), p.address("as", output)})
		}
	}
	for _, name := range p.Filing.Names {
		value := p.names[name.Key]
		if p.R.PostForm.Has(nameField + name.Key) {
			value = p.R.PostFormValue(nameField + name.Key)
		}
		p.Names = append(p.Names, filingName{nameField + name.Key, name.Item.LabelIn(p.Tag()), value})
	}
	for _, q := range p.shared {
		shown := q.form.field(&q.Question, false)
		if p.Shared = append(p.Shared, shown); shown.Mistake != nil {
			p.Mistakes = append(p.Mistakes, shown)
		}
	}
	for _, s := range p.Sections {
		p.word(s)
		if s.file != nil {
			before := len(s.file.form.Mistakes)
			s.Fields = s.file.form.fields(s.shown, false)
			p.Mistakes = append(p.Mistakes, s.file.form.Mistakes[before:]...)
		}
	}
}

// noReport says that a filing's year has no report, and leads to the reports that can be written.
func (v *visit) noReport(year int) error {
	p := annualPage{Refusal: v.Say("annual.filing.none", "year", strconv.Itoa(year)), Years: v.reportLinks(0)}
	return v.show(http.StatusNotFound, "annual", v.reportName(year), p)
}

// Notes returns what the filing leaves to the officer, and its source.
func (p *filingPage) Notes() []string {
	return []string{p.Filing.Kind.Note.In(p.Tag()), p.Filing.Kind.Disclaimer(p.Language)}
}

// saveNames keeps the answers that are not for a log, in a file that only the officer can read.
func (p *filingPage) saveNames() error {
	before := p.names.Format()
	for _, name := range p.Filing.Names {
		if p.R.PostForm.Has(nameField + name.Key) {
			p.names[name.Key] = strings.Join(strings.Fields(p.R.PostFormValue(nameField+name.Key)), " ")
		}
	}
	switch text := p.names.Format(); {
	case len(text) > filing.MaxFile:
		return fmt.Errorf("%s would be longer than %d KiB: shorten the answers", filing.NamesFile, filing.MaxFile>>10)
	case !bytes.Equal(text, before):
		if err := p.desk.folder().Write(filing.NamesFile, text); err != nil {
			return err
		}
	}
	return nil
}
