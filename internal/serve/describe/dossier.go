package describe

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/commitment"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/audit/absence"
	"github.com/cityproof/cityproof/internal/audit/prooffile"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// ErrLongHistory means that a record's history does not fit into one dossier.
var ErrLongHistory = errors.New("the history is too long for one dossier")

// RecordSources chooses the revisions for a dossier of what a record said at the end of a day, and what became of it. The
// record comes first, and all have their bodies. The empty day is that of its first revision. It returns index.ErrNotFound
// if the record was not logged by then.
func RecordSources(ctx context.Context, reg Register, key, day string) (sources []*index.Record, err error) {
	if day == "" {
		err = reg.Read(ctx, "en", "", func(rd *Reader) error {
			r, err := rd.View.Revision(ctx, key, 1)
			if err == nil && isDated(r) {
				day = r.KnownOn
			}
			return err
		})
		if err != nil {
			return nil, err
		}
	}
	var then []*index.Record
	err = reg.Read(ctx, "en", day, func(rd *Reader) (err error) {
		then, err = saidThen(ctx, rd, key)
		day = rd.Day
		return err
	})
	if err != nil {
		return nil, err
	}
	return sourcesOf(ctx, reg, func(rd *Reader) ([]*index.Record, error) {
		later, err := laterRevisions(ctx, rd, then, day)
		if err != nil {
			return nil, err
		}
		earlier, err := earlierRevisions(ctx, rd, then, day)
		if err != nil {
			return nil, err
		}
		contrary, err := contradictions(ctx, rd, then[0])
		return slices.Concat(then, later, earlier, contrary), err
	})
}

// isDated reports whether a revision has its day. A copy has that of its reading before any anchor.
func isDated(r *index.Record) bool { return !r.Pending || r.ByReading }

// saidThen returns a record, its data uses and its assessments on the reader's day.
func saidThen(ctx context.Context, rd *Reader, key string) ([]*index.Record, error) {
	r, err := rd.View.Record(ctx, key)
	if err != nil {
		return nil, err
	}
	p, err := newDescription(ctx, rd, r)
	if err != nil {
		return nil, err
	}
	gone, err := OtherUses(ctx, rd.View, r, p.Summary.Uses)
	return distinct(slices.Concat([]*index.Record{r}, p.Summary.Uses, gone, p.Assessments)), err
}

// laterRevisions returns, in the order of the log, the revisions after a day of the given records, and of those that they have
// come to rely on or that have come to name them. A record that they rely on comes with its revision of that time.
func laterRevisions(ctx context.Context, rd *Reader, then []*index.Record, day string) (later []*index.Record, err error) {
	isLater := func(r *index.Record) bool { return day < rd.Day && (!isDated(r) || r.KnownOn > day) }
	seen := map[string]bool{}
	for queue := slices.Clone(then); len(queue) > 0; queue = queue[1:] {
		from := queue[0]
		if seen[from.Key()] {
			continue
		}
		seen[from.Key()] = true
		revisions, err := rd.View.Revisions(ctx, from.Key())
		if err != nil {
			return nil, err
		}
		for _, r := range revisions {
			if !isLater(r) && (r.ID != from.ID || slices.Contains(then, from)) {
				continue
			}
			uses, err := rd.View.LinkedThen(ctx, r, "data_uses")
			if err != nil {
				return nil, err
			}
			assessments, err := rd.View.LinkedThen(ctx, r, "assessments")
			if err != nil {
				return nil, err
			}
			if later, queue = append(later, r), slices.Concat(queue, uses, assessments); len(later) > prooffile.MaxReceipts {
				return nil, ErrLongHistory
			}
		}
		for _, field := range []string{"replaces", "covers", "about"} {
			naming, err := rd.View.LinkedFrom(ctx, from, field)
			if err != nil {
				return nil, err
			}
			queue = append(queue, slices.DeleteFunc(naming, func(r *index.Record) bool { return !isLater(r) || isCorrespondence(r) })...)
		}
	}
	slices.SortFunc(later, func(a, b *index.Record) int { return cmp.Compare(a.Index, b.Index) })
	return later, nil
}

