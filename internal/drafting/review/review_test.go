package review_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/review"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/publication"
)

func text(value string) *declarationv1.LocalizedText {
	return &declarationv1.LocalizedText{Texts: []*declarationv1.Text{{Lang: new("en"), Value: &value}}}
}

func system(summary string, uses ...string) *declarationv1.Body {
	return &declarationv1.Body{Record: &declarationv1.Body_Deployment{Deployment: &declarationv1.Deployment{Summary: text(summary), DataUses: uses}}}
}

func use(summary string) *declarationv1.Body {
	return &declarationv1.Body{Record: &declarationv1.Body_DataUse{DataUse: &declarationv1.DataUse{Summary: text(summary)}}}
}

func pledge(state declarationv1.CommitmentState, scope ...string) *declarationv1.Body {
	return &declarationv1.Body{Record: &declarationv1.Body_Commitment{Commitment: &declarationv1.Commitment{Text: text("We will."), State: &state, Scope: scope}}}
}

func published(t testing.TB, subject string, body *declarationv1.Body) publication.Published {
	t.Helper()
	s, err := declaration.ParseSubject(subject)
	if err != nil {
		t.Fatal(err)
	}
	return publication.Published{Record: publication.Record{Statement: &declaration.Statement{Subject: s, Operation: declaration.Publish}, Body: body}}
}

func TestAChangeIsHeldAgainstTheRecordsAroundIt(t *testing.T) {
	const done, abandoned = declarationv1.CommitmentState_COMMITMENT_STATE_DONE, declarationv1.CommitmentState_COMMITMENT_STATE_ABANDONED
	records := []publication.Published{
		published(t, "dep/1", system("Kept for a week.", "use/1")),
		published(t, "use/1", use("Video.")),
		published(t, "dep/2", system("Another system.")),
		published(t, "dep/3", nil), // erased
		published(t, "com/1", pledge(done)),
		published(t, "com/2", pledge(done, "dep/1")),
		published(t, "com/3", pledge(done, "use/1")),
		published(t, "com/4", pledge(done, "dep/2", "dep/3")),
		published(t, "com/5", pledge(abandoned)),
	}

	for effect, want := range map[changes.Effect][]string{
		changes.Neutral:     {"promise com/3"},
		changes.Strengthens: {"remark dep/1", "promise com/3"},
		changes.Weakens:     {"remark dep/1", "promise com/1", "promise com/2", "promise com/3"},
	} {
		var got []string
		for _, note := range review.Notes(review.Batch{
			Drafts:  []*draft.Draft{{Operation: declaration.Amend, Target: "use/1", Body: use("Reworded.")}},
			Changes: []changes.Change{{Record: "use/1", Effect: effect}},
			Records: records,
		}) {
			got = append(got, fmt.Sprint(note.Kind, " ", note.Other))
		}
		if !slices.Equal(got, want) {
			t.Errorf("a change that is %v gives %q, want %q", effect, got, want)
		}
	}
}

func TestOtherFilesInABatchTakeNoNoteAway(t *testing.T) {
	change := func(target, day string) *draft.Draft {
		date, err := declaration.ParseDate(day)
		if err != nil {
			t.Fatal(err)
		}
		return &draft.Draft{Operation: declaration.Amend, Target: target, Body: use("Reworded."), EffectiveOn: date}
	}
	row := func(target string) *draft.Draft {
		return &draft.Draft{Operation: declaration.Publish, Target: target, Provenance: declaration.ImportedByCity, Body: system("A row.")}
	}
	typed := change("use/1", "2017-01-08")
	notesBeside := func(others ...*draft.Draft) (got []string) {
		for _, note := range review.Notes(review.Batch{
			Drafts:  append(others, typed),
			Changes: []changes.Change{{Record: "use/1", Effect: changes.Weakens}},
			Records: []publication.Published{published(t, "dep/1", system("Kept for a week.", "use/1")), published(t, "use/1", use("Video."))},
			Now:     time.Date(2027, 1, 8, 0, 0, 0, 0, time.UTC),
		}) {
			if note.Draft == typed {
				got = append(got, note.Message)
			}
		}
		return got
	}

	alone := notesBeside()
	if len(alone) != 2 {
		t.Fatalf("alone it has the notes %q, want one on its day and one on the description", alone)
	}
	if got := notesBeside(change("use/2", "2037-01-08"), row("dep/2"), row("dep/3")); !slices.Equal(got, alone) {
		t.Errorf("beside a table and another far day it has the notes %q, want %q", got, alone)
	}
}

func TestOnlyItsReasonHoldsUpAWithdrawal(t *testing.T) {
	const link = "See https://admin:hunter2@camera.example/live"
	for reason, want := range map[string]review.Kind{"Gone.": review.Sensitive, link: review.Secret} {
		d := &draft.Draft{Operation: declaration.Withdraw, Body: system(link)}
		d.Body.Reason = text(reason)
		if notes := review.FindSensitive([]*draft.Draft{d}); len(notes) == 0 || notes[0].Kind != want {
			t.Errorf("the reason %q gives %v, want the kind %s", reason, notes, want)
		}
	}
}

// BenchmarkNotes reviews a weakening of every system of a city, each with a new vendor and a shared data use.
// It prints what ten times the drafts cost.
func BenchmarkNotes(b *testing.B) {
	timeOf := func(systems int) time.Duration {
		batch := review.Batch{Records: []publication.Published{published(b, "use/1", use("Video."))}}
		for i := range systems {
			subject := fmt.Sprint("dep/", i+1)
			summary := fmt.Sprintf("The cameras of district %d film its squares.", i)
			body := system(summary, "use/1")
			body.GetDeployment().Parties = []*declarationv1.Party{{Name: new(fmt.Sprint("Vendor number ", i))}}

			batch.Records = append(batch.Records, published(b, subject, system(summary, "use/1")))
			batch.Drafts = append(batch.Drafts, &draft.Draft{Operation: declaration.Amend, Target: subject, Body: body})
			batch.Changes = append(batch.Changes, changes.Change{Record: subject, Effect: changes.Weakens})
		}

		start := time.Now()
		review.Notes(batch)
		return time.Since(start)
	}

	timeOf(1) // This loads the terms.
	var few, many time.Duration
	for b.Loop() {
		few += timeOf(300)
		many += timeOf(3000)
	}
	b.ReportMetric(many.Seconds()/float64(b.N), "s/3000-drafts")
	b.ReportMetric(many.Seconds()/few.Seconds(), "x-time/10x-drafts")
}
