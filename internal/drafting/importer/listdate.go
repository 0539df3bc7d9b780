package importer

import (
	"cmp"

	"github.com/cityproof/cityproof/internal/register/declaration"
)

// noteDate notes the day or year for which a row says that it holds. That is never a draft's
// effective_on: O-24 would call such a revision late.
func (im *importer) noteDate(date string) {
	if _, err := declaration.ParseDate(date); err == nil {
		im.newestDate = max(im.newestDate, date)
	}
}

// listDate returns Report.Dated. ofFile is the day that the file states, or zero.
func (im *importer) listDate(ofFile declaration.Date) string {
	if day := cmp.Or(im.opt.Retrieved, ofFile); day != (declaration.Date{}) {
		return day.String()
	}
	return im.newestDate
}
