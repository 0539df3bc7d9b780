package integration_test

import (
	"bytes"
	"crypto/rand"
	"encoding/json"
	"fmt"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/cli"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// An alliance is founded by the blocks of docs/alliance.md. Its secretariat asks for reports, two of
// the three cities answer, and the year's report says so.
func TestFoundedAllianceHoldsAYearlyRound(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	r := newGuideReader(t)
	_, err := exec.LookPath("curl")
	testenv.Require(t, "curl", err == nil, "the program curl")
	// A member that joins after a year is not asked about it, so the test must not straddle New Year.
	year := time.Now().UTC().Add(5 * time.Minute).Year()
	time.Sleep(time.Until(time.Date(year, time.January, 1, 0, 0, 0, 0, time.UTC)))
	port := localPorts(t, 4)
	r.swap("8100", strconv.Itoa(port))
	r.swap("2>&1 &", "2>&1 & echo $! >$city.pid")
	r.follow([]string{"docs/alliance.md"}, nil)
	r.swaps = nil

	root := filepath.Join(r.dir, "xx-secretariat", "root.json")
	members := []string{"xx-secretariat", "nl-kanaalstad", "jp-minato", "kr-busan"}
	site := func(i int) string { return fmt.Sprintf("http://localhost:%d", port+i) }
	publish := func(i int, record string) {
		r.enter(members[i], typed{script: fmt.Sprintf(`(cd %s.officer
			printf 'city: %[1]s\nnode: %s\nlanguage: en\n' >cityproof.yaml
			printf %q >record.yaml
			until curl -sf -o /dev/null %[2]s/log/final; do sleep 0.2; done
			cityproof publish record.yaml --root %[4]q --key cityproof/publisher.key --final --yes)`, members[i], site(i), record, root)}, "")
	}
	due := time.Now().UTC().AddDate(0, 0, 30).Format(time.DateOnly)
	publish(0, fmt.Sprintf("notice: report_request\nrequested_year: %d\ndue_on: %s\ntext: Tell us what you did.\n", year, due))
	for _, i := range []int{1, 2} {
		publish(i, fmt.Sprintf("notice: report\ntext: We took down the cameras.\nreport: {year: %d}\n", year))
	}
	publish(3, "declares_none: [FaceRecognition]\nsince: 2020\n")
	awaitPage(t, fmt.Sprintf("%s/en/reports?year=%d", site(3), year), "2 of 3")
	awaitPage(t, site(3)+"/en/", ">All 3<")

	office := filepath.Join(r.dir, "xx-secretariat.officer")
	desk := openDesk(&place{t: t, dir: office}, office, "--root", root, "--key", filepath.Join(office, "cityproof", "publisher.key"))
	awaitPage(t, fmt.Sprintf("%s/round?year=%d", desk, year), "Write a reminder")
	r.enter("a stranger", typed{
		script: fmt.Sprintf("cityproof alliance status --root %q\ncityproof audit --alliance --root %[1]q", root),
		answer: []string{"The secretariat is xx-secretariat.", "TRUE"},
	}, "")

	report := reportTomorrow(r, members, root, year)
	got := fmt.Sprint(report.Round.Members, report.Scorecard.Cities)
	const want = "[{kr-busan awaited} {nl-kanaalstad answered} {jp-minato answered}] [{jp-minato} {kr-busan} {nl-kanaalstad}]"
	if _, isNamed := report.Secretariat[members[0]]; got != want || !isNamed {
		t.Errorf("the year's report has %s and the secretariat %v, want %s and %s", got, report.Secretariat, want, members[0])
	}
}

// yearsReport is what alliance report --json prints.
type yearsReport struct {
	Round struct {
		Members []struct{ City, State string }
	}
	Scorecard   struct{ Cities []struct{ City string } }
	Secretariat map[string]any
}

// reportTomorrow lets a day pass and makes the year's report.
// For that the nodes start again, with a clock and with anchors that don't take an hour.
func reportTomorrow(r *guideReader, members []string, root string, year int) (report yearsReport) {
	const day = 24 * time.Hour
	t, clock := r.t, filepath.Join(r.dir, "clock")
	noError(t, app.SetClock(clock, 0))
	r.enter("the operators", typed{script: "for city in " + strings.Join(members, " ") + `; do
		kill $(cat $city.pid)
		echo 'anchor: {interval: 2s}' >>$city/node.yaml
		(until cityproof-node run --config $city/node.yaml --clock clock; do sleep 0.2; done) </dev/null >$city.log 2>&1 &
		done`}, "")
	ask := func() (code int) {
		time.Sleep(500 * time.Millisecond) // Each try reads all logs.
		var out bytes.Buffer
		code = cli.Main(t.Context(), &app.App{
			In: strings.NewReader(""), Out: &out, Err: t.Output(), Rand: rand.Reader,
			Now:    func() time.Time { return time.Now().Add(day) },
			Getenv: func(name string) string { return map[string]string{"HOME": r.dir}[name] },
		}, []string{"alliance", "report", strconv.Itoa(year), "--root", root, "--json"})
		if report = (yearsReport{}); out.Len() > 0 {
			noError(t, json.Unmarshal(out.Bytes(), &report))
		}
		return code
	}
	until(t, "the admissions have today's date", func() bool {
		ask()
		return len(report.Scorecard.Cities)+len(report.Secretariat) == len(members)
	})
	noError(t, app.SetClock(clock, day))
	until(t, "all logs have reached the next day", func() bool { return ask() == 0 })
	return report
}
