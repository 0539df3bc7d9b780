package desk

import (
	"net/http"
	"slices"

	"github.com/cityproof/cityproof/internal/office/erasure"
)

// erasureResult is what the desk remembers of an order until it ends. The words are in no address and no file.
type erasureResult struct {
	traces erasure.Traces
	words  string
	// isDue says that the order has waited, and that its result has not been shown.
	isDue bool
	// awaits says what its end has last waited for in vain, and isPartial that only its first batches were signed.
	awaits    error
	isPartial bool
}

// erasedPage is the data of templates/erased.html.
type erasedPage struct {
	*erasePage
	Files   []string
	IsWhole bool
	// Words and Bundles fill in the form that deletes those files at a served desk.
	Words   string
	Bundles []string
}

// resultOfErasure returns what the desk remembers of the last order about a record.
func resultOfErasure(d *Desk, subject string) *erasureResult {
	if d.erasures == nil {
		d.erasures = map[string]*erasureResult{}
	}
	if d.erasures[subject] == nil {
		d.erasures[subject] = &erasureResult{}
	}
	return d.erasures[subject]
}

// showResult says that the erasure is in the log, and lists the folder's files that still have its text.
func (p *erasePage) showResult(found *erasure.Found) error {
	result := resultOfErasure(p.desk, p.Subject)
	result.isDue = false
	traces := result.traces
	if traces.Bodies == nil { // The desk was started again since she signed.
		traces.List, _ = p.desk.folder().StopList(p.CityID()).Read() // Signing reports damage.
		for _, r := range found.Revisions {
			if r.Ordered != nil {
				traces.Bodies = append(traces.Bodies, r.Statement.BodySHA256)
			}
		}
	}
	for _, r := range found.Revisions { // A colleague may have published the words since her search.
		if r.IsPublic() && r.HasWholeWords {
			p.versionOf(r).Sentences = r.Sentences
			p.Missed = append(p.Missed, p.versionOf(r))
		}
	}

	page := &erasedPage{erasePage: p, Words: result.words}
	page.Files, page.IsWhole = traces.Search(p.desk.folder())
	if len(page.Files) == 0 && page.IsWhole { // The words were kept only to find those files.
		delete(p.desk.erasures, p.Subject)
	}
	for _, file := range page.Files {
		page.Bundles = append(page.Bundles, bundleOf(file))
	}
	page.Bundles = slices.Compact(page.Bundles)
	return p.show(http.StatusOK, "erased", p.Say("stop.done"), page)
}
