package integration_test

import (
	"bytes"
	"context"
	"crypto/rand"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/cli"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/operate"
	"github.com/cityproof/cityproof/internal/node/pilot"
)

// walkAge is how long ago the walk's towns joined and published. Duties that they ignored are overdue by now.
const walkAge = 200 * 24 * time.Hour

// walker does the jobs of a walkPlan in a pilot of its own.
type walker struct {
	*largeTown
	bench  *testing.B // of the whole walk. During a job, t is that job's.
	people map[string]*walkPerson
	values map[string]string // of $NAME in the plan

	costs     map[string]effort // by the job's name
	downloads []string          // the paths that the site has offered
}

// walkPerson is somebody with a folder, which is also her home.
type walkPerson struct {
	dir       string
	deskFlags []string
	// skippedFirst are the jobs of her first errand that are still to be done.
	skippedFirst []walkJob

	desk        string // its address, once it is open
	deskProcess int
	page        deskPage // the last that it has shown
}

func newWalker(b *testing.B, plan *walkPlan, systems int) *walker {
	town := &largeTown{country: &country{pilotServer: newPilot(b)}, id: "nl-town", rows: systems}
	town.countRequests()
	now := time.Now().UTC()
	w := &walker{
		largeTown: town,
		bench:     b,
		costs:     map[string]effort{},
		people: map[string]*walkPerson{
			"town":        {dir: town.file("town")},
			"neighbour":   {dir: town.file("neighbour")},
			"newcomer":    {dir: town.file("newcomer")},
			"reader":      {dir: town.file("reader")},
			"secretariat": {dir: pilot.Workspace(town.dir), deskFlags: []string{"--root", "root.json", "--key", "keys/officer-1.key"}},
		},
		values: map[string]string{
			"URL":       town.url,
			"PILOT":     town.dir,
			"YEAR":      fmt.Sprint(now.AddDate(0, 0, -1).Year()),
			"YESTERDAY": now.AddDate(0, 0, -1).Format(time.DateOnly),
			"TOLD":      now.AddDate(0, 0, -20).Format(time.DateOnly),
			"PAST":      now.AddDate(0, 0, -60).Format(time.DateOnly),
			"FUTURE":    now.AddDate(0, 0, 60).Format(time.DateOnly),
		},
	}

	w.must(0, cityproofNode, append([]string{"pilot", "--name", "Harbour towns", "--url", w.url, "--dir", w.dir, "--no-start"}, w.flags...)...)
	w.writeFiles(plan)
	w.playPast(plan)
	return w
}

func (w *walker) expand(text string) string {
	return os.Expand(text, func(name string) string { return w.values[name] })
}

func (w *walker) writeFiles(plan *walkPlan) {
	lines := strings.SplitAfter(longSystems(2*w.rows), "\n")
	header, published, further := lines[0], lines[1:1+w.rows], lines[1+w.rows:]
	changed := header
	places := "camera_id,location,longitude,latitude\n"
	for i, row := range published {
		if i%10 == 9 {
			row = strings.Replace(row, ",The ", ",Since May the ", 1)
		}
		changed += row
		places += fmt.Sprintf("c%d,Quay %[1]d,%.4f,%.4f\n", i+1, 4.8+float64(i%60)/1000, 52.3+float64(i/60)/1000)
	}

	files := map[string]string{
		"town/systems.csv":       header + strings.Join(published, ""),
		"town/changed.csv":       changed,
		"town/further.csv":       "System,Summary,Aim,Status,Lawful basis\n" + strings.Join(further, ""),
		"town/cameras.csv":       places,
		"town/systems.yaml":      longSystemsMapping,
		"neighbour/systems.csv":  header + strings.Join(published[:w.rows/10], ""),
		"neighbour/systems.yaml": longSystemsMapping,
	}
	for name, content := range plan.Files {
		files[name] = w.expand(content)
	}
	for _, who := range w.people {
		noError(w.t, os.MkdirAll(who.dir, 0o700))
	}
	for name, content := range files {
		noError(w.t, os.WriteFile(w.file(name), []byte(content), 0o600))
	}
}

// playPast runs the pilot with its clock set back, and then starts it with today's.
func (w *walker) playPast(plan *walkPlan) {
	clock := w.file("clock")
	startAt := func(ago time.Duration) {
		noError(w.t, app.SetClock(clock, -ago))
		w.launchAs([]string{"run", "--config", w.config, "--clock", clock})
		w.await("/log/final", "")
		w.settle()
	}

	startAt(walkAge)
	for _, e := range plan.Earlier {
		w.t.Chdir(w.people[e.Who].dir)
		for _, j := range e.Jobs {
			w.runEarlier(w.people[e.Who], j)
		}
	}
	w.stop()
	startAt(walkAge - 24*time.Hour) // A start dates what was published.
	w.stop()

	w.start()
	w.awaitFinal(w.id)
	w.settle()
}

// runEarlier runs a command in this process, because the programs have no flag for their clock.
func (w *walker) runEarlier(who *walkPerson, j walkJob) {
	words := strings.Fields(w.expand(j.Run))
	main := cli.Main
	if words[0] == "cityproof-node" {
		main = func(ctx context.Context, a *app.App, args []string) int { return operate.Main(ctx, a, args) }
	}

	var out bytes.Buffer
	code := main(w.t.Context(), &app.App{
		In: strings.NewReader(""), Out: &out, Err: &out, Rand: rand.Reader,
		Now:    func() time.Time { return time.Now().Add(-walkAge) },
		Getenv: lookUpIn(w.commandOf(who, words...).Env),
	}, words[1:])
	if code != 0 {
		w.t.Fatalf("%s: exit code %d\n%.2000s", j.Run, code, &out)
	}
	w.checkAnswer(j, out.String())
}

// commandOf prepares a program in somebody's folder, without the tests' settings of Go's runtime.
func (w *walker) commandOf(who *walkPerson, words ...string) *exec.Cmd {
	own := &place{dir: who.dir}
	cmd := own.command(w.bench.Context(), filepath.Join(filepath.Dir(w.program), words[0]), words[1:]...)
	cmd.Env = append(cmd.Env, "GOGC=", "GOMAXPROCS=", "BROWSER=true", "XDG_CACHE_HOME=")
	return cmd
}

// openDesk starts somebody's desk, unless it runs.
func (w *walker) openDesk(who *walkPerson) {
	if who.desk != "" {
		return
	}
	cmd := w.commandOf(who, append([]string{"cityproof", "desk", "."}, who.deskFlags...)...)
	printed, err := cmd.StdoutPipe()
	noError(w.t, err)
	noError(w.t, cmd.Start())
	w.bench.Cleanup(func() { _ = cmd.Wait() }) // The benchmark's end kills it.
	who.desk = deskAddress(w.t, printed)
	who.deskProcess = cmd.Process.Pid
}
