package check

import (
	"context"
	"errors"
	"fmt"
	"net/url"
	"os"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/local"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/remote"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/archive"
	"github.com/cityproof/cityproof/internal/serve/look"
	"github.com/cityproof/cityproof/internal/serve/web"
)

// archiver holds the arguments of archive.
type archiver struct {
	app.Register
	dir, url  string
	lookFile  string
	languages []string
	asJSON    bool
}

func archiveCommand(a *app.App) *cobra.Command {
	var r archiver
	cmd := &cobra.Command{
		Use:   "archive FOLDER",
		Short: "Write a static copy of the site that verifies itself",
		Long: `Writes the public pages, every log, a receipt for every statement and the
database into a new folder. Any file server can host it. Readers check records
in their browser, and cityproof audit checks the whole folder, when no node is
left. Search, combined filters, feeds and other dates need a node.

An archive never changes. If a city erases a text later, write a new one.` + app.AboutIndex,
		Example: "  cityproof archive site\n  cityproof archive site --url https://archive.example/2026 --lang nl,en",
		Args:    cobra.ExactArgs(1),
	}
	r.SourceFlags(cmd)
	r.OrganisationsFlag(cmd)
	cmd.Flags().StringVar(&r.url, "url", archiveURL, "`address` at which the folder will be served")
	cmd.Flags().StringSliceVar(&r.languages, "lang", words.Tags(), "`languages` of the pages, the front page's first")
	cmd.Flags().StringVar(&r.lookFile, "look", "", "a node's configuration `file`, whose name, logo, colour and links the pages get")
	cmd.Flags().BoolVar(&r.asJSON, "json", false, "print the summary as JSON")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		r.dir = args[0]
		return r.run(cmd.Context(), a)
	}
	return cmd
}

const archiveURL = "http://localhost:8000"

// Archive writes the archive of an alliance in all languages, and says what it holds.
func Archive(ctx context.Context, a *app.App, rootFile, dir string) error {
	r := archiver{Register: *app.RegisterAt(a, app.Connection{Root: rootFile}), dir: dir, url: archiveURL, languages: words.Tags()}
	return r.run(ctx, a)
}

func (r *archiver) run(ctx context.Context, a *app.App) error {
	site, err := r.check(a)
	if err != nil {
		return err
	}
	return r.UseLogs(ctx, a, func(x *index.Index, found *local.Logs) error {
		if site.Look, err = r.look(found); err != nil {
			return app.Usage(err, "give --look the node.yaml of a city in this register, or a copy of its keys members, city and look")
		}
		if err := os.Mkdir(r.dir, 0o755); err != nil { //nolint:gosec // a file server must read it
			return app.Usage(err, "name a new folder in one that exists")
		}
		summary, err := r.write(ctx, a, x, found, site)
		if err != nil {
			return errors.Join(err, os.RemoveAll(r.dir))
		}
		return r.print(a, summary, found, site.Now())
	})
}

var basePath = regexp.MustCompile(`^(/[\w~-][\w.~-]*)*$`)

// check validates the arguments and returns the site's options.
func (r *archiver) check(a *app.App) (web.Options, error) {
	r.url = strings.TrimSuffix(r.url, "/")
	u, err := url.Parse(r.url)
	if err != nil || u.Scheme != "https" && u.Scheme != "http" || u.Host == "" || !basePath.MatchString(u.Path) || r.url != u.Scheme+"://"+u.Host+u.Path {
		return web.Options{}, app.Usage(fmt.Errorf("--url %q is not a plain web address", r.url), "write it like https://archive.example/2026")
	}
	if len(r.languages) == 0 || slices.ContainsFunc(r.languages, func(tag string) bool { return !slices.Contains(words.Tags(), tag) }) {
		return web.Options{}, app.Usage(fmt.Errorf("--lang %q is not a list of the site's languages", strings.Join(r.languages, ",")),
			"they are "+strings.Join(words.Tags(), ", "))
	}
	if _, err := os.Lstat(r.dir); err == nil {
		return web.Options{}, app.Usage(fmt.Errorf("%s already exists", r.dir), "name a new folder: an old one may hold text that was erased since")
	}
	now := a.Now()
	return web.Options{Base: u.Path, URL: r.url, Now: func() time.Time { return now }}, nil
}

