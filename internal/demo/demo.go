package demo

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/drafting/importer"
)

// Options of a demo.
type Options struct {
	// Dir keeps the data; empty: a temporary folder that is removed at the end.
	Dir string
	// Port is the first port, of two for each node; 0: free ones.
	Port int
	// Cities is how many cities there are beside the secretariat; default 12.
	Cities int
	// ExtraLogs are verifier keys of further logs that all nodes witness.
	ExtraLogs []string
	// Once ends after everything was verified, instead of serving on.
	Once bool
	// Open shows the home page in a browser as soon as it has records. Once overrules it.
	Open bool
	// Import lists further registers to publish, as FORMAT=FILE.
	Import []string
	// Out receives the demo's progress. The whole story goes into story.txt in Dir.
	Out io.Writer
	// Node is the program to run as node, with its first arguments; default: this
	// one.
	Node []string
}

// Run runs the demo. It returns an error if any step does not end as expected.
func Run(ctx context.Context, opts Options) (err error) {
	if opts.Dir == "" {
		if opts.Dir, err = os.MkdirTemp("", "cityproof-demo-"); err != nil {
			return err
		}
		defer func() { err = errors.Join(err, os.RemoveAll(opts.Dir)) }()
	}
	if opts.Dir, err = filepath.Abs(opts.Dir); err != nil {
		return err
	}
	if err = os.MkdirAll(opts.Dir, 0o700); err != nil {
		return err
	}
	story, err := os.OpenFile(filepath.Join(opts.Dir, "story.txt"), os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o600)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, story.Close()) }()
	d := &demo{opts: opts, story: story, now: time.Now, today: time.Now().UTC().Truncate(day), release: func() {}}
	defer func() { d.release() }()
	if err = d.prepare(ctx); err != nil {
		return err
	}
	defer func() { err = errors.Join(err, d.stopAll()) }()
	if err = d.reachToday(ctx); err != nil {
		return interrupted(ctx, err)
	}
	failed := d.show(ctx)
	if failed == nil {
		d.progress("Staged: %s signed two histories of its log, and the others proved it.", d.liar().name)
	}
	if opts.Once || ctx.Err() != nil {
		return interrupted(ctx, failed)
	}
	if failed != nil {
		d.progress("A closing check FAILED, and those after it were not made:\n%s", strings.TrimSpace(failed.Error()))
	}
	office := d.members[0]
	home := office.url() + "/"
	d.say("\nTo publish as the secretariat, add these flags to a command. Each city has the\nsame files in its own folder, and its address above.\n")
	d.say("  --root %s \\\n  --workspace %s \\\n  --key %s --node %s", d.rootFile(), filepath.Join(office.declarations(), "cityproof.yaml"), office.officer(), office.url())
	fmt.Fprintf(opts.Out, lastScreen, story.Name(), home, d.deskCommand(office))
	return errors.Join(failed, d.ended(ctx))
}

// interrupted replaces an error that Ctrl-C has caused.
func interrupted(ctx context.Context, err error) error {
	if err != nil && ctx.Err() != nil {
		return app.Refused(errors.New("the demo was stopped before its end"), "run it again; if its year was still playing, a --dir must be a new one")
	}
	return err
}

// reachToday plays the year unless the folder has it, and starts the nodes on the real clock.
func (d *demo) reachToday(ctx context.Context) error {
	d.city = d.members[1]
	if d.fresh {
		if err := d.playYear(ctx); err != nil {
			return err
		}
	}
	if err := d.startAll(ctx, func(m *member) []string { return []string{"--config", m.config()} }); err != nil {
		return err
	}
	if err := d.describe(); err != nil || d.fresh {
		return err
	}
	return d.openSite(ctx, "Checking it again. Meanwhile you can read it at")
}

// openSite waits until the secretariat's site lists a record, prints its address, and opens it.
// Scripts take the words "home page" for the demo's end, so the line must not have them.
func (d *demo) openSite(ctx context.Context, line string) error {
	home := d.members[0].url() + "/"
	err := d.until(ctx, "the site's first record", func(ctx context.Context) (bool, error) {
		page, _, err := fetch(ctx, http.MethodGet, home+"en/records", nil)
		return bytes.Contains(page, []byte(`href="/en/records/`)), err
	})
	if err != nil {
		return err
	}
	if d.progress("%s %s", line, home); d.opts.Open && !d.opts.Once {
		app.OpenBrowser(home)
	}
	return nil
}

// lastScreen takes the story's file, the home page and the command for a desk.
const lastScreen = `Every step, with its commands, is in %s

The alliance goes on until you press Ctrl-C. Its home page is

  %s

Four things to try:
  1. Search for "square", open the cameras, and press "Check in this browser".
  2. See who has weakened a promise: %[2]schanges
  3. See what the cities were asked: %[2]spromises
  4. Open the secretariat's desk, where it writes and signs, from another terminal:
     %[3]s
`

// deskCommand returns the command that opens a member's desk.
func (d *demo) deskCommand(m *member) string {
	return fmt.Sprintf("cityproof desk %s --root %s --key %s --node %s",
		app.ShellWord(m.declarations()), app.ShellWord(d.rootFile()), app.ShellWord(m.officer()), m.url())
}

type demo struct {
	opts    Options
	story   io.Writer
	today   time.Time        // midnight, UTC
	now     func() time.Time // the clock of nodes and commands
	members []*member
	city    *member // the city that the journalist looks at
	fresh   bool    // the folder is new: nothing is published yet
	release func()  // releases the ports
}

// say adds a line to the story.
func (d *demo) say(format string, args ...any) { fmt.Fprintf(d.story, format+"\n", args...) }

