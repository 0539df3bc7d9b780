package withholding

import (
	"bytes"
	"slices"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/ground/lazy"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
)

// State says what became of a withheld value.
type State string

// The states.
const (
	Withheld State = "WITHHELD"
	Matches  State = "MATCHES" // revealed, and it has the hash
	Differs  State = "DIFFERS" // revealed, but the named revision has no such hash
	Dropped  State = "DROPPED" // the hash was removed or replaced, and no salt given
	Unknown  State = "UNKNOWN" // a revision that could tell can't be read
)

// Revision is one revision of a record. Body is nil if it can't be read.
type Revision struct {
	Number uint32
	Body   *declarationv1.Body
}

// Outcome is what became of one withheld value.
type Outcome struct {
	Field string `json:"field"`
	State State  `json:"state"`
	// From is the revision that withheld it. To is the one that ended that, or 0.
	From uint32 `json:"from_revision"`
	To   uint32 `json:"to_revision,omitempty"`

	entry *declarationv1.Withheld
}

// Outcomes follows the withheld values through a record's revisions, which must be in order. Those that the last revision
// withholds come first, and then the others, newest first.
func Outcomes(subject declaration.Subject, history []Revision) []Outcome {
	var open, ended []Outcome
	bodies := map[uint32]*declarationv1.Body{}
	for _, rev := range history {
		if rev.Body == nil {
			continue
		}
		for _, r := range listed(rev.Body.GetRevealed()) {
			o := Outcome{Field: r.GetFieldPath(), State: Differs, From: r.GetWithheldIn(), To: rev.Number}
			// If the named revision can't be read, a later one may repeat its hash.
			if i := slices.IndexFunc(open, func(w Outcome) bool { return w.Field == o.Field }); i >= 0 && bodies[o.From] == nil {
				o.From = open[i].From
			}
			if earlier := bodies[o.From]; earlier == nil && 0 < o.From && o.From < o.To {
				o.State = Unknown
			} else if Verify(subject, earlier, rev.Body, r) == nil {
				o.State = Matches
			}
			ended = append(ended, o)
			open = slices.DeleteFunc(open, func(w Outcome) bool { return w.Field == o.Field && w.From == o.From })
		}
		var still []Outcome
		for _, w := range listed(rev.Body.GetWithheld()) {
			o := Outcome{Field: w.GetFieldPath(), State: Withheld, From: rev.Number, entry: w}
			if i := slices.IndexFunc(open, o.sameValue); i >= 0 {
				o.From = open[i].From
				open = slices.Delete(open, i, i+1)
			}
			still = append(still, o)
		}
		for _, o := range open {
			if o.State, o.To = Dropped, rev.Number; bodies[rev.Number-1] == nil {
				o.State = Unknown
			}
			ended = append(ended, o)
		}
		open, bodies[rev.Number] = still, rev.Body
	}
	for i := range open {
		if history[len(history)-1].Body == nil {
			open[i].State = Unknown
		}
	}
	slices.Reverse(ended)
	return append(open, ended...)
}

func (o Outcome) sameValue(other Outcome) bool {
	return o.Field == other.Field && bytes.Equal(o.entry.GetSaltedSha256(), other.entry.GetSaltedSha256())
}

var listIndex = lazy.Regexp(`\[\d+\]`)

// Sentence puts the outcome into words.
func (o Outcome) Sentence(l *words.Language) words.Phrase {
	field := changes.Change{Field: listIndex.ReplaceAllString(o.Field, "")}.Label(l)
	out := l.Say("gaps.withheld."+string(o.State), "field", l.Quote(field), "from", o.From, "to", o.To, "reason", l.Enum(o.entry.GetReason()))
	if review := o.entry.GetReviewOn(); o.State == Withheld && review != "" {
		out = slices.Concat(out, words.Plain(" "), l.Say("gaps.withheld.review", "date", l.Date(review)))
	}
	return out
}
