package index

import (
	"cmp"
	"context"
	"slices"
	"time"
)

// ReportKind says what a city has reported about its own system.
type ReportKind string

// The kinds of report. The first three are types of notice.
const (
	ReportedIncident   ReportKind = "INCIDENT"
	ReportedSuspension ReportKind = "SUSPENSION"
	ReportedSanction   ReportKind = "SANCTION"
	StatusSuspended    ReportKind = "STATUS"         // an amendment has changed the status to suspended
	HighRisk           ReportKind = "HIGH_RISK"      // a completed assessment finds a high remaining risk
	AdvisedAgainst     ReportKind = "ADVICE_AGAINST" // a completed assessment advises against going ahead
)

// Report is a city's word that something is wrong with its own system. It holds none of the city's
// texts. Callers must not modify it.
type Report struct {
	// Key is the same on every node, and stays when the report is corrected. It is the key of the
	// record. For StatusSuspended, "@" and the number of the revision follow.
	Key  string
	City string
	Kind ReportKind
	// ID is the revision that a reader should be shown: the newest, or the one that changed the status.
	ID       int64
	Index    uint64    // of that revision, in the city's log
	LoggedAt time.Time // when it was first logged
	// SignedAt is when the city signed it first, or signed its withdrawal. Unlike LoggedAt, it does not
	// move when the entry is anchored. It is the city's own word, so no deadline may rest on it.
	SignedAt time.Time
	About    []ReportedSystem
	// Repeats say the same suspension in the other form. Only ReportsBy returns them as reports too.
	Repeats []*Report

	IsWithdrawn bool
	IsFresh     bool // on the view's day

	firstID  int64 // of the revision that was logged at LoggedAt
	isRepeat bool  // see markRepeats
}

// ReportedSystem is a system that a report is about, as its newest revision has it.
type ReportedSystem struct {
	Key, NameKey, DescriptionKey string
	Status                       string // as the record states it, or ""
}

// ReportsAbout returns what present members have reported about their own systems that have a
// NameKey or a DescriptionKey, newest first. An empty key matches nothing. It reads only the logs
// that have changed since the last call.
func (v *View) ReportsAbout(ctx context.Context, nameKey, descriptionKey string) ([]*Report, error) {
	return v.allReports(ctx).about(nameKey, descriptionKey), v.err
}

// reportSet has the reports of all present members.
type reportSet struct {
	byName, byDescription map[string][]*Report
	hasFresh              bool
}

func (v *View) allReports(ctx context.Context) *reportSet {
	return remember(v, "reports", func() (*reportSet, int) {
		set := &reportSet{byName: map[string][]*Report{}, byDescription: map[string][]*Report{}}
		members, _ := v.CitiesByID(ctx) // The view keeps its error.
		size := 0
		for _, r := range perLog(ctx, v, "reports", func(ctx context.Context, city string) []*Report { return v.readReports(ctx, city) }) {
			if r.isRepeat || !members[r.City].IsAsked() {
				continue
			}
			set.hasFresh = set.hasFresh || r.IsFresh
			for _, s := range r.About {
				set.byName[s.NameKey] = append(set.byName[s.NameKey], r)
				set.byDescription[s.DescriptionKey] = append(set.byDescription[s.DescriptionKey], r)
				size += 100
			}
		}
		delete(set.byName, "")
		delete(set.byDescription, "")
		return set, min(size, maxMemo/8)
	})
}

func (set *reportSet) about(nameKey, descriptionKey string) []*Report {
	found := slices.Concat(set.byName[nameKey], set.byDescription[descriptionKey])
	slices.SortFunc(found, newestReportFirst)
	return slices.Compact(found)
}

func newestReportFirst(a, b *Report) int {
	return cmp.Or(b.LoggedAt.Compare(a.LoggedAt), cmp.Compare(b.firstID, a.firstID))
}

// ReportsBy returns one city's reports in the order of its log, whether or not it is a present
// member. On a Scratch it tells what drafts would report.
func (v *View) ReportsBy(ctx context.Context, city string) ([]*Report, error) {
	return v.readReports(ctx, city), v.err
}

// ReportFor is another city's fresh report, with the reader's systems that it concerns.
type ReportFor struct {
	*Report
	Matches []Match
	// IsCause says that it is worth a mail.
	IsCause bool
}

// Match is a reader's system, and what it shares with a system that a report is about.
type Match struct {
	System
	SameName, SameDescription bool
}

// causesInADay is how many reports that one city logs on one day may cause mail to one reader.
const causesInADay = 3

// ReportsFor returns the fresh reports of which a city is told, newest first. While no report is
// fresh, it reads none of the city's systems.
func (v *View) ReportsFor(ctx context.Context, city string) ([]ReportFor, error) {
	set := v.allReports(ctx)
	members, _ := v.CitiesByID(ctx) // The view keeps its error.
	if !set.hasFresh || members[city].Left {
		return nil, v.err
	}
	own := InLog(ctx, v, city, "told systems", func(ctx context.Context, city string) []System {
		return slices.DeleteFunc(v.readSystems(ctx, "k.id"+idsOfThird, city), isRetired)
	})
	matches := map[*Report][]Match{}
	for _, s := range own {
		for _, r := range set.about(s.NameKey, s.DescriptionKey) {
			if r.IsFresh && r.City != city {
				matches[r] = append(matches[r], matchOf(s, r))
			}
		}
	}
	var out []ReportFor
	for r, concerned := range matches {
		out = append(out, ReportFor{Report: r, Matches: concerned})
	}
	slices.SortFunc(out, func(a, b ReportFor) int { return newestReportFirst(a.Report, b.Report) })
	markCauses(out)
	return out, v.err
}

func isRetired(s System) bool { return PhaseOf(s.Status) == Retired }

func matchOf(s System, r *Report) Match {
	m := Match{System: s}
	for _, theirs := range r.About {
		m.SameName = m.SameName || s.NameKey != "" && s.NameKey == theirs.NameKey
		m.SameDescription = m.SameDescription || s.DescriptionKey != "" && s.DescriptionKey == theirs.DescriptionKey
	}
	return m
}

// markCauses sets IsCause in reports that are sorted newest first. A withdrawn report keeps its
// place among those of its day. Otherwise a city could go on withdrawing and reporting.
func markCauses(reports []ReportFor) {
	type cityDay struct{ city, day string }
	counts := map[cityDay]int{}
	for i, r := range slices.Backward(reports) {
		key := cityDay{r.City, dayOf(r.LoggedAt.Unix())}
		counts[key]++
		reports[i].IsCause = counts[key] <= causesInADay && !r.IsWithdrawn
	}
}

// CountTold returns how many other cities list a system that one of a city's reports concerns.
func (v *View) CountTold(ctx context.Context, reports []*Report) (int, error) {
	told := map[string]bool{}
	for _, r := range reports {
		for _, about := range r.About {
			named := v.presentSystems(ctx, "name_key", about.NameKey)
			described := v.presentSystems(ctx, "description_key", about.DescriptionKey)
			for _, s := range slices.Concat(named, described) {
				if s.City != r.City && !isRetired(s) {
					told[s.City] = true
				}
			}
		}
	}
	return len(told), v.err
}
