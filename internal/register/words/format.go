package words

import (
	"strconv"
	"time"

	"golang.org/x/text/language"
	"golang.org/x/text/language/display"

	"github.com/cityproof/cityproof/internal/register/declaration"
)

// Number writes n with the language's separator of thousands.
func (l *Language) Number(n int) string { return l.numbers.Sprint(n) }

// Tenths writes a number with one decimal.
func (l *Language) Tenths(x float64) string { return l.numbers.Sprintf("%.1f", x) }

// Date writes YYYY, YYYY-MM or YYYY-MM-DD in words: "14 November 2026". It returns other text
// unchanged.
func (l *Language) Date(s string) string {
	d, err := declaration.ParseDate(s)
	if err != nil || d.Month == 0 {
		return s
	}
	day, month, year := strconv.Itoa(d.Day), l.Text("format.month."+strconv.Itoa(d.Month)), strconv.Itoa(d.Year)
	switch d.Day {
	case 0:
		return l.Text("format.month", "month", month, "year", year)
	case 1:
		day = l.Text("format.first_day")
	}
	return l.Text("format.day", "day", day, "month", month, "year", year)
}

// Day writes the day of t in UTC.
func (l *Language) Day(t time.Time) string { return l.Date(t.UTC().Format(time.DateOnly)) }

// Time writes t as "14 November 2026, 09:12 UTC".
func (l *Language) Time(t time.Time) string {
	return l.Text("format.time", "day", l.Day(t), "time", t.UTC().Format("15:04"))
}

// Duration writes an ISO 8601 duration in words: "P28D" is "28 days", with a no-break space.
// It returns other text unchanged.
func (l *Language) Duration(s string) string {
	d, err := declaration.ParseDuration(s)
	if err != nil {
		return s
	}
	var text string
	for i, p := range d {
		switch part := l.Text("format."+p.Unit, "n", p.Count); i {
		case 0:
			text = part
		case len(d) - 1:
			text = l.Text("format.duration.and", "larger", text, "smaller", part)
		default:
			text = l.Text("format.duration.comma", "larger", text, "smaller", part)
		}
	}
	return text
}

// countryNames lists only the dictionaries in use, because all of them take megabytes.
var countryNames = map[string]*display.Dictionary{
	"en": display.English, "nl": display.Dutch, "fr": display.French, "ar": display.Arabic,
	"es": display.Spanish, "ja": display.Japanese, "zh": display.SimplifiedChinese, "ko": display.Korean,
}

// LanguageName returns the name of the language with a tag. It returns an unknown tag unchanged.
func (l *Language) LanguageName(tag string) string {
	if parsed, err := language.Parse(tag); err == nil {
		if name := countryNames[l.tag].Languages().Name(parsed); name != "" {
			return name
		}
	}
	return tag
}

// Country returns the name of an ISO 3166-1 country. It returns an unknown code unchanged.
func (l *Language) Country(code string) string {
	if region, err := language.ParseRegion(code); err == nil && region.IsCountry() {
		if name := countryNames[l.tag].Regions().Name(region); name != "" {
			return name
		}
	}
	return code
}
