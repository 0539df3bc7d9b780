package publish

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"google.golang.org/protobuf/proto"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/places"
	"github.com/cityproof/cityproof/internal/register/shorthand"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

func amendCommand(a *app.App) *cobra.Command {
	var p publisher
	cmd := &cobra.Command{
		Use:   "amend FILE…",
		Short: "Change what a record says, with a reason",
		Long: `Reads amendments:

  amend: plaza-video            # or use/31
  reason: Reports come in after five weeks on average.
  set:
    keeps[blurred video]: 60 days

The current record is fetched and verified, the changes are applied and shown,
and a notice of the change is published in the same batch.`,
		Args: cobra.MinimumNArgs(1),
	}
	p.flags(cmd)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		return runPublish(cmd.Context(), a, &p, args[0], func(ws shorthand.Workspace) ([]*source, error) {
			return loadOnly(args, ws, declaration.Amend)
		})
	}
	return cmd
}

func withdrawCommand(a *app.App) *cobra.Command {
	return retireCommand(a, "withdraw", "Withdraw a record, with a reason; it stays in the log", declaration.Withdraw)
}

func reinstateCommand(a *app.App) *cobra.Command {
	return retireCommand(a, "reinstate", "Take back a withdrawal, with a reason", declaration.Reinstate)
}

// retireCommand returns the command withdraw or reinstate. Both take files, or one subject and a reason.
func retireCommand(a *app.App, verb, short string, op declaration.Operation) *cobra.Command {
	var p publisher
	var reason string
	cmd := &cobra.Command{
		Use:     verb + " FILE… | SUBJECT --reason TEXT",
		Short:   short,
		Args:    cobra.MinimumNArgs(1),
		Example: fmt.Sprintf("  cityproof %s plaza-cameras --reason \"The square is rebuilt.\"", verb),
	}
	p.flags(cmd)
	cmd.Flags().StringVar(&reason, "reason", "", "why, in the workspace's language")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		return runPublish(cmd.Context(), a, &p, nearFile(args[0]), func(ws shorthand.Workspace) ([]*source, error) {
			if isFile(args[0]) {
				return loadOnly(args, ws, op)
			}
			if len(args) > 1 {
				return nil, app.Usage(errors.New("one subject at a time"), "write a file with several to have them published together")
			}
			if reason == "" {
				return nil, app.Usage(fmt.Errorf("%s needs a reason", verb), "give --reason \"…\": it is published with the record")
			}
			return oneDraft(".", verb, args[0], &draft.Draft{
				Operation: op, Target: args[0], Provenance: declaration.CityOwn,
				Body: &declarationv1.Body{Language: proto.String(languageOf(ws)), Reason: text(ws, reason)},
			}), nil
		})
	}
	return cmd
}

func isFile(name string) bool {
	_, err := os.Stat(name)
	return err == nil
}

// nearFile returns where to start looking for the workspace: name if it is a file, else the current folder.
func nearFile(name string) string {
	if isFile(name) {
		return name
	}
	return "."
}

// oneDraft returns a source for a draft from the command line. Its receipt is named after the subject, in dir.
func oneDraft(dir, verb, subject string, d *draft.Draft) []*source {
	name := filepath.Join(dir, verb+"-"+strings.ReplaceAll(subject, "/", "-"))
	d.File = name
	return []*source{{file: name, name: name, data: []byte(subject), drafts: []*draft.Draft{d}, files: folder{dir}}}
}

func languageOf(ws shorthand.Workspace) string {
	if ws.Language == "" {
		return "en"
	}
	return ws.Language
}

func text(ws shorthand.Workspace, s string) *declarationv1.LocalizedText {
	return &declarationv1.LocalizedText{Texts: []*declarationv1.Text{{Lang: proto.String(languageOf(ws)), Value: &s}}}
}

// loadOnly is like load, but fails if a draft has an operation other than op.
func loadOnly(paths []string, ws shorthand.Workspace, op declaration.Operation) ([]*source, error) {
	sources, err := load(paths, ws)
	if err != nil {
		return nil, err
	}
	for _, s := range sources {
		for _, d := range s.drafts {
			if d.Operation != op {
				return nil, app.Usage(fmt.Errorf("%s holds a %s", s.file, d.Operation), "cityproof publish takes any file of declarations")
			}
		}
	}
	return sources, nil
}

