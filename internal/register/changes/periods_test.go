package changes

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
)

// onDevices returns the data use that an import makes of a list whose places have these numbers of days.
// A question mark is a place without a period.
func onDevices(days string) string {
	l, items := words.English(), ""
	for _, n := range strings.Fields(strings.TrimSuffix(days, "?")) {
		what := l.Text("import.kept")
		if strings.Contains(days, " ") {
			what = l.Text("import.kept.some", "period", l.Duration("P"+n+"D"))
		}
		items += keeps(what, "P"+n+"D")
	}
	return use(items)
}

func periodChanges(all []Change) string {
	var told []string
	for _, c := range all {
		if c.Field == "data_use.retention" {
			told = append(told, fmt.Sprintf("%s %s>%s", c.Effect, c.Old.Code, c.New.Code))
		}
	}
	return strings.Join(told, ", ")
}

func TestShorteningOneOfSeveralPeriodsWeakensNothingForReaders(t *testing.T) {
	for _, c := range []struct {
		name, old, new, want string
		weakensForRules      bool
	}{
		{"one period is shortened", onDevices("30 14"), onDevices("20 14"), "STRENGTHENS P30D>P20D", false},
		{"all devices get the shorter one", onDevices("30 14"), onDevices("14"), "STRENGTHENS P30D>P14D", true},
		{"one device gets a shorter one than all", onDevices("30"), onDevices("30 14"), "STRENGTHENS P30D>P14D", true},
		{"both are shortened and change places", onDevices("30 14"), onDevices("10 20"), "STRENGTHENS P30D>P20D, STRENGTHENS P14D>P10D", true},
		{"a new shortest one comes", onDevices("30 14"), onDevices("30 14 7"), "NEUTRAL >P7D", true},
		{"one between the others comes", onDevices("30 14"), onDevices("30 20 14"), "NOT_COMPARED >P20D", true},
		{"the longest of three goes", onDevices("30 20 14"), onDevices("20 14"), "NOT_COMPARED P30D>", true},
		{"the longest may have become a gap", onDevices("30 14"), onDevices("14 ?"), "NOT_COMPARED P30D>", true},
		{"one period is lengthened", onDevices("30 14"), onDevices("30 20"), "WEAKENS P14D>P20D", true},
		{"all devices get the longer one", onDevices("30 14"), onDevices("30"), "WEAKENS P14D>P30D", true},
		{"one device gets a longer one than all", onDevices("14"), onDevices("30 14"), "WEAKENS P14D>P30D", true},
		{"a new longest one comes", onDevices("30 14"), onDevices("60 30 14"), "WEAKENS >P60D", true},
		{"the shortest of three goes", onDevices("30 20 14"), onDevices("30 20"), "WEAKENS P14D>", true},
		{"items of one name change places", use(keeps("video", "P30D") + keeps("video", "P14D")), use(keeps("video", "P10D") + keeps("video", "P20D")),
			"STRENGTHENS P30D>P20D, STRENGTHENS P14D>P10D", true},
		{"names still tell items apart", use(keeps("video", "P30D") + keeps("plates", "P14D")), use(keeps("video", "P10D") + keeps("plates", "P20D")),
			"WEAKENS P14D>P20D, STRENGTHENS P30D>P10D", true},
		{"other data still weaken", onDevices("30"), strings.Replace(onDevices("30"), "retention{", keeps("faces", "P1D")+"retention{", 1), "WEAKENS >P1D", true},
	} {
		t.Run(c.name, func(t *testing.T) {
			s, h := &declaration.Statement{Operation: declaration.Amend}, Alone{Old: body(t, c.old)}
			if got := periodChanges(Explain(s, body(t, c.new), h)); got != c.want {
				t.Errorf("readers are told %s, want %s", got, c.want)
			}

			ruled := AsRuled(s, body(t, c.new), h)
			if got := slices.ContainsFunc(ruled, func(c Change) bool { return c.Effect == Weakens }); got != c.weakensForRules {
				t.Errorf("the rules get %s, which would change a published score", periodChanges(ruled))
			}
		})
	}
}

func TestAPeriodOfSomeDevicesIsToldAsSuch(t *testing.T) {
	for days, want := range map[string]string{
		"20 14": "Saltmere keeps the data of some devices of “Video” 20 days instead of 30",
		"14":    "Saltmere keeps the data of some devices of “Video” 14 days instead of 30",
		"14 ?":  "Saltmere no longer says that it keeps the data of some devices of “Video” 30 days",
	} {
		all := Explain(&declaration.Statement{Operation: declaration.Amend}, body(t, onDevices(days)), Alone{Old: body(t, onDevices("30 14"))})
		if len(all) != 1 {
			t.Fatalf("%s: got %d changes, want 1", days, len(all))
		}
		got := words.Typed(all[0].Sentence(words.English(), words.Plain("Saltmere")).String())
		if strings.ReplaceAll(got, "\u00a0", " ") != want {
			t.Errorf("%s: the sentence is %q, want %q", days, got, want)
		}
	}
}
