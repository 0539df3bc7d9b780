package check

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/local"
	"github.com/cityproof/cityproof/internal/audit/absence"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/prooffile"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/ground/textfile"
	"github.com/cityproof/cityproof/internal/ground/userfile"
	"github.com/cityproof/cityproof/internal/office/connect"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// renewal holds the flags of receipt renew.
type renewal struct {
	app.Connection
	wait time.Duration
}

func renewCommand(a *app.App) *cobra.Command {
	var r renewal
	renew := &cobra.Command{
		Use:   "renew FILE…",
		Short: "Update receipts and dossiers for the current witnesses",
		Long: `Proves that a receipt's entry is still at the same place in its log, and
rewrites the file so that it verifies against the newest root.json. cityproof
verify asks for this if the receipt is not final or the witnesses have changed.
The command asks the city's node first, then the witnesses, which mirror every
log. A final receipt's earlier date is kept beside it, in FILE.dates.

A dossier or a saved proof is renewed too. It then displays only how to check
it, and its original is kept as NAME.old-1.html. If an erasure or a later entry
keeps the log from proving the same, the command names that and changes nothing.

If too few witnesses are left, or --node is an old archive, the file is renewed
by the last final head, and the exit code is 3.

A city in no alliance may have outside witnesses. Its trust file names them, and
only its own node is asked.`,
		Args:    cobra.MinimumNArgs(1),
		Example: "  cityproof receipt renew plaza-cameras.receipt\n  cityproof receipt renew dossier.html --node archive",
	}
	app.RootFlag(renew, &r.Root)
	renew.Flags().StringVar(&r.Node, "node", "", "`address` of a node, or the folder of an archive (default: that of cityproof.yaml)")
	renew.Flags().StringVar(&r.Trust, "trust", "", "trust `file` of a city in no alliance (default: trust.json in your settings folder)")
	renew.Flags().StringVar(&r.Workspace, "workspace", "", "workspace `file` (default: cityproof.yaml here or above)")
	renew.Flags().DurationVar(&r.wait, "wait", 0, "how long to wait for the witnesses")
	renew.RunE = func(cmd *cobra.Command, files []string) error { return r.run(cmd.Context(), a, files) }
	return renew
}

// saved is a file to renew.
type saved struct {
	name     string
	file     []byte
	contents *prooffile.Contents // nil for a receipt
	receipts []*receipt.Receipt
	city     string
}

func readToRenew(name string) (s *saved, err error) {
	s = &saved{name: name}
	if s.file, err = userfile.ReadWithin(name, prooffile.Limit); errors.As(err, new(*userfile.TooLargeError)) {
		return nil, app.Refused(err, connect.TooLargeHint)
	} else if err != nil {
		return nil, err
	}
	var texts []prooffile.Enclosed
	if !prooffile.IsPage(s.file) {
		texts = append(texts, prooffile.Enclosed{Text: string(textfile.Lines(s.file))})
	} else if s.contents, err = prooffile.Parse(name, textfile.Decode(s.file)); err == nil {
		texts = s.contents.Receipts
	}
	for _, enclosed := range texts {
		r, err := receipt.Read([]byte(enclosed.Text))
		if err != nil {
			return nil, fmt.Errorf("%s: %w", name, err)
		}
		signed, err := declaration.ParseSigned(r.Statement)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", name, err)
		}
		s.receipts, s.city = append(s.receipts, r), signed.Statement.City
	}
	return s, err
}

// run renews the files. Most are new receipts, which need only the next final head from one node. All
// others need the log itself, and so do receipts for which no node can get a head signed.
func (r *renewal) run(ctx context.Context, a *app.App, names []string) error {
	var pages, receipts []*saved
	for _, name := range names {
		s, err := readToRenew(name)
		if err != nil {
			return err
		}
		if s.contents != nil || isFolder(r.Node) {
			pages = append(pages, s)
		} else {
			receipts = append(receipts, s)
		}
	}
	if len(receipts) == 0 {
		a.NoEffect("wait", "the log is taken as it is now")
		return r.fromLogs(ctx, a, pages)
	}
	err := r.fromNode(ctx, a, receipts)
	if r.needsKeptHeads(a, err) {
		if kept := r.fromLogs(ctx, a, receipts); kept == nil || errors.Is(kept, errStale) {
			err = kept
		}
	}
	return cmp.Or(r.fromLogs(ctx, a, pages), err)
}

