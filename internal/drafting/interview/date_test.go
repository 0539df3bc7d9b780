package interview

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

func cityIn(country string) *City {
	c := newCity()
	c.Workspace.City, c.Workspace.Country = "", country
	return c
}

func TestDates(t *testing.T) {
	const noDate = "Write the date"
	for _, c := range [][3]string{
		{"NL", "4/3/2026", "2026-03-04"}, {"US", "4/3/2026", "2026-04-03"}, {"US", "4.3.26", "2026-04-03"},
		{"NL", "4 3 2026", "2026-03-04"}, {"DK", "4/3-2026", "2026-03-04"}, {"NL", "3/2026", "2026-03"},
		{"JP", "26/3/4", "2026-03-04"}, {"KR", "2026. 3. 4.", "2026-03-04"}, {"TW", "115/3/4", "2026-03-04"},
		{"JP", "令和８年３月４日", "2026-03-04"}, {"JP", "令和元年5月1日", "2019-05-01"}, {"JP", "H31.4.30", "2019-04-30"},
		{"", "March 1st, 2027", "2027-03-01"}, {"", "2021", "2021"}, {"", "1899-12-31", "1899-12-31"},
		{"EG", "٤\u200f/٣\u200f/٢٠٢٦", "2026-03-04"}, {"US", "20260304", "2026-03-04"},
		{"CA", "14/07/2025", "2025-07-14"}, {"CA", "3/3/2026", "2026-03-03"},

		{"CA", "4/3/2026", "Do you mean 4 March 2026 or 3 April 2026?"},
		{"", "01.03.2023", "Do you mean 1 March 2023 or 3 January 2023?"},
		{"JP", "4/3/2026", "Do you mean 4 March 2026 or 3 April 2026?"},
		{"JP", "08.03.04", "Do you mean 4 March 2008 or 4 March 2026?"},
		{"JP", "8.3.4", "Do you mean 4 March 2026?"},
		{"ZA", "26/03/04", "Do you mean 26 March 2004 or 4 March 2026?"},
		{"NL", "7/14/2025", "Do you mean 14 July 2025?"},
		{"US", "14/7/2025", "Do you mean 14 July 2025?"},

		{"NL", "14/13/2025", noDate}, {"NL", "Mrach 2027", noDate}, {"NL", "30 February 2027", noDate},
		{"FR", "1 jui 2027", noDate}, {"NL", "46000", noDate}, {"NL", "201003", noDate}, {"NL", "4/3", noDate},
		{"NL", "4 March", noDate}, {"JP", "令和元年4月1日", noDate},
	} {
		b := &Batch{city: cityIn(c[0]), l: words.English()}
		got := b.city.parseDate(c[1])
		if got == "" {
			if got = b.sayProblem(wrongDate, c[1:2]).String(); strings.HasPrefix(got, c[2]) {
				continue
			}
		}
		if got != c[2] {
			t.Errorf("in %q, %q gives %q, want %q", c[0], c[1], got, c[2])
		}
	}
}

// A day is read back from each way in which its country writes it, and from the desk's own words in
// each language. Where both orders are common, it is read rightly or not at all.
func TestEveryDayIsReadAsItsCountryWritesIt(t *testing.T) {
	testenv.Variant(t)
	const seed = 43
	r := rand.New(rand.NewPCG(seed, seed))
	dayFirst := []string{"2/1/2006", "02-01-2006", "2.1.2006", "2. 1. 2006", "02/01/06", "2 Jan 2006"}
	monthFirst := []string{"1/2/2006", "01-02-2006", "1/2/06", "January 2, 2006"}
	yearFirst := []string{"2006/1/2", "2006. 1. 2.", "2006年1月2日", "2006년 1월 2일", "06.01.02"}
	layouts := map[string][]string{"NL": dayFirst, "EG": dayFirst, "US": monthFirst, "JP": yearFirst, "KR": yearFirst}
	either := cityIn("CA")
	for range 200 {
		day := time.Date(2020, time.January, 1+r.IntN(29*365), 0, 0, 0, 0, time.UTC)
		want, zero := day.Format(time.DateOnly), []rune("0٠۰０")[r.IntN(4)]
		inDigits := func(c rune) rune {
			if '0' <= c && c <= '9' {
				return c - '0' + zero
			}
			return c
		}
		for country, own := range layouts {
			texts := []string{want, fmt.Sprintf("令和%d年%d月%d日", day.Year()-2018, day.Month(), day.Day())}
			for _, tag := range words.Tags() {
				texts = append(texts, words.In(tag).Date(want))
			}
			for _, layout := range own {
				texts = append(texts, day.Format(layout))
			}
			city := cityIn(country)
			for _, text := range texts {
				text = strings.Map(inDigits, text)
				if got := city.parseDate(text); got != want {
					t.Fatalf("seed %d: in %s, %q is read as %q, want %s", seed, country, text, got, want)
				}
				if got := either.parseDate(text); got != want && got != "" {
					t.Fatalf("seed %d: in CA, %q is guessed to be %s, and means %s", seed, text, got, want)
				}
			}
		}
	}
}
