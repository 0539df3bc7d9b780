package stoplist

import (
	"slices"
	"time"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// Notice is a notice of erasure in the city's log. A list that does not know it may lack the erased words.
type Notice struct {
	// About has the record that has lost a revision, and then the records that this revision was about.
	About []string

	leaf     string // of the erased revision
	signedAt time.Time
}

// NoticeOf returns the notice in a body, and false if it orders no erasure. The body may be nil.
func NoticeOf(body *declarationv1.Body, signedAt time.Time) (Notice, bool) {
	n := body.GetNotice()
	notice := Notice{About: n.GetAbout(), leaf: string(n.GetErasure().GetLeaf()), signedAt: signedAt}
	return notice, n.GetErasure() != nil && len(notice.About) > 0
}

// Entry returns the entry, without its ID and its day, which says that a list has all that an officer
// has given for the notice.
func (n Notice) Entry(city string) Entry {
	return Entry{Kind: Order, Of: n.About[0], Sums: []Sum{sumOf(city, "leaf", n.leaf)}}
}

// IsAbout reports whether the notice names one of some records.
func (n Notice) IsAbout(records ...string) bool {
	return slices.ContainsFunc(n.About, func(about string) bool { return slices.Contains(records, about) })
}

// Unknown returns those of some notices of which the list has no entry.
//
// Release 0.8.0 wrote no entry of the kind Order. Its other entries stand for the notices about their
// record that were signed on their day, or just after its end.
func (l *List) Unknown(notices []Notice) []Notice {
	type recordOn struct{ record, day string }
	hasOrder, hasErased := map[recordOn]bool{}, map[recordOn]bool{}
	for _, e := range l.All() {
		on := recordOn{e.Of, e.Day}
		hasOrder[on] = hasOrder[on] || e.Kind == Order
		hasErased[on] = hasErased[on] || e.Kind.IsErased()
	}

	orders := l.Index(Order)
	return slices.DeleteFunc(slices.Clone(notices), func(n Notice) bool {
		for _, record := range n.About {
			for _, at := range []time.Time{n.signedAt, n.signedAt.Add(-time.Hour)} {
				if on := (recordOn{record, at.UTC().Format(time.DateOnly)}); hasErased[on] && !hasOrder[on] {
					return true
				}
			}
		}
		return orders.Find(n.Entry(l.City).Sums) != nil
	})
}

// RecordsOf returns the records that some notices have erased from, each once. It leaves out a notice, such as
// one of change, that was about another of them.
func RecordsOf(notices []Notice) (records []string) {
	for _, takesNotices := range []bool{false, true} {
		for _, n := range notices {
			subject, _ := declaration.ParseSubject(n.About[0]) // What is no subject is listed as it stands.
			isNotice := subject.Kind == declaration.Notice
			if isNotice == takesNotices && !slices.Contains(records, n.About[0]) && (!isNotice || !n.IsAbout(records...)) {
				records = append(records, n.About[0])
			}
		}
	}
	return records
}