// isCorrespondence reports whether r is a complaint or an answer. Strangers could fill a dossier with those.
func isCorrespondence(r *index.Record) bool {
	t := r.Body.GetNotice().GetType()
	return t == declarationv1.NoticeType_NOTICE_TYPE_COMPLAINT || t == declarationv1.NoticeType_NOTICE_TYPE_RESPONSE
}

// earlierRevisions returns those that were replaced during the day, or by one that did not hold yet.
func earlierRevisions(ctx context.Context, rd *Reader, then []*index.Record, day string) (earlier []*index.Record, err error) {
	for _, r := range then {
		for r.Revision > 1 && (!isDated(r) || r.KnownOn == day || r.EffectiveOn > day) {
			if r, err = rd.View.Revision(ctx, r.Key(), int(r.Revision)-1); errors.Is(err, index.ErrNotFound) {
				break // A key that had ended signed it.
			}
			if err != nil || len(earlier) > prooffile.MaxReceipts {
				return nil, cmp.Or(err, ErrLongHistory)
			}
			earlier = append(earlier, r)
		}
	}
	return earlier, nil
}

// contradictions returns the revisions that contradict a commitment. The newest of each comes too, or the dossier would
// not have that record's last word.
func contradictions(ctx context.Context, rd *Reader, r *index.Record) (all []*index.Record, err error) {
	remarks, err := RemarksOn(ctx, rd, r)
	for _, remark := range remarks {
		if remark.State != commitment.Contradicted {
			continue
		}
		newest, err := rd.View.Record(ctx, remark.Cause.Key())
		if err != nil {
			return nil, err
		}
		all = append(all, remark.Cause, newest)
	}
	return all, err
}

// sourcesOf returns the chosen revisions that have their bodies. The notice of an erasure takes the place of what it erased.
func sourcesOf(ctx context.Context, reg Register, choose func(*Reader) ([]*index.Record, error)) (sources []*index.Record, err error) {
	err = reg.Read(ctx, "en", "", func(rd *Reader) error {
		chosen, err := choose(rd)
		if err != nil {
			return err
		}
		for _, r := range chosen {
			if !r.ErasedBy.IsZero() && !r.ErasedLater { // No receipt of this alliance proves a later notice.
				if r, err = rd.View.ErasureNotice(ctx, r); err != nil {
					return err
				}
			}
			if r.BodyState == index.TooLarge {
				return ErrLongHistory
			}
			if r.BodyState == index.Held {
				sources = append(sources, r)
			}
		}
		if sources = distinct(sources); len(sources) > prooffile.MaxReceipts {
			return ErrLongHistory
		}
		return nil
	})
	return sources, err
}

// AbsenceSources chooses the first revisions that a reader should see beside a search that found no system.
func AbsenceSources(ctx context.Context, reg Register, found *absence.Result) ([]*index.Record, error) {
	return sourcesOf(ctx, reg, func(rd *Reader) (all []*index.Record, err error) {
		for _, at := range slices.Concat(first(found.Mentions, MaxRelated), first(found.Gaps, MaxRelated)) {
			if at.Statement == nil {
				continue
			}
			r, err := rd.View.Revision(ctx, found.Head.City+"/"+at.Statement.Subject.String(), int(at.Statement.Revision))
			if err == nil && r.Index == at.Index {
				all = append(all, r)
			} else if err != nil && !errors.Is(err, index.ErrNotFound) {
				return nil, err
			}
		}
		return all, nil
	})
}

// CommitmentSources chooses the newest revision of each commitment of a city, withdrawn or not, and what contradicts it.
func CommitmentSources(ctx context.Context, reg Register, city string) ([]*index.Record, error) {
	return sourcesOf(ctx, reg, func(rd *Reader) (all []*index.Record, err error) {
		newest := map[uint32]*index.Record{}
		err = rd.View.EachOf(ctx, city, func(r *index.Record) error {
			if r.Subject.Kind == declaration.Commitment {
				newest[r.Subject.Number] = r
			}
			if len(newest) > prooffile.MaxReceipts {
				return ErrLongHistory
			}
			return nil
		})
		if err != nil {
			return nil, err
		}
		for _, number := range slices.Sorted(maps.Keys(newest)) {
			contrary, err := contradictions(ctx, rd, newest[number])
			if err != nil {
				return nil, err
			}
			all = append(append(all, newest[number]), contrary...)
		}
		return all, nil
	})
}
