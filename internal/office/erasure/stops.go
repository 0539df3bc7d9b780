package erasure

import (
	"slices"

	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/stoplist"
	"github.com/cityproof/cityproof/internal/register/words"
)

// stopsOf returns the entries that an order adds to the stop list: one for each record that loses the
// words, and one for each system or data use that goes as a whole.
func stopsOf(found *Found, o Order) (stops []stoplist.Entry) {
	for _, r := range o.Erase {
		city, subject := r.Statement.City, r.Statement.Subject.String()
		isQuote := isNoticeOfChange(r.Body) && slices.ContainsFunc(o.Erase, func(other *Revision) bool { // That one gets the entry.
			return other.HasWholeWords && !isNoticeOfChange(other.Body)
		})
		if e, ok := stoplist.WordsEntry(city, subject, found.words); ok && r.HasWholeWords && !isQuote {
			if r.newSource != "" { // By this, an update still finds the record's row.
				e.Sums = append(e.Sums, stoplist.SourceSums(city, r.Body)...)
			}
			stops = append(stops, e)
		}
		isRow := slices.Contains([]declaration.Kind{declaration.Deployment, declaration.DataUse, declaration.Service}, r.Statement.Subject.Kind)
		if sums := stoplist.RecordSums(city, r.Body); sums != nil && isRow && goesWhole(found, o, r) {
			if len(r.Body.GetDeployment().GetSites())+len(declaration.SiteLists(r.Body)) > 0 || declaration.WithholdsSites(r.Body) {
				sums = append(sums, stoplist.HadPlaces(city)...)
			}
			stops = append(stops, stoplist.Entry{Kind: stoplist.Record, Of: subject, Sums: sums})
		}
	}
	return stops
}

// goesWhole reports whether nothing will be left of the newest revision of r's record.
func goesWhole(found *Found, o Order, r *Revision) bool {
	newest := r
	for _, other := range found.Revisions {
		if other.Statement.Subject == r.Statement.Subject && other.Statement.Revision > newest.Statement.Revision {
			newest = other
		}
	}
	return !newest.IsPublic() || slices.Contains(o.Erase, newest) && !slices.Contains(o.Keep, newest)
}

// SayKind says what an entry of the stop list stops.
func SayKind(l *words.Language, kind stoplist.Kind) words.Phrase {
	switch kind {
	case stoplist.Words:
		return l.Say("stop.kind.words")
	case stoplist.Record:
		return l.Say("stop.kind.record")
	case stoplist.Row, stoplist.RuledRow:
		return l.Say("stop.kind.row")
	case stoplist.Value:
		return l.Say("stop.kind.value")
	}
	return words.Own(string(kind), "en") // A later release has made it.
}