// applyAmendments completes the drafts that refer to an existing record. It fetches and verifies the current
// revision and applies the changes. It returns the bodies that these drafts follow.
func applyAmendments(ctx context.Context, p *publisher, s *source, drafts []*draft.Draft, now time.Time) (map[*draft.Draft]*declarationv1.Body, error) {
	old := map[*draft.Draft]*declarationv1.Body{}
	for _, d := range drafts {
		if d.Operation == declaration.Publish || d.Kind() != "" && len(d.Set) == 0 && d.Base == (proof.Hash{}) {
			continue // a new record, or a long form that holds the whole record
		}
		current, err := p.client.Newest(ctx, d.Target, "")
		if err != nil {
			return nil, err
		}
		if current.Body == nil {
			return nil, app.Refused(fmt.Errorf("the body of %s was erased, so it cannot be changed", current.Statement.Subject),
				"publish a new record that says replaces: "+current.Statement.Subject.String())
		}
		if len(current.Unexplained) > 0 {
			return nil, app.Refused(fmt.Errorf("a new revision of %s would lose fields of a later schema", current.Statement.Subject), current.Unexplained.String())
		}
		shown := d.Base != (proof.Hash{}) // The desk has shown it, so it must stay as it is.
		d.Target, d.Base = current.Statement.Subject.String(), cmp.Or(d.Base, current.Hash)
		if d.WasOwn, err = wasOwn(ctx, p.client, current.Statement); err != nil {
			return nil, err
		}
		if !shown && !d.WasOwn && current.Statement.Provenance == declaration.ImportedByOthers && current.Body.GetSource() != nil && d.Operation == declaration.Amend {
			d.Provenance = declaration.ImportedByOthers // an observer's correction leaves it a copy
		}
		d.HeldFrom, d.Today = current.Statement.EffectiveOn, now
		if err := settleDay(d, current.Statement, now); err != nil {
			return nil, err
		}
		if err := shorthand.Amend(d, current.Body, p.ws, s.files); err != nil {
			return nil, err
		}
		old[d] = current.Body
	}
	return old, nil
}

// settleDay refuses an amendment without a day while the record has a change that does not hold yet. The amendment repeats that
// change, so today's date would claim that it holds already. Revealing a value keeps the announced day.
func settleDay(d *draft.Draft, current *declaration.Statement, now time.Time) error {
	if d.Operation != declaration.Amend || d.EffectiveOn != (declaration.Date{}) || !current.Postdated(now) {
		return nil
	}
	if len(d.Set) > 0 && !slices.ContainsFunc(d.Set, func(c draft.Change) bool { return c.Action != draft.Reveal }) {
		d.EffectiveOn = current.EffectiveOn
		return nil
	}
	return app.Refused(fmt.Errorf("%s has a change that holds only from %s, and this amendment includes it", current.Subject, current.EffectiveOn),
		fmt.Sprintf("write \"effective: %s\" to keep that day, or today's date if all that the record then says holds now", current.EffectiveOn))
}

// announce prints what numbered drafts change, and returns the notices of those changes. own has the
// files that are not uploaded yet.
func announce(ctx context.Context, a *app.App, p *publisher, drafts []*draft.Draft, old map[*draft.Draft]*declarationv1.Body, own declaration.Getter) (notices []*draft.Draft, err error) {
	for d, view := range draft.Views(drafts, logView(ctx, p.client, &err, own)) {
		if d.Operation != declaration.Publish && old[d] == nil {
			continue
		}
		if d.Kind() != declaration.Finding { // The sentences are about a city's own promises.
			printChanges(a, cmp.Or(d.Target, d.Nickname()), d.Changes(old[d], view))
		}
		if notice := draft.ChangeNotice(d, old[d], view); notice != nil {
			notices = append(notices, notice)
		}
	}
	return notices, err
}

