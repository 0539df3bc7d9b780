package rulebook

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/ground/lazy"
)

// The trial of a rule's cost. On a city of this size each shipped rule takes less than a tenth of the limit.
const (
	trialRounds = 500 // each has one record of six kinds
	trialLimit  = 5 * time.Second
)

// unsteady matches what SQLite would answer from its clock. Sessions also reject these, with a vaguer error.
var unsteady = lazy.Regexp(`(?i)'(now|localtime|utc)'|\bcurrent_(date|time|timestamp)\b`)

// Check runs every rule on its test cases, forwards and backwards, and on a city of 3,000 records. The error names the
// first rule that fails, depends on the clock or on chance, or costs too much. Run it before anybody signs a book.
func (b *Book) Check(ctx context.Context) error {
	s, err := b.scratch(ctx)
	if err != nil {
		return err
	}
	defer s.Close()
	for _, r := range b.Rules {
		if word := unsteady.FindString(r.Query); word != "" {
			return fmt.Errorf("%s: %s depends on the clock; use the column day of as_of", r.ID, word)
		}
		cases, err := r.parseCases()
		if err != nil {
			return fmt.Errorf("%s: %w", r.ID, err)
		}
		for _, c := range cases {
			if err := cmp.Or(b.try(ctx, s, r, c, false), b.try(ctx, s, r, c, true)); err != nil {
				return err
			}
		}
	}
	return b.checkCost(ctx, s)
}

// scratch returns the empty world of the test cases.
func (b *Book) scratch(ctx context.Context) (*index.Scratch, error) {
	if word := unsteady.FindString(b.Files[SharedFile]); word != "" {
		return nil, fmt.Errorf("%s: %s depends on the clock; use the column day of as_of", SharedFile, word)
	}
	s, err := index.OpenScratch(ctx, caseToday)
	if err != nil {
		return nil, err
	}
	err = cmp.Or(s.Admit(ctx, caseCity, "CITY", caseAdmitted), s.Admit(ctx, caseBystander, "CITY", caseAdmitted),
		s.Admit(ctx, caseSecretariat, "SECRETARIAT", caseAdmitted), b.define(ctx, s.Session))
	if err != nil {
		s.Close()
		return nil, err
	}
	return s, nil
}

// Foresee returns the marks that the entries of a Scratch would give a city. The book's views must be defined there: see Open.
func (b *Book) Foresee(ctx context.Context, s *index.Scratch, city string) (out []Mark, err error) {
	err = b.eachRule(ctx, s.Session, city, nil, func(_ *Rule, marks []Mark) { out = append(out, marks...) })
	return out, err
}

// Open returns a Scratch for Foresee in which a city has been a member since a day.
func (b *Book) Open(ctx context.Context, day, city, since string) (*index.Scratch, error) {
	s, err := index.OpenScratch(ctx, day)
	if err != nil {
		return nil, err
	}
	if err = cmp.Or(s.Admit(ctx, city, "CITY", since), b.define(ctx, s.Session)); err != nil {
		s.Close()
		return nil, err
	}
	return s, nil
}

func (b *Book) try(ctx context.Context, s *index.Scratch, r *Rule, c *testCase, reversed bool) error {
	return s.Try(ctx, c.entries, reversed, func() error {
		marks, err := r.marksInTime(ctx, s, r.judged())
		if err != nil {
			return err
		}
		conceded, err := b.concessions(ctx, s.Session)
		var got []string
		for _, m := range conceded.apply(marks) {
			about := cmp.Or(strings.TrimPrefix(m.About, m.City+"/"), "-")
			got = append(got, strings.TrimSpace(fmt.Sprintf("%s %s %s", about, m.Verdict, m.DueOn)))
		}
		if err != nil || slices.Equal(got, slices.Sorted(slices.Values(c.want))) {
			return err
		}
		if reversed {
			return fmt.Errorf("%s: the case %q depends on the order of rows: backwards it gives %q", r.ID, c.title, got)
		}
		return fmt.Errorf("%s: the case %q gives %q, want %q", r.ID, c.title, got, c.want)
	})
}

func (r *Rule) marksInTime(ctx context.Context, s *index.Scratch, city string) ([]Mark, error) {
	if err := s.Show(ctx, city); err != nil {
		return nil, err
	}
	limited, cancel := context.WithTimeout(ctx, trialLimit)
	defer cancel()
	marks, err := r.marks(limited, s.Session, city)
	if errors.Is(err, context.DeadlineExceeded) && ctx.Err() == nil || errors.Is(err, errTooMuch) {
		err = fmt.Errorf("%s: its cost is over the limit of %v and %d marks for %d records; check its joins", r.ID, trialLimit, maxMarks, 6*trialRounds)
	}
	return marks, err
}

const trialRound = `use/# {identifiability: IDENTIFIABLE, collected_by: COMPANY, retention: [{mode: FIXED, duration: P7D}]}
asm/# {state: COMPLETED, kind: DPIA, covers: [dep/#], recommendation: CONTINUE, valid_until: 2027}
dep/# {status: IN_USE, senses_people: YES, impact_class: HIGH, starts_on: 2026, data_uses: [use/#], tech: [{code: video_camera}]}
com/# {kind: PLEDGE, state: PLANNED, due_on: 2027}
svc/# {data_uses: [use/#], channels: [{kind: WEB}]}
not/# {type: INCIDENT, about: [dep/#], discovered_on: 2026}`

func (b *Book) checkCost(ctx context.Context, s *index.Scratch) error {
	var entries []index.Invented
	for i := range trialRounds {
		for line := range strings.Lines(strings.ReplaceAll(trialRound, "#", fmt.Sprint(i+1))) {
			e, err := parseEntry(strings.TrimSpace(line), caseCity, 0)
			if err != nil {
				return err
			}
			entries = append(entries, e)
		}
	}
	return s.Try(ctx, entries, false, func() error {
		for _, r := range b.Rules {
			for _, member := range []string{caseSecretariat, caseCity} {
				if _, err := r.marksInTime(ctx, s, member); err != nil {
					return err
				}
			}
		}
		limited, cancel := context.WithTimeout(ctx, trialLimit)
		defer cancel()
		_, err := selectOne(limited, s.Session, unrankedQuery)
		if err == nil && b.scoring.given {
			_, err = selectOne(limited, s.Session, newUntilQuery)
		}
		if err == nil {
			_, err = tellDays(limited, s.Session)
		}
		return err
	})
}
