package draft

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/register/sensitive"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/news"
	"github.com/cityproof/cityproof/internal/register/withholding"
	"github.com/cityproof/cityproof/internal/register/words"
)

// noticed are the kinds of record whose changes are announced.
var noticed = []declaration.Kind{declaration.Deployment, declaration.DataUse, declaration.Assessment, declaration.Commitment}

// maxChangeText bounds the list of changes in a notice, in characters. Together with a
// reason of 2,000 characters it fits into a text of 5,000.
const maxChangeText = 2800

// Explain returns what each of the numbered drafts will change if it is signed at now. Nicknames
// won't do for numbers, because a batch can give them to other records.
func Explain(numbered []*Draft, log changes.History, now time.Time) [][]changes.Change {
	return changes.ExplainBatch(Entries(numbered, now), log)
}

// Entries returns numbered drafts as package changes will see them if they are signed at now.
func Entries(numbered []*Draft, now time.Time) []changes.Entry {
	entries := make([]changes.Entry, len(numbered))
	for i, d := range numbered {
		s := &declaration.Statement{
			Subject:     d.Subject,
			Operation:   d.Operation,
			Provenance:  d.Provenance,
			EffectiveOn: cmp.Or(d.EffectiveOn, declaration.DateOf(now)),
			DeclaredAt:  now,
		}
		if s.Subject.IsZero() {
			s.Subject, _ = declaration.ParseSubject(d.Target) // It stays zero for a new record.
		}
		entries[i] = changes.Entry{Statement: s, Body: d.Body}
		if len(d.Body.GetWithheld()) > 0 { // A copy of every body would double the memory of a large batch.
			entries[i].Body = withholding.Preview(d.Body)
		}
	}
	return entries
}

// Announce returns the notice of type CHANGE to publish in the same batch as d, or nil if none is
// needed. list is what Explain says of d.
//
// O-23 requires a notice when a revision weakens a declaration. To be safe, Announce covers every
// withdrawal and every change, except of wording, of a deployment, data use, assessment or
// commitment. A new record and an observer's copy get no notice.
//
// The notice's text is the reason, in each of its languages, and the changes as sentences. They are
// in English where the catalogue lacks the language.
func Announce(d *Draft, list []changes.Change) *Draft {
	disowned := slices.ContainsFunc(list, func(c changes.Change) bool { return c.Disowned })
	isCopy := d.Provenance == declaration.ImportedByOthers && !disowned
	if !slices.Contains(noticed, d.Kind()) || d.Operation == declaration.Publish || isCopy {
		return nil
	}
	list = slices.DeleteFunc(slices.Clone(list), func(c changes.Change) bool { return c.Topic == changes.TopicWording })
	if len(list) == 0 {
		return nil
	}
	about := d.Target
	if !d.Subject.IsZero() {
		about = d.Subject.String()
	}
	language := d.Body.GetLanguage()
	body := &declarationv1.Body{Language: &language}
	body.Record = &declarationv1.Body_Notice{Notice: &declarationv1.Notice{
		Type:  declarationv1.NoticeType_NOTICE_TYPE_CHANGE.Enum(),
		About: []string{about},
		Text:  changeText(d.Body.GetReason(), changes.Group(list)),
	}}
	lines := map[string]int{"": Line(d, "")}
	return &Draft{File: d.File, Lines: lines, Operation: declaration.Publish, EffectiveOn: d.EffectiveOn, Provenance: declaration.CityOwn, Body: body}
}

// AnnounceUpdate returns a notice of type CHANGE that names some numbered drafts of one update, at
// most news.MaxAbout. dated is the list's own date, or "". isPart says that the update has other
// notices too. The text is the reason and the counts. It quotes no record, so that the erasure of one
// leaves the notice of the others.
func AnnounceUpdate(drafts []*Draft, counts news.Counts, nickname, dated string, isPart bool) *Draft {
	notice := &declarationv1.Notice{Type: declarationv1.NoticeType_NOTICE_TYPE_CHANGE.Enum(), Text: &declarationv1.LocalizedText{}}
	if dated != "" {
		notice.OccurredOn = &dated
	}
	said := drafts[0].Body // The first that has a reason. A new record has none.
	for _, d := range drafts {
		notice.About = append(notice.About, d.Subject.String())
		if said.GetReason() == nil && d.Body.GetReason() != nil {
			said = d.Body
		}
	}

	reasons := said.GetReason().GetTexts()
	if reasons == nil {
		reasons = []*declarationv1.Text{{Lang: said.Language}}
	}
	for _, reason := range reasons {
		l := words.In(reason.GetLang())
		told := l.Say("lists.notice")
		if isPart {
			told = words.Join(" ", told, l.Say("lists.notice.part"))
		}
		if counts != (news.Counts{}) {
			told = words.Join(" ", told, l.Say("lists.notice.counts", "counts", counts.Say(l)))
		}
		text := strings.TrimSpace(reason.GetValue() + "\n" + told.String())
		notice.Text.Texts = append(notice.Text.Texts, &declarationv1.Text{Lang: new(reason.GetLang()), Value: &text})
	}
	body := &declarationv1.Body{Language: new(said.GetLanguage()), Nickname: &nickname, Record: &declarationv1.Body_Notice{Notice: notice}}
	lines := map[string]int{"": Line(drafts[0], "")}
	return &Draft{File: drafts[0].File, Lines: lines, Operation: declaration.Publish, Provenance: declaration.CityOwn, Body: body}
}

func changeText(reason *declarationv1.LocalizedText, lines []changes.Line) *declarationv1.LocalizedText {
	out := &declarationv1.LocalizedText{}
	for _, t := range reason.GetTexts() {
		l, text, used := words.In(t.GetLang()), []string{t.GetValue()}, 0
		for i, line := range lines {
			sentence := sensitive.Mask(line.Sentence(l, l.Say("change.the_city")).String() + ".")
			if used += len([]rune(sentence)) + 1; used > maxChangeText {
				text = append(text, fmt.Sprintf("… +%d", len(lines)-i))
				break
			}
			text = append(text, sentence)
		}
		out.Texts = append(out.Texts, &declarationv1.Text{Lang: new(t.GetLang()), Value: new(strings.Join(text, "\n"))})
	}
	return out
}