// needsKeptHeads reports whether fromNode may have failed for want of a quorum.
func (r *renewal) needsKeptHeads(a *app.App, err error) bool {
	code, _ := app.Explain(err)
	return err != nil && code == app.ExitUnknown && !a.Session().RenewsAlone(r.Root, r.Trust) &&
		!errors.Is(err, proof.ErrMismatch) && !errors.As(err, new(*client.DamagedError))
}

func (r *renewal) fromNode(ctx context.Context, a *app.App, all []*saved) error {
	ws, err := app.FindWorkspace(r.Workspace, ".")
	if err != nil {
		return err
	}
	var files []string
	for _, s := range all {
		files = append(files, s.name)
	}
	if a.Session().RenewsAlone(r.Root, r.Trust) {
		return a.SayRenewed(a.Session().RenewAlone(ctx, r.Trust, cmp.Or(r.Node, ws.Node), r.wait, files, false))
	}
	places := slices.DeleteFunc([]string{r.Node, ws.Node}, func(p string) bool { return p == "" })
	v, err := a.Profile().NewestRoot(ctx, r.Root, places...)
	if err != nil {
		return err
	}
	for _, w := range v.Witnesses {
		places = append(places, w.URL)
	}
	return a.SayRenewed(a.Session().Renew(ctx, v, places, r.wait, files))
}

var errStale = errors.New("renewed, but by a head that may not be the newest")

// fromLogs renews files from their cities' logs, as a dossier is written.
func (r *renewal) fromLogs(ctx context.Context, a *app.App, all []*saved) error {
	if len(all) == 0 {
		return nil
	}
	register := app.RegisterIn(r.Connection)
	if !slices.ContainsFunc(all, func(s *saved) bool { return s.city != all[0].city }) {
		register.Narrow(all[0].city, local.Records)
	}
	done := map[*saved]bool{}
	err := register.UseLogs(ctx, a, func(x *index.Index, found *local.Logs) (failed error) {
		for _, s := range all {
			d := &dossier{Register: register, city: s.city}
			err := d.open(ctx, a, x, found)
			if err == nil {
				err = s.renew(ctx, a, d)
			}
			if err != nil {
				failed = errors.Join(failed, fmt.Errorf("%s is unchanged: %w", s.name, err))
			} else {
				done[s] = true
			}
		}
		if failed != nil {
			return app.Unknown(failed, "keep it: with the root.json of its time it proves what it did. If the log could not be read, try another node or copy. "+
				"cityproof dossier writes a new one")
		}
		return nil
	})
	if code, _ := app.Explain(err); err != nil && len(done) == len(all) && code == app.ExitUnknown {
		return app.Unknown(fmt.Errorf("%w: %w", errStale, err), "the renewed file is whole, and cityproof verify checks it. Nothing is recent once an alliance has ended")
	}
	return err
}

// renew proves all that a file proved under the head of d, and replaces the file.
func (s *saved) renew(ctx context.Context, a *app.App, d *dossier) error {
	next := prooffile.Contents{Dates: *connect.ReadDates(s.name)}
	if s.contents != nil {
		next = *s.contents
		next.Receipts = nil
	}
	var head *absence.Head
	for i, old := range s.receipts {
		fresh, its, err := d.prove(ctx, old.Statement, old.Body, old.Proof.Index)
		if old.Proof.Index >= d.head.Size || errors.Is(err, proof.ErrMismatch) {
			return d.lacks(old)
		}
		if err != nil {
			return err
		}
		var name string
		if head = its; s.contents != nil {
			name = s.contents.Receipts[i].Name
		}
		next.Dates.Keep(old)
		if err := d.enclose(ctx, &next, name, fresh); err != nil {
			return err
		}
	}
	erased, err := s.holdsErased(ctx, d)
	if err != nil {
		return err
	}
	if only := next.Receipts[0]; s.contents == nil {
		next.Dates.Add(proof.LeafHash(s.receipts[0].Statement), only.Date)
		err = connect.ReplaceReceipt(s.name, s.receipts[0], []byte(only.Text), &next.Dates)
	} else if err = d.collectAgain(ctx, head, &next); err == nil {
		err = s.replacePage(a, d, next)
	}
	if err != nil {
		return err
	}
	a.Say("Renewed %s under the head of %s.", s.name, head.Time.Format(time.RFC3339))
	if erased {
		a.Note("warning: %s", words.English().Text("dossier.renewed.erased"))
	}
	if v := d.alliance; v != nil {
		a.Say("It verifies by version %d of root.json, with the fingerprint\n  %s", v.Version, v.ID)
	}
	return nil
}

