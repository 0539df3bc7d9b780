package interview

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/cityproof/cityproof/internal/drafting/review"
	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/words"
)

// starts holds the first lines of each case. NAME stands for its nickname.
var starts = map[string]string{
	"camera":     "deployment: NAME\ntype: camera_system\ntech: [video_camera]",
	"sensor":     "deployment: NAME\ntype: sensor_network",
	"algorithm":  "deployment: NAME\ntype: algorithm_or_ai",
	"platform":   "deployment: NAME\ntype: data_platform",
	"twin":       "deployment: NAME\ntype: digital_twin",
	"app":        "deployment: NAME\ntype: app",
	"service":    "service: NAME",
	"none":       "pledge: negative_statement",
	"promise":    "commitment: NAME\nkind: pledge",
	"policy":     "commitment: NAME\nkind: adopt_policy\nstate: done",
	"intention":  "commitment: NAME\nkind: adopt_policy",
	"standard":   "commitment: NAME\nkind: standard_conformance",
	"assessment": "assessment: NAME",
	"incident":   "notice: incident",
	"response":   "notice: response",
	"dispute":    "notice: dispute",
	"decision":   "notice: decision",
	"sighting":   "notice: sighting",
	"notice":     "notice: correction",
	"data":       "use: NAME",
	"member":     "member: CITY",
}

// Cases lists what an officer can begin, the most common first. The message "desk.case.CASE" names each.
func Cases() []string {
	return strings.Fields("camera sensor algorithm platform service none promise incident assessment app twin policy intention standard notice data member")
}

func (c *City) blank(text string) (*Batch, error) {
	drafts, err := shorthand.Parse("", []byte(text), c.Workspace, nil)
	return &Batch{Drafts: drafts, city: c, l: words.English()}, err
}

// blankUse returns a data use that has only the workspace's defaults, or nil. Don't change it.
func (c *City) blankUse() *Batch {
	if c.use == nil {
		if b, err := c.blank("use: x"); err == nil {
			c.use = b
		}
	}
	return c.use
}

// Start begins a batch. about is the subject of a record that it is about, and ticket the hash of a complaint that it answers.
// Both may be empty.
func Start(city *City, l *words.Language, name, nickname, about, ticket string) (*Batch, error) {
	if starts[name] == "" {
		return nil, fmt.Errorf("there is no case %q", name)
	}
	b, err := city.blank(strings.NewReplacer("NAME", nickname, "CITY", city.Workspace.City).Replace(starts[name]))
	if err != nil {
		return nil, err
	}
	b.l = l
	if _, err := declaration.ParseSubject(about); err == nil {
		b.set("assessment.covers", about)
		b.set("notice.about", about)
		if name == "response" && ticket == "" {
			b.set("notice.in_reply_to", about)
		}
	}
	if hash, problem := b.understand(b.describe("notice.in_reply_to_ticket"), ticket); problem == "" && name == "response" {
		b.set("notice.in_reply_to_ticket", hash)
	}
	if name == "camera" {
		b.useData(true)
	}
	return b, nil
}

// Facts is the id of the page whose answers the desk fills in, and Why that of the reason for a change.
const (
	Facts = "facts"
	Why   = "why"
)

// Pages returns the interview. An answer can add pages or take them away.
func (b *Batch) Pages() []*Page {
	var pages []*Page
	switch kind := b.Drafts[0].Kind(); {
	case b.Withdraws():
	case kind == declaration.Deployment:
		pages = b.systemPages()
	case kind == declaration.Service:
		pages = b.servicePages()
	case kind == declaration.DataUse:
		pages = b.dataUsePages()
	case kind == declaration.Assessment:
		pages = b.assessmentPages()
	case kind == declaration.Commitment:
		pages = []*Page{b.commitmentPage()}
	case kind == declaration.Notice:
		pages = b.noticePages()
	case kind == declaration.Member:
		pages = []*Page{b.memberPage()}
	default:
		pages = []*Page{b.details(0)}
	}
	if b.Changes() && !b.isCompletion() {
		pages = append(pages, b.whyPage())
	}
	return pages
}