// look returns the first look in the file of --look that belongs to one of the logs.
func (r *archiver) look(found *local.Logs) (look.Look, error) {
	if r.lookFile == "" {
		return look.Look{}, nil
	}
	looks, err := look.FromNodeFile(r.lookFile)
	if err != nil {
		return look.Look{}, err
	}
	for _, l := range looks {
		if slices.ContainsFunc(found.All, func(log index.Log) bool { return log.City == l.City }) {
			return l, nil
		}
	}
	return look.Look{}, fmt.Errorf("%s has the look of %s, which has no log in this register", r.lookFile, looks[0].City)
}

// write fills the folder, and adds what is missing in it to found.Gaps.
func (r *archiver) write(ctx context.Context, a *app.App, x *index.Index, found *local.Logs, site web.Options) (*archive.Summary, error) {
	folder, err := os.OpenRoot(r.dir)
	if err != nil {
		return nil, err
	}
	defer folder.Close()
	w := archive.NewWriter(folder, x)
	if heads := found.Heads; heads == nil {
		site.City, site.Losses = found.All[0].City, found.All[0].Trust.Losses("")
		err = w.AddTrust(found.All[0].Trust)
	} else if err = w.AddAlliance(heads); err == nil {
		from := remote.CopiesAt(ctx, a.Nodes.Open, heads.Nodes, heads.Roster.Root().Terms.Registry.Origin)
		err = addLog(ctx, w, archive.Log{Final: client.Final{Checkpoint: heads.Checkpoint}}, from)
	}
	if err != nil {
		return nil, err
	}
	for i, l := range found.All {
		if l.Checkpoint == nil { // The log is empty, or among the gaps already.
			continue
		}
		log := archive.Log{City: l.City, Final: client.Final{Checkpoint: l.Checkpoint}, InDoubt: l.InDoubt}
		if found.Heads != nil {
			log.Final.Authority = found.Heads.Members[i].Authority
		}
		if err := addLog(ctx, w, log, found.Copies[i]); err != nil {
			found.Gaps = append(found.Gaps, err)
		}
	}
	report, end := a.Progress("writing pages")
	defer end()
	err = w.AddSite(ctx, site, r.languages, report)
	found.Gaps = append(found.Gaps, w.Gaps...)
	return &w.Summary, err
}

// addLog copies a log from the first place that serves all its entries.
func addLog(ctx context.Context, w *archive.Writer, log archive.Log, from *remote.Copies) error {
	if !from.Rewind() {
		return app.Unknown(errors.New("no node answers"), "check your network, and try again")
	}
	log.Source = from
	for {
		if err := w.AddLog(ctx, log); err == nil || !from.Next() {
			return err
		}
	}
}

func (r *archiver) print(a *app.App, s *archive.Summary, found *local.Logs, now time.Time) error {
	asOf := now.UTC().Format(time.RFC3339)
	if r.asJSON {
		return a.PrintResult(struct {
			*archive.Summary
			Folder   string `json:"folder"`
			URL      string `json:"url"`
			AsOf     string `json:"as_of"`
			Complete bool   `json:"complete"`
		}{s, r.dir, r.url, asOf, len(found.Gaps) == 0})
	}
	a.Say("Wrote %s:", r.dir)
	term.Table(a.Out, [][]string{{"  logs", fmt.Sprint(s.Logs)}, {"  receipts", fmt.Sprint(s.Receipts)}, {"  pages", fmt.Sprint(s.Pages)}}, a.Width())
	a.Say("Serve the folder at %s/.\nBrowsers check proofs only over https or on localhost.\nTo audit it without any node:", r.url)
	if found.Heads == nil {
		a.Say("  cityproof audit %s --trust trust.json", r.dir)
	} else {
		a.Say("  cityproof audit %s --from %s --as-of %s", r.AllianceFlag(), app.ShellWord(r.dir), asOf)
	}
	return nil
}