// lacks explains a receipt whose entry is not in the log. A city's id alone does not show that it should be.
func (d *dossier) lacks(old *receipt.Receipt) error {
	was, _ := checkpoint.Unverified(old.Proof.Checkpoint)
	if was.Origin != d.head.Origin && (d.alliance == nil || d.register.Roster().ByOrigin(was.Origin) == nil) {
		return fmt.Errorf("it is of the log %s, and this source has another log of %s, %s", term.Line(was.Origin), d.city, d.head.Origin)
	}
	if d.alliance != nil {
		if loss := root.LossSince(d.register.Roster().Roots(), old.Proof.Checkpoint); loss != nil {
			return fmt.Errorf("its entry %d is gone: the pilot was %s", old.Proof.Index, loss)
		}
	}
	return fmt.Errorf("the final log of %s, with %d entries, does not have its entry %d", d.city, d.head.Size, old.Proof.Index)
}

// holdsErased reports whether the file has a text that its city has erased.
func (s *saved) holdsErased(ctx context.Context, d *dossier) (holds bool, err error) {
	var bodies [][]byte
	for _, r := range s.receipts {
		bodies = append(bodies, r.Body)
	}
	if c := s.contents; c != nil {
		bodies = append(bodies, cmp.Or(c.Absence, c.WordAbsence, &absence.Proof{}).Bodies...)
	}
	err = d.index.Read(ctx, "", func(v *index.View) error {
		erased, err := v.ErasedBodies(ctx, d.city)
		holds = slices.ContainsFunc(bodies, func(b []byte) bool { return erased[sha256.Sum256(b)] })
		return err
	})
	return holds, err
}

// collectAgain reads the log for the proofs in c, because former witnesses' anchors close none. A text
// that was erased since stays in a dossier that had it, and comes into no other.
func (d *dossier) collectAgain(ctx context.Context, head *absence.Head, c *prooffile.Contents) (err error) {
	for _, p := range []*absence.Proof{c.Absence, c.WordAbsence} {
		if p == nil {
			continue
		}
		held, err := d.bodies(ctx, p.Bodies...)
		if err != nil {
			return err
		}
		again, err := collect(d, func() (*absence.Proof, error) { return head.Collect(ctx, d.log.Source, held, p.Term, p.Day) })
		if err != nil {
			return err
		}
		p.Entries, p.Bodies, p.Consistency = again.Entries, again.Bodies, again.Consistency
	}
	if old := c.Whole; old != nil {
		if c.Whole, err = collect(d, func() (*absence.Whole, error) { return head.CollectWhole(ctx, d.log.Source, old.About) }); err == nil {
			c.Whole.Admitted = old.Admitted
		}
	}
	return err
}

// replacePage puts new contents that are all true into the cover, and keeps the old page beside it.
func (s *saved) replacePage(a *app.App, d *dossier, next prooffile.Contents) error {
	today := next
	today.Dates = receipt.Dates{} // An earlier version of root.json would explain the failure in place of its cause.
	for _, p := range today.Proofs(s.name) {
		if r := (prooffile.Keys{Root: d.alliance, Trust: d.log.Trust}).Check(p); r.Err != nil {
			return fmt.Errorf("the log has gone on, and no longer proves the same: %w", r.Err)
		}
	}
	page, err := next.Format()
	if err != nil {
		return err
	}
	for n := 1; ; n++ {
		original := fmt.Sprintf("%s.old-%d.html", strings.TrimSuffix(s.name, ".html"), n)
		if _, err := os.Lstat(original); err == nil {
			continue
		}
		if err := app.WriteFile(original, s.file); err != nil {
			return err
		}
		a.Say("Kept the original as %s.", original)
		return app.WriteFile(s.name, page)
	}
}