// Page returns a page of the interview, or the details or the texts of a record, or nil.
func (b *Batch) Page(id string) *Page {
	if number, ok := strings.CutPrefix(id, detailsPage); ok {
		if i, err := strconv.Atoi(number); err == nil && i >= 0 && i < len(b.Drafts) && !b.Withdraws() {
			return b.details(i)
		}
	}
	if id == Texts {
		return b.textsPage()
	}
	if id == Adopted && b.isPolicy() && !b.Withdraws() { // A promise to adopt one ends there too.
		return b.adoptedPage()
	}
	pages := b.Pages()
	if i := slices.IndexFunc(pages, func(p *Page) bool { return p.ID == id }); i >= 0 {
		return pages[i]
	}
	return nil
}

// effective names the question for the day from which a change holds. That day is in the statement, and no field of the body.
const effective = review.FieldEffective

// lastChanged returns the drafts whose records were amended last, and the day from which that was said to hold.
func (b *Batch) lastChanged() (out []*draft.Draft, day declaration.Date) {
	for _, r := range slices.Backward(b.city.Records) {
		i := slices.IndexFunc(b.Drafts, func(d *draft.Draft) bool { return d.Target == r.Statement.Subject.String() })
		if i >= 0 && r.Statement.Operation == declaration.Amend && (out == nil || r.Statement.EffectiveOn == day) {
			out, day = append(out, b.Drafts[i]), r.Statement.EffectiveOn
		}
	}
	return out, day
}

// ChangedFrom returns the day from which the record's last amendment is said to hold, or "" if it has none.
func (b *Batch) ChangedFrom() string {
	if drafts, day := b.lastChanged(); drafts != nil {
		return day.String()
	}
	return ""
}

// whyPage asks for what all changes of the batch share. If nothing is changed, it corrects the day of the last amendment.
func (b *Batch) whyPage() *Page {
	published := b.Signed()
	corrects := len(published) == 0
	if corrects {
		published, _ = b.lastChanged()
	}
	published = slices.DeleteFunc(published, func(d *draft.Draft) bool { return d.Operation == declaration.Publish })
	reason := b.ask("reason", "body.reason")
	reason.Beside = nil
	reason.get = func() []string {
		var texts []string
		for _, d := range published {
			texts = append(texts, formatMessage(d.Body.GetReason().ProtoReflect(), d.Body.GetLanguage()))
		}
		if len(texts) == 0 || slices.Contains(texts, "") {
			return nil
		}
		return texts[:1]
	}
	reason.set = func(_ *Batch, values []string) {
		for _, d := range published {
			if d.Body.Reason = nil; len(values) > 0 {
				d.Body.Reason = localized(values[0], d.Body.GetLanguage())
			}
		}
	}
	from := b.ask("effective", "deployment.starts_on").optional()
	from.Name = effective
	for _, d := range published {
		// The new revision repeats an announced change, so today's date would claim that it holds already.
		if s := b.city.Find(d.Target).Statement; corrects {
			from.require(b.l.Say("pages.since.stated", "date", b.l.Date(s.EffectiveOn.String())))
		} else if s.Postdated(b.city.Now) {
			from.require(b.l.Say("desk.q.effective.announced", "date", b.l.Date(s.EffectiveOn.String())))
		}
	}
	from.get = func() []string {
		if len(published) == 0 || slices.ContainsFunc(published, func(d *draft.Draft) bool { return d.EffectiveOn == (declaration.Date{}) }) {
			return nil
		}
		return []string{published[0].EffectiveOn.String()}
	}
	from.set = func(_ *Batch, values []string) {
		for _, d := range published {
			d.EffectiveOn, _ = declaration.ParseDate(firstOf(values))
		}
	}
	return b.page(Why, reason, when(!b.Withdraws(), from)) // The pages show a record as withdrawn at once.
}
