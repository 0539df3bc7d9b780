package web

import (
	"context"
	"slices"
	"strconv"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/words"
)

// Limits of one member's part in the year's report.
const (
	quotedChars = 2000 // of a text of its own report
	namedDeeds  = 4    // of each kind
)

// yearLine is one kind of thing that a member did or says.
type yearLine struct {
	Name  words.Phrase
	Items []words.Phrase
}

// yearFigure is one sum of all members.
type yearFigure struct {
	Name, Count words.Phrase
}

func yearOf(day string) int {
	year, _ := strconv.Atoi(day[:4]) // It is a day.
	return year
}

// ownWords returns what the members' reports say, by member.
func (v *visit) ownWords(ctx context.Context, r *Round) (map[string]*memberYear, error) {
	out := map[string]*memberYear{}
	for _, row := range r.Rows {
		if !row.IsAnswered() {
			continue
		}
		v.view.Release()
		records, err := v.view.ByID(ctx, row.ReportID)
		if err != nil {
			return nil, err
		}
		for _, record := range records {
			notice, year := record.Body.GetNotice(), &memberYear{member: v.member(row.City.ID), region: v.regionOf(row.City.ID)}
			activities, achievements := v.Own(notice.GetText()), v.Own(notice.GetReport().GetAchievements())
			year.data.Activities, year.data.Achievements = activities.String(), achievements.String()
			year.Words = addLine(year.Words, v.Say("round.activities"), quoted(activities)...)
			year.Words = addLine(year.Words, v.Say("round.achievements"), quoted(achievements)...)
			year.Words = addLine(year.Words, v.Say("round.policies"), v.policiesOf(notice.GetReport())...)
			out[row.City.ID] = year
		}
	}
	return out, nil
}

// quoted returns a long text of a member between the quotation marks of its language, or nothing.
func quoted(text words.Phrase) []words.Phrase {
	if text.String() == "" {
		return nil
	}
	lang := text[0].Lang
	return []words.Phrase{words.Own(words.In(lang).Quote(shorten(text, quotedChars)).String(), lang)}
}

func addLine(lines []yearLine, name words.Phrase, items ...words.Phrase) []yearLine {
	if len(items) == 0 {
		return lines
	}
	return append(lines, yearLine{name, items})
}

// policiesOf names the model policies that a report calls practised, and those that it calls written.
func (v *visit) policiesOf(r *declarationv1.Report) (out []words.Phrase) {
	for _, stage := range []declarationv1.PolicyStage{declarationv1.PolicyStage_POLICY_STAGE_PRACTISED, declarationv1.PolicyStage_POLICY_STAGE_WRITTEN} {
		var names []words.Phrase
		for _, p := range r.GetPolicies() {
			if p.GetStage() == stage && p.GetDocument() != "" {
				names = append(names, v.Term(p.GetPolicy()))
			} else if p.GetStage() == stage { // The scores further on don't count it.
				names = append(names, join(" ", v.Term(p.GetPolicy()), inBrackets(v.Say("round.no_document"))))
			}
		}
		if names != nil {
			out = append(out, v.Say("pages.pair", "name", label(v.Enum(stage)), "value", v.some(names, pageRows)))
		}
	}
	return out
}

// addDeeds adds what a member's log shows that it did in the year.
func (v *visit) addDeeds(ctx context.Context, year *memberYear) error {
	facts, err := v.view.YearFacts(ctx, year.ID, yearOf(v.Day))
	if err != nil {
		return err
	}
	var assessments, pledges, strengthened []words.Phrase
	for _, r := range first(facts.Assessments, namedDeeds) {
		name, err := v.assessmentName(ctx, r)
		if err != nil {
			return err
		}
		assessments = append(assessments, name)
	}
	for _, r := range first(facts.PledgesKept, namedDeeds) {
		pledges = append(pledges, v.recordName(r))
	}
	decisions, total, err := decisionsOf(ctx, v, year.ID, strengthens, namedDeeds)
	for _, d := range decisions {
		strengthened = append(strengthened, join(" · ", d.Lines...))
	}
	year.data.Assessments, year.data.Pledges, year.data.Strengthened = keysOf(facts.Assessments), keysOf(facts.PledgesKept), total
	year.Deeds = addLine(year.Deeds, v.Say("round.assessments"), v.andMore(assessments, len(facts.Assessments))...)
	year.Deeds = addLine(year.Deeds, v.Say("round.pledges"), v.andMore(pledges, len(facts.PledgesKept))...)
	year.Deeds = addLine(year.Deeds, v.Say("round.strengthened"), v.andMore(strengthened, total)...)
	return err
}