// progress prints a line. All of them and lastScreen must fit into 24 lines.
func (d *demo) progress(format string, args ...any) { fmt.Fprintf(d.opts.Out, format+"\n", args...) }

// show plays an officer, a journalist and a lying city, in that order.
func (d *demo) show(ctx context.Context) error {
	d.say("\nIt is today. The nodes now run on the real clock:")
	for _, m := range d.members {
		d.say("  %-19s  %s  process %d", m.id, m.url(), m.process.cmd.Process.Pid)
	}
	// The fork comes last, so a folder without its proof may hold receipts that are not final.
	if proofs, _ := d.known(ctx, d.city); len(proofs) == 0 {
		if err := d.renewReceipts(ctx); err != nil {
			return err
		}
	}
	if d.fresh {
		if err := d.importRegisters(ctx); err != nil {
			return err
		}
	}
	receipts, err := receiptsIn(d.opts.Dir)
	if err != nil {
		return err
	}
	if len(receipts) == 0 {
		return errors.New("there are no receipts: give --dir a new folder")
	}
	d.say("\nA journalist checks all %d receipts offline, against root.json alone:", len(receipts))
	start := time.Now()
	if err := d.quiet(ctx, slices.Concat([]string{"verify", "--root", d.rootFile()}, receipts)...); err != nil {
		return err
	}
	d.say("  all true and final, in %v.", time.Since(start).Round(time.Millisecond))
	if err := d.forge(ctx, receipts[0]); err != nil {
		return err
	}
	d.progress("All %d receipts are true and final, and a forged one was refused.", len(receipts))
	d.say("\nA resident fetches the report of an assessment; it is the file that was signed for:")
	if err := d.run(ctx, 0, "show", "sluisplein-pia", "--node", d.city.url(), "--trust", d.city.trust(),
		"--attachments", filepath.Join(d.opts.Dir, "files")); err != nil {
		return err
	}
	d.say("\nThe journalist audits the city's whole log, from the copy that another city keeps:")
	if err := d.run(ctx, 0, "audit", d.copyOf(d.city, d.members[2]), "--trust", d.city.trust()); err != nil {
		return err
	}
	d.progress("The log of %s passed an audit from another city's copy.", d.city.name)
	if err := d.showAbsence(ctx); err != nil {
		return err
	}
	if err := d.showRecount(ctx); err != nil {
		return err
	}
	return d.showFork(ctx)
}

// showAbsence writes and verifies a dossier of the time before the city declared its drone. An anchor must lie between the two, and
// the demo's logs have anchors only on the days on which they publish.
func (d *demo) showAbsence(ctx context.Context) error {
	if !d.fresh {
		return nil
	}
	file := filepath.Join(d.opts.Dir, "dossier.html")
	d.say("\nA lawyer proves what a city had not declared forty days ago:")
	if err := d.run(ctx, 0, "dossier", d.city.id, "--absent", "unmanned_aircraft_system", "--on", d.today.AddDate(0, 0, -40).Format(time.DateOnly),
		"--root", d.rootFile(), "--out", file); err != nil {
		return err
	}
	return d.quiet(ctx, "verify", "--root", d.rootFile(), file)
}

// copyOf returns the URL at which mirror serves the log of m.
func (d *demo) copyOf(m, mirror *member) string {
	return client.MirrorURL(mirror.url(), m.origin())
}

// importRegisters publishes the registers of Options.Import.
func (d *demo) importRegisters(ctx context.Context) error {
	at := append(d.asOfficer(d.city), "--final", "--wait", longestWait.String())
	workspace := filepath.Join(d.city.declarations(), "cityproof.yaml")
	for i, spec := range d.opts.Import {
		format, file, ok := strings.Cut(spec, "=")
		if !ok {
			return fmt.Errorf("--import %s: want FORMAT=FILE", spec)
		}
		drafts := filepath.Join(d.opts.Dir, fmt.Sprintf("import-%d.jsonl", i+1))
		d.progress("Importing %s.", file)
		d.say("\nThe city imports its existing register:")

		args := []string{"import", format, file, "--out", drafts, "--workspace", workspace}
		if format == importer.Table { // The flag asks for every row, and only this machine can reach the demo.
			mapping := filepath.Join(d.opts.Dir, "public.yaml")
			if err := os.WriteFile(mapping, []byte("public: file\n"), 0o600); err != nil {
				return err
			}
			args = append(args, "--mapping", mapping)
		}

		if err := d.run(ctx, 0, args...); err != nil {
			return err
		}
		if err := d.run(ctx, 0, slices.Concat([]string{"publish", drafts, "--workspace", workspace}, at)...); err != nil {
			return err
		}
	}
	return nil
}

// receiptsIn returns the receipt files below dir.
func receiptsIn(dir string) ([]string, error) {
	var out []string
	err := filepath.WalkDir(dir, func(path string, _ fs.DirEntry, err error) error {
		if filepath.Ext(path) == ".receipt" {
			out = append(out, path)
		}
		return err
	})
	return out, err
}

// forge changes one letter of what a receipt says, and shows that it no longer
// verifies.
func (d *demo) forge(ctx context.Context, file string) error {
	b, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	r, err := receipt.Parse(b)
	if err != nil {
		return err
	}
	at := strings.Index(string(b), string(r.Body)) + len(r.Body)/2
	b[at] ^= 1
	forged := filepath.Join(d.opts.Dir, "forged.receipt")
	if err = os.WriteFile(forged, b, 0o644); err != nil { //nolint:gosec // nothing in it is secret
		return err
	}
	d.say("\nSomebody changes one letter of a receipt:")
	err = d.run(ctx, 1, "verify", "--root", d.rootFile(), forged)
	return errors.Join(err, os.Remove(forged))
}
