package node

import (
	"context"
	"slices"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/answers/index"
)

// After a start, the other cities' logs are copied and indexed one by one. So that one mail tells of
// all their reports, these wait while more of them turn up, for up to settleTime, and while an
// index that is behind still grows, for up to catchUpTime.
const settleTime, catchUpTime = time.Minute, 10 * time.Minute

// reportNews is what a reminder says of other cities' reports.
type reportNews struct {
	startedAt time.Time
	version   uint64 // of the index for which the rest holds
	day       string // empty if nothing has been read

	causes, muted []string // keys of reports
	systems       []string // the subjects of the reader's systems that they concern
}

// addReports tells of other cities' fresh reports about systems like this city's. It names no other
// city, system or supplier, because a mail can't be erased. It must come after the lines of all duties.
func (r *reminder) addReports(ctx context.Context) error {
	r.hasDuties, r.hasReports = r.Text != "", false
	isSettled, err := r.reports.update(ctx, r.index, r.cfg.City, r.today())
	if err != nil || !isSettled {
		return err
	}
	r.Causes = append(r.Causes, r.reports.causes...)
	r.Muted = r.reports.muted
	r.hasReports = len(r.reports.systems) > 0
	const few = 5
	if systems := r.reports.systems; len(systems) > few {
		r.line("reports.mail", "records", strings.Join(systems[:few], ", ")+", …")
	} else if len(systems) > 0 {
		r.line("reports.mail", "records", strings.Join(systems, ", "))
	}
	return nil
}

// update reads the reports again if the index or the day has changed, so an idle node makes no
// query. It reports whether they may be mailed now.
func (n *reportNews) update(ctx context.Context, x *index.Index, city, today string) (isSettled bool, _ error) {
	version := x.Version()
	if version == n.version && today == n.day && version%2 == 0 { // An odd one means that a write is under way.
		return true, nil
	}
	var reports []index.ReportFor
	isBehind, age := false, time.Since(n.startedAt)
	err := x.Read(ctx, "", func(v *index.View) (err error) {
		reports, err = v.ReportsFor(ctx, city)
		isBehind = len(reports) > 0 && age < catchUpTime && v.IsBehind(ctx)
		return err
	})
	if err != nil {
		return false, err
	}
	before := n.causes
	n.version, n.day = version, today
	n.take(reports)
	isGrowing := age < settleTime && !slices.Equal(before, n.causes)
	return !isBehind && !isGrowing, nil
}

func (n *reportNews) take(reports []index.ReportFor) {
	n.causes, n.muted, n.systems = nil, nil, nil
	for _, r := range reports {
		if r.IsCause {
			n.causes = append(n.causes, r.Key)
		} else {
			n.muted = append(n.muted, r.Key) // It would move up, and be mailed, if an earlier one were erased.
		}
		for _, repeat := range r.Repeats { // It would be mailed if r were withdrawn or erased.
			n.muted = append(n.muted, repeat.Key)
		}
		for _, m := range r.Matches {
			subject := strings.TrimPrefix(m.Key, m.City+"/")
			if !r.IsWithdrawn && !slices.Contains(n.systems, subject) {
				n.systems = append(n.systems, subject)
			}
		}
	}
}