// assessmentName names an assessment after what it is about. Its own name is only a kind and a day.
func (v *visit) assessmentName(ctx context.Context, r *index.Record) (words.Phrase, error) {
	const most = 2
	covered, err := v.view.Covered(ctx, r)
	var names []words.Phrase
	for _, system := range covered {
		names = append(names, v.recordName(system))
	}
	return join(" · ", v.some(names, most), v.recordName(r)), err
}

// andMore says after the first namedDeeds of some things how many more there are.
func (v *visit) andMore(named []words.Phrase, total int) []words.Phrase {
	if total > namedDeeds {
		return append(named, v.Say("pages.more", "n", total-namedDeeds))
	}
	return named
}

func keysOf(records []*index.Record) []string {
	keys := make([]string, len(records))
	for i, r := range records {
		keys[i] = r.Key()
	}
	return keys
}

// addFollowings adds who took whose record as a starting point in the year.
func (v *visit) addFollowings(ctx context.Context, data *yearPage) error {
	all, err := v.view.Followings(ctx, v.Day[:4]+"-01-01", v.Day)
	for _, f := range all {
		data.followed = append(data.followed, followingData{f.Follower.Key(), f.Original.Key()})
		data.Followings = append(data.Followings, v.Say("follow.says", "city", v.cityName(f.Follower.City), "record", v.recordName(f.Follower),
			"other", v.cityName(f.Original.City), "original", v.recordName(f.Original)))
	}
	return err
}

// yearFigures adds up what all members did.
func (v *visit) yearFigures(data *yearPage) []yearFigure {
	var assessments, pledges, strengthened int
	for _, m := range data.Members {
		assessments += len(m.data.Assessments)
		pledges += len(m.data.Pledges)
		strengthened += m.data.Strengthened
	}
	answered, expected := answersOf(data.Round.Rows)
	reports := words.Plain(v.Number(answered))
	if data.Round.Request != nil {
		reports = v.Say("duties.of", "count", answered, "total", expected)
	}
	followed := v.Number(len(data.followed))
	if len(data.followed) >= index.MaxLimit { // The index returns no more.
		followed += "+"
	}
	deeds := []yearFigure{
		{v.Say("round.assessments"), words.Plain(v.Number(assessments))},
		{v.Say("round.pledges"), words.Plain(v.Number(pledges))},
		{v.Say("round.strengthened"), words.Plain(v.Number(strengthened))},
		{v.Say("round.followed"), words.Plain(followed)},
	}
	// "Pledges kept: 0" would read as if all were broken, even if none was due.
	deeds = slices.DeleteFunc(deeds, func(f yearFigure) bool { return f.Count.String() == v.Number(0) })
	return append([]yearFigure{{v.Say("round.name"), reports}}, deeds...)
}

// answerGroup is the members of a round that are in one state.
type answerGroup struct {
	Said, Names words.Phrase
}

func (v *visit) answerGroups(r *Round) (out []answerGroup) {
	states := []index.RoundState{index.Answered, index.Awaited, index.Overdue, index.ReportWithdrawn, index.ReportErased, index.NotKnown, index.NotAsked}
	for _, state := range states {
		var said words.Phrase
		var names []words.Phrase
		for _, row := range r.Rows {
			if row.State == state {
				said, names = row.Said, append(names, join(" ", row.Name, inBrackets(row.Note)))
			}
		}
		if names != nil {
			out = append(out, answerGroup{said, join(" · ", names...)})
		}
	}
	return out
}
