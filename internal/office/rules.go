package office

import (
	"fmt"
	"slices"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/publication"
	"github.com/cityproof/cityproof/internal/register/withholding"
)

// Result is what a publication rule says about a draft.
type Result struct {
	publication.Result
	Draft *draft.Draft
}

// Problems returns the results that keep a draft from being published.
func Problems(all []Result) []Result { return ofLevel(all, publication.Reject) }

// Remarks returns the results that will be public beside the records.
func Remarks(all []Result) []Result { return ofLevel(all, publication.Warn) }

func ofLevel(all []Result, level publication.Level) (out []Result) {
	for _, r := range all {
		if r.Level == level {
			out = append(out, r)
		}
	}
	return out
}

func appendResults(all []Result, d *draft.Draft, results []publication.Result) []Result {
	for _, r := range results {
		all = append(all, Result{r, d})
	}
	return all
}

// RulesError says that a batch was not published because it breaks publication rules.
type RulesError struct {
	// File is the source of the first problem.
	File     string
	Problems []Result
	// Omitted is how many more problems the node has counted.
	Omitted int
}

func (e *RulesError) Error() string {
	return fmt.Sprintf("%s breaks publication rules: %d to fix", e.File, len(e.Problems)+e.Omitted)
}

// fromNode ties the node's results to the drafts that it was sent.
func fromNode(file string, drafts []*draft.Draft, e *client.RuleError) *RulesError {
	out := &RulesError{File: file, Omitted: e.Omitted}
	for i, d := range drafts {
		for _, r := range e.Results {
			if r.Reject && r.Submission == i {
				result := publication.Result{Rule: r.Rule, Level: publication.Reject, Field: r.Field, Value: r.Value, Message: r.Message, Hint: r.Hint}
				out.Problems = append(out.Problems, Result{result, d})
			}
		}
	}
	return out
}

// checkDrafts runs the rules that need only the record on each draft.
func checkDrafts(drafts []*draft.Draft, city string, now time.Time) (out []Result) {
	for _, d := range drafts {
		if len(d.Set) > 0 || d.Kind() == "" {
			continue // an amendment's record is known when it is published
		}
		results := publication.CheckRecord(draft.Peek(d, city, now), now)
		if !slices.ContainsFunc(results, rejects) {
			results = append(results, checkWithheld(d, city, now)...)
		}
		out = appendResults(out, d, results)
	}
	return out
}

// checkWithheld returns the reasons for which the door would refuse to reveal what d withholds. By
// then the values could not be corrected.
func checkWithheld(d *draft.Draft, city string, now time.Time) []publication.Result {
	if !slices.ContainsFunc(d.Body.GetWithheld(), withholding.Pending) {
		return nil
	}
	open := *d
	open.Body = proto.CloneOf(d.Body)
	open.Body.Withheld = slices.DeleteFunc(open.Body.Withheld, withholding.Pending)
	results := publication.CheckRecord(draft.Preview(&open, city, now), now)
	return slices.DeleteFunc(results, func(r publication.Result) bool { return !rejects(r) })
}

func rejects(r publication.Result) bool { return r.Level == publication.Reject }

// Validator checks sources without a node or a key. Its zero value is ready. It remembers the
// sources that it has checked, so that a later one can name their records.
type Validator struct{ log assumed }

// Check numbers the new records of a source, and runs the rules that need no other record. It also
// returns the nicknames that it had to assume to be in the log.
func (v *Validator) Check(s *Source, city string, now time.Time) (results []Result, outside []string, err error) {
	v.log.names = nil
	fresh := slices.DeleteFunc(slices.Clone(s.Drafts), func(d *draft.Draft) bool { return d.Operation != declaration.Publish })
	if err := draft.Number(fresh, &v.log); err != nil {
		return nil, nil, err
	}
	v.log.earlier.add(s.Drafts)
	return checkDrafts(s.Drafts, city, now), v.log.names, nil
}