// wasOwn reports whether changes.Owns holds for a revision or for an earlier one. s may be nil.
func wasOwn(ctx context.Context, c *client.Client, s *declaration.Statement) (bool, error) {
	for s != nil && !changes.Owns(s) {
		if s.Revision == 1 {
			return false, nil
		}
		earlier, err := c.Link(ctx, s.Subject.String(), s.Revision-1)
		if err != nil {
			return false, err
		}
		s = earlier.Statement
	}
	return s != nil, nil
}

// logView reads records from the node. It keeps the first error in unread, because nothing may be signed that rests on a
// record that could not be read. A list of sites that can't be read is no such error, because no effect depends on it.
// own, if not nil, is asked for a file before the node is.
func logView(ctx context.Context, c *client.Client, unread *error, own declaration.Getter) changes.View {
	fetched := map[[sha256.Size]byte][]byte{} // A draft is compared twice: for the officer, and for its notice.
	attachment := func(sum [sha256.Size]byte) ([]byte, error) {
		if own != nil {
			if data, err := own(sum); err == nil {
				return data, nil
			}
		}
		if data := fetched[sum]; data != nil {
			return data, nil
		}
		files, err := c.Files()
		if err != nil {
			return nil, err
		}
		const mostKept = 20
		if len(fetched) == mostKept {
			clear(fetched)
		}
		fetched[sum], err = files.Attachment(ctx, sum)
		return fetched[sum], err
	}
	return changes.View{Sites: places.Reader(attachment), Record: func(subject string) *declarationv1.Body {
		if _, err := declaration.ParseSubject(subject); err != nil {
			return nil
		}
		rec, err := c.Newest(ctx, subject, "")
		if err == nil {
			return rec.Body
		}
		if !client.IsMissing(err) {
			*unread = cmp.Or(*unread, err)
		}
		return nil
	}}
}

// filesOf returns the files that drafts name, from their folder.
func filesOf(drafts []*draft.Draft, in folder) declaration.Getter {
	return func(sum [sha256.Size]byte) ([]byte, error) {
		for _, d := range drafts {
			if i := slices.IndexFunc(d.Files, func(f draft.File) bool { return f.SHA256 == sum }); i >= 0 {
				return in.content(d.Files[i])
			}
		}
		return nil, os.ErrNotExist
	}
}

// printChanges shows the officer the sentences that the public will read.
func printChanges(a *app.App, record string, list []changes.Change) {
	if len(list) > 0 {
		a.Say("%s changes:", term.Line(record))
	}
	l := words.English()
	for _, line := range changes.Group(list) {
		sentence := words.Typed(line.Sentence(l, l.Say("change.the_city")).String())
		a.Say("%s", strings.TrimSuffix(term.Hang(fmt.Sprintf("  %-13s", line[0].Effect), term.Line(sentence), a.Width()), "\n"))
	}
}

// indent puts two spaces in front of each line.
func indent(s string) string { return "  " + strings.ReplaceAll(s, "\n", "\n  ") }

// warnLiveDataUses lists the data uses that stay in force although the jobs withdraw a deployment or
// a service that names them. It does not withdraw them, because other records may share them.
func warnLiveDataUses(ctx context.Context, a *app.App, p *publisher, jobs []*job) error {
	key := ""
	if p.file != "" {
		key = " --key " + term.Line(p.file)
	}
	var withdrawn []*draft.Draft
	for _, j := range jobs {
		for _, d := range j.rest {
			if d.Operation == declaration.Withdraw {
				withdrawn = append(withdrawn, d)
			}
		}
	}
	for _, d := range withdrawn {
		for _, use := range declaration.DataUses(d.Body) {
			if slices.ContainsFunc(withdrawn, func(other *draft.Draft) bool { return other.Subject.String() == use }) {
				continue
			}
			rec, err := p.client.Newest(ctx, use, "")
			if err != nil && !client.IsMissing(err) {
				return err
			}
			if err == nil && rec.Statement.Operation != declaration.Withdraw {
				a.Say("The data use %s of %s stays in force. If it ends too:\n  cityproof withdraw %s --reason TEXT%s",
					term.Line(use+" "+rec.Body.GetNickname()), d.Subject, rec.Statement.Subject, key)
			}
		}
	}
	return nil
}
