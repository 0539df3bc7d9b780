package publish

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"os/signal"
	"path/filepath"
	"strings"
	"syscall"

	"github.com/spf13/cobra"
	"golang.org/x/text/language"

	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/desk/trial"
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/office/tables"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/publication"
)

func tryCommand(a *app.App) *cobra.Command {
	im := &importing{isTrial: true}
	var port int
	cmd := &cobra.Command{
		Use:   "try FILE|DIR|URL",
		Short: "See a table or drafts as a register; nothing is published",
		Long: `Shows a table, a folder of drafts or a table at a public address as a register,
with its search, map and filings. Only this computer can reach the pages. It
needs no key and no node, and sends the file nowhere.

It reads a table as cityproof import does, and asks the same questions. It keeps
only FILE.mapping.yaml, from which import and the desk take your answers.

It runs until you press Ctrl-C.`,
		Example: "  cityproof try register.xlsx\n  cityproof try drafts --port 8700",
		Args:    cobra.ExactArgs(1),
	}
	im.readingFlags(cmd)
	cmd.Flags().StringVar(&im.update.Workspace, "workspace", "", "workspace `file` (default: cityproof.yaml here or above, if there is one)")
	cmd.Flags().StringVar(&im.language, "language", "", "`tag` of the texts' language (default: the workspace's, or en)")
	cmd.Flags().StringVar(&im.country, "country", "", "`code` of the country, such as NL, which helps to read encodings and coordinates (default: the workspace's)")
	cmd.Flags().IntVar(&port, "port", 0, "`number` of the port (default: any free one)")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		ctx, stop := untilHangUp(cmd.Context())
		defer stop()
		im.file = args[0]
		return im.try(ctx, a, port)
	}
	return cmd
}

// untilHangUp ends a context when the terminal's window is closed, so that a trial is deleted then too.
func untilHangUp(ctx context.Context) (context.Context, context.CancelFunc) {
	if signal.Ignored(syscall.SIGHUP) { // by nohup
		return context.WithCancel(ctx)
	}
	return signal.NotifyContext(ctx, syscall.SIGHUP)
}

func (im *importing) try(ctx context.Context, a *app.App, port int) error {
	listener, err := new(net.ListenConfig).Listen(ctx, "tcp", fmt.Sprint("127.0.0.1:", port))
	if err != nil {
		return app.Usage(err, "give another --port, or none")
	}
	defer func() { _ = listener.Close() }() // The server may have closed it.
	sources, err := im.trialSources(ctx, a)
	if err != nil {
		return err
	}
	if err := a.EndInOrder(); err != nil { // The trial has a folder to delete.
		return err
	}
	site, err := trial.Open(ctx, sources, trial.Options{Host: listener.Addr().String(), Workspace: im.update.ws, Now: a.Now})
	if err != nil {
		return err
	}
	if site.Changes > 0 {
		a.Say("Left out: %s of published records.", term.Count(site.Changes, "change", "changes"))
	}
	if n := len(site.Problems); n > 0 {
		a.Say("%d to fix before publishing, as %s/about lists.", n, site.URL())
	}
	a.Say("\nYour trial is open at\n\n  %s/\n\nNothing was published. Press Ctrl-C to close it.", site.URL())
	if a.Terminal {
		app.OpenBrowser(site.URL())
	}
	return errors.Join(serveLocally(ctx, listener, site), site.Close())
}

// trialSources returns the drafts that publishing would make public.
func (im *importing) trialSources(ctx context.Context, a *app.App) (sources []*office.Source, err error) {
	p, near := &im.update.Publisher, im.file
	info, err := os.Stat(im.file)
	if err != nil {
		return im.tryTable(ctx, a)
	}
	ext := strings.ToLower(filepath.Ext(im.file))
	isDrafts := info.IsDir() || ext == ".yaml" || ext == ".yml" || ext == ".jsonl" && strings.Contains(info.Name(), "drafts")
	if !isDrafts && ext != ".json" && ext != ".jsonl" {
		return im.tryTable(ctx, a)
	}
	if info.IsDir() { // Its name may have a dot.
		near += string(filepath.Separator)
	}
	if err := im.findWorkspace(folderOf(near)); err != nil {
		return nil, err
	}
	if sources, err = office.Load([]string{im.file}, p.ws); err != nil && !isDrafts { // JSON may be either.
		return im.tryTable(ctx, a)
	} else if err != nil {
		return nil, err
	}
	a.NoEffect("as only mapping", "it goes with a table, and these are drafts")
	for _, s := range sources {
		printAccounts(a, s.Drafts)
	}
	return p.leavePrivate(a, sources)
}

// findWorkspace reads the workspace, if there is one, and lets the flags overrule it.
func (im *importing) findWorkspace(dir string) error {
	if err := im.update.findWorkspace(dir); err != nil {
		return err
	}
	ws := im.update.ws
	ws.Language, ws.Country = cmp.Or(im.language, ws.Language, "en"), cmp.Or(strings.ToUpper(im.country), ws.Country)
	if _, err := language.Parse(ws.Language); err != nil || ws.Country != "" && !publication.IsCountry(ws.Country) {
		return app.Usage(fmt.Errorf("unknown language or country in %q", strings.TrimSpace(ws.Language+" "+ws.Country)), "write for example --language nl --country NL")
	}
	im.update.ws = ws
	return nil
}

func (im *importing) tryTable(ctx context.Context, a *app.App) ([]*office.Source, error) {
	data, err := im.fetch(ctx, a)
	if err != nil {
		return nil, err
	}
	if err := im.findWorkspace("."); err != nil {
		return nil, err
	}
	defer im.markMapping(a)
	if err := im.open(ctx, a, im.update.ws, importer.Table, data); err != nil {
		return nil, err
	}
	if err := im.settle(a); err != nil {
		return nil, err
	}
	if !im.IsRegister() && im.language == "" {
		a.Note("The texts are taken to be in the language %q; --language says another.", im.Options.Language)
	}
	var out *tables.Drafts
	plan, err := im.askAndPlan(a, func() (plan *tables.Plan, err error) {
		plan, out, err = im.Try()
		if err != nil {
			return nil, app.Usage(err, formatsHint)
		}
		return plan, nil
	})
	if err != nil {
		return nil, err
	}
	if im.Mapping().Own == nil && im.Owners() != nil {
		a.Note("All owners in the table are shown as your city's offices. Publishing decides that anew.")
	}
	done := im.summarise(a, plan, out)
	if len(out.New) == 0 && plan.Private == nil {
		return nil, im.noDraftsError(done)
	}
	done.finish()
	if !im.IsRegister() {
		if done.Mapping, done.isMappingSaved, err = im.saveMapping(); err != nil {
			done.Mapping = ""
			a.Note("warning: the mapping is not saved: %s", term.Line(err.Error()))
		}
	}
	printImported(a, im, done)
	return []*office.Source{office.Shown(im.file, nil, out.New)}, nil
}

// markMapping adds tables.TrialMark to the table's mapping, if that has the officer's choices or waits for them.
func (im *importing) markMapping(a *app.App) {
	file := im.mappingPath()
	text, err := app.ReadYAML(file, draft.MaxDocument)
	if err != nil || !im.IsRead() || tables.IsTried(text) {
		return
	}
	isAsked := im.IsAnswered || len(im.Ambiguities()) > 0
	if sameFile(file, im.mapping) || isAsked && bytes.Equal(text, im.MappingText()) {
		if err := app.WriteFile(file, append([]byte(tables.TrialMark+"\n"), text...)); err != nil {
			a.Note("warning: cityproof import will need --mapping: %s", term.Line(err.Error()))
		}
	}
}
