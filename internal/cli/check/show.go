package check

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/office/connect"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/withholding"
	"github.com/cityproof/cityproof/internal/register/words"
)

// query holds the flags of the commands that read records.
type query struct {
	app.Connection
	kind   string
	lang   string
	asJSON bool
}

func (q *query) flags(cmd *cobra.Command) {
	q.Connection.Flags(cmd)
	cmd.Flags().Lookup("node").Usage = "`address` of the city's node, or the folder of an archive (default: the workspace's)"
	cmd.Flags().StringVar(&q.kind, "kind", "", "kind of record, if a nickname is ambiguous: mem, dep, use, asm, com, svc, not, fin")
	cmd.Flags().StringVar(&q.lang, "lang", "", "preferred `language` of texts (default: the record's own)")
	cmd.Flags().BoolVar(&q.asJSON, "json", false, "print JSON")
}

// language returns the language of sentences. --lang may name one in which only texts are written.
func (q *query) language() *words.Language {
	if slices.Contains(words.Tags(), q.lang) {
		return words.In(q.lang)
	}
	return words.English()
}

// readKind reads a kind's prefix; empty stands for any.
func readKind(word string) (declaration.Kind, error) {
	if word == "" {
		return "", nil
	}
	kind, err := declaration.ReadKind(word)
	if err != nil {
		return "", app.Usage(err, "the kinds are mem, dep, use, asm, com, svc, not and fin")
	}
	return kind, nil
}

// dialToRead dials the node and parses --kind.
func dialToRead(ctx context.Context, a *app.App, q *query) (*client.Client, declaration.Kind, error) {
	kind, err := readKind(q.kind)
	if err != nil {
		return nil, "", err
	}
	ws, err := app.FindWorkspace(q.Workspace, ".")
	if err != nil {
		return nil, "", err
	}
	c, err := a.Session().DialToRead(ctx, connect.Options(q.Connection), ws)
	return c, kind, err
}

func showCommand(a *app.App) *cobra.Command {
	var q query
	var revision uint32
	var raw bool
	var attachments string
	cmd := &cobra.Command{
		Use:     "show SUBJECT|NICKNAME",
		Short:   "Show a record and what it was checked against",
		Example: "  cityproof show plaza-cameras\n  cityproof show dep/17 --revision 1 --lang en\n  cityproof show nl-kanaalstad/dep/17@2",
		Args:    cobra.ExactArgs(1),
	}
	q.flags(cmd)
	cmd.Flags().Uint32Var(&revision, "revision", 0, "an older revision, counted from 1")
	cmd.Flags().BoolVar(&raw, "raw", false, "print the body's exact bytes and nothing else")
	cmd.Flags().StringVar(&attachments, "attachments", "", "fetch and check the record's files, and save them into this `folder`")
	cmd.RunE = q.reading(a, func(ctx context.Context, c records, name string, kind declaration.Kind) (err error) {
		var rec *client.Record
		if revision > 0 {
			rec, err = c.Revision(ctx, name, kind, revision)
		} else {
			rec, err = c.Newest(ctx, name, kind)
		}
		if err != nil {
			return err
		}
		switch {
		case attachments == "":
		case rec.Body == nil:
			a.NoEffect("attachments", "the body is erased, so it names no files")
		case !raw && !q.asJSON:
			return saveAttachments(ctx, a, c, rec, attachments, a.Say)
		default: // Standard output is for the record.
			if err := saveAttachments(ctx, a, c, rec, attachments, a.Note); err != nil {
				return err
			}
		}
		switch {
		case raw && rec.Body == nil:
			return app.Unknown(fmt.Errorf("the body of %s is erased", rec.Statement.Subject), "without --raw the notice that erased it is shown")
		case raw:
			if !rec.Trusted {
				a.Note("warning: %s", unchecked)
			}
			return a.Exact(rec.Raw)
		case q.asJSON:
			out := asRecordJSON(rec)
			out.Withheld = withheldIn(ctx, a, c, rec)
			out.Changes = changesIn(ctx, a, c, rec, &q)
			return a.PrintResult(out)
		}
		printRecord(a, rec, q.lang, q.witnesses(ctx, a, c, rec))
		if revision == 0 {
			printNewest(a, c)
		}
		printChanges(a, changesIn(ctx, a, c, rec, &q), q.language())
		for _, o := range withheldIn(ctx, a, c, rec) {
			a.Say("\n%s", term.Hang(term.Padded(string(o.State), 10), term.Line(words.Typed(o.Sentence(words.English()).String())), a.Width()))
		}
		return nil
	})
	return cmd
}

// withheldIn checks what became of the values that rec or its earlier revisions withheld.
func withheldIn(ctx context.Context, a *app.App, c records, rec *client.Record) []withholding.Outcome {
	s := rec.Statement
	var history []withholding.Revision
	if s.Revision > 1 {
		all, err := c.History(ctx, s.Subject.String(), "")
		if err == nil && !slices.ContainsFunc(all, func(r *client.Record) bool { return r.Hash == rec.Hash }) {
			all, err = nil, errors.New("the node's history leaves this revision out")
		}
		if err != nil {
			a.Note("%s", a.Fit("warning: earlier revisions were not checked for withheld values: "+term.Line(err.Error())))
		}
		for _, r := range all {
			if r.Statement.Revision < s.Revision {
				history = append(history, withholding.Revision{Number: r.Statement.Revision, Body: r.Body})
			}
		}
	}
	return withholding.Outcomes(s.Subject, append(history, withholding.Revision{Number: s.Revision, Body: rec.Body}))
}

// unchecked completes the phrase "checked against" when the user has no trusted keys.
const unchecked = "nothing that you trust: the log's keys are the node's own word, and nobody's signature was checked; cityproof use HOST, or --trust FILE, gives keys to check by"

// recordJSON is a verified record in the JSON form.
type recordJSON struct {
	Subject     string   `json:"subject"`
	Revision    uint32   `json:"revision"`
	Operation   string   `json:"operation"`
	City        string   `json:"city"`
	EffectiveOn string   `json:"effective_on"`
	DeclaredAt  string   `json:"declared_at"`
	Provenance  string   `json:"provenance"`
	Origin      string   `json:"origin"`
	Index       uint64   `json:"index"`
	Leaf        string   `json:"leaf"` // base64, as everywhere in C2SP
	Size        uint64   `json:"size"`
	Root        string   `json:"root"`
	Signers     []string `json:"signers"`
	// Trusted says that keys of a trust file were checked.
	Trusted  bool            `json:"trusted"`
	Body     json.RawMessage `json:"body,omitempty"`
	ErasedBy *recordJSON     `json:"erased_by,omitempty"`

	Withheld []withholding.Outcome `json:"withheld,omitempty"`
	Changes  []shownChange         `json:"changes,omitempty"`
}

func asRecordJSON(rec *client.Record) *recordJSON {
	s := rec.Statement
	out := &recordJSON{
		Subject: s.Subject.String(), Revision: s.Revision, Operation: string(s.Operation), City: s.City,
		EffectiveOn: s.EffectiveOn.String(), DeclaredAt: s.DeclaredAt.Format(time.RFC3339), Provenance: string(s.Provenance),
		Origin: rec.Head.Origin, Index: rec.Index, Leaf: rec.Hash.String(), Size: rec.Head.Size, Root: rec.Head.Root.String(),
		Signers: signersOf(rec), Trusted: rec.Trusted, Body: rec.Raw,
	}
	if rec.ErasedBy != nil {
		out.ErasedBy = asRecordJSON(rec.ErasedBy)
	}
	return out
}

// signersOf lists the ids of the keys in the envelope.
func signersOf(rec *client.Record) []string {
	ids := []string{}
	envelope, err := declaration.ParseEnvelope(rec.Envelope)
	if err != nil {
		return ids // package client has parsed it before
	}
	for _, s := range envelope.Signatures {
		ids = append(ids, s.KeyID.String())
	}
	return ids
}

// printRecord prints a record's statement, its body, and how it was verified.
func printRecord(a *app.App, rec *client.Record, lang, witnesses string) {
	p := &term.BodyPrinter{W: a.Out, Columns: a.Width(), Base: rec.Body.GetLanguage(), Lang: lang}
	s := rec.Statement
	title := s.Subject.String()
	if n := rec.Body.GetNickname(); n != "" {
		title += "  " + term.Line(n)
	}
	a.Say("%s", title)
	p.Say("Kind", fmt.Sprintf("%s, revision %d (%s)", kindWords(s.Subject.Kind), s.Revision, operationWords(s.Operation)))
	p.Say(words.Capital(signerRole(rec)), term.Line(s.City))
	isCopy := s.Provenance == declaration.ImportedByOthers
	if name := changes.Organisation(rec.Body); isCopy && name != "" {
		p.Say("About", term.Line(name)+", which has not signed this")
	}
	if isCopy && !s.Postdated(s.DeclaredAt) {
		p.Say("Read on", s.EffectiveOn.String()+", in the observer's word; the log does not prove that day")
	} else {
		p.Say("Effective on", s.EffectiveOn.String())
	}
	p.Say("Whose words", provenanceWords(s.Provenance))
	if rec.Body != nil {
		p.Say("Language", term.Line(rec.Body.GetLanguage()))
		a.Say("")
		p.Body(declaration.Joined(rec.Body))
	}
	if len(rec.Unexplained) > 0 {
		p.Say("Not shown", rec.Unexplained.String())
	}
	if rec.ErasedBy != nil {
		a.Say("")
		a.Say("%s", term.Hang("", "The body is erased. This notice, in the same log, says why:", p.Columns))
		p.Base = rec.ErasedBy.Body.GetLanguage()
		p.Say("Notice", fmt.Sprintf("%s, entry %d", rec.ErasedBy.Statement.Subject, rec.ErasedBy.Index))
		p.Body(rec.ErasedBy.Body)
		if skipped := rec.ErasedBy.Unexplained; len(skipped) > 0 {
			p.Say("Not shown", skipped.String())
		}
	}
	a.Say("")
	printBasis(p, rec)
	p.Say("Witnesses", witnesses)
}

// printNewest says how it is known that a revision is the newest.
func printNewest(a *app.App, c records) {
	known := "on the node's word; cityproof audit reads the whole log and can tell"
	if _, isCopy := c.(*copiedRecords); isCopy {
		known = "in this copy of the log; the city's node may have a later one"
	}
	(&term.BodyPrinter{W: a.Out, Columns: a.Width()}).Say("Newest revision", known)
}

// signerRole returns "observer" for a record that was copied from a register, and else "city".
func signerRole(rec *client.Record) string {
	if rec.Statement.Provenance == declaration.ImportedByOthers {
		return "observer"
	}
	return "city"
}

// printBasis prints how a record was verified.
func printBasis(p *term.BodyPrinter, rec *client.Record) {
	p.Say("Declared at", rec.Statement.DeclaredAt.Format(time.RFC3339)+", by the "+signerRole(rec)+"'s own clock")
	p.Say("In the log", fmt.Sprintf("%s, entry %d of %d", term.Line(rec.Head.Origin), rec.Index, rec.Head.Size))
	for _, id := range signersOf(rec) {
		p.Say("Signed by key", id[:32]+"\n"+id[32:])
	}
	if rec.Trusted {
		p.Say("Checked against", "the "+signerRole(rec)+"'s keys, as the alliance's registry or your trust file has them: the proof, the log's signatures and the publisher's")
	} else {
		p.Say("CHECKED AGAINST", unchecked)
	}
}

func kindWords(k declaration.Kind) string {
	if k == declaration.DataUse {
		return "data use"
	}
	return string(k)
}

func operationWords(op declaration.Operation) string {
	switch op {
	case declaration.Publish:
		return "published"
	case declaration.Amend:
		return "amended"
	case declaration.Withdraw:
		return "WITHDRAWN"
	case declaration.Reinstate:
		return "reinstated"
	}
	return string(op)
}

func provenanceWords(p declaration.Provenance) string {
	switch p {
	case declaration.CityOwn:
		return "the city's own"
	case declaration.ImportedByCity:
		return "imported by the city from another register: labelled, and not scored"
	case declaration.ImportedByOthers:
		return "imported by others: not the city's words, and never scored"
	}
	return string(p)
}

// finalSource returns the alliance's newest root.json and a node to ask for final heads of c's log.
// v is nil if the user has named no alliance.
func (q *query) finalSource(ctx context.Context, a *app.App, c *client.Client) (v *root.Root, node string, err error) {
	if !a.Profile().UsesAlliance(q.Root, q.Trust) {
		return nil, "", nil
	}
	if v, err = a.Profile().NewestRoot(ctx, q.Root, c.String()); err != nil {
		return nil, "", err
	}
	if node = c.String(); !strings.Contains(node, "://") { // only --grpc was given
		node = v.Witnesses[0].URL
	}
	return v, node, nil
}

// witnesses checks and describes which witnesses have signed a head that includes rec.
func (q *query) witnesses(ctx context.Context, a *app.App, c records, rec *client.Record) string {
	if copied, ok := c.(*copiedRecords); ok {
		return copied.witnesses()
	}
	v, node, err := q.finalSource(ctx, a, c.(*client.Client))
	seen := "not checked: that needs the alliance's root.json (cityproof use HOST)"
	if v == nil && err == nil && a.Session().HasWitnesses("", q.Trust) {
		seen = "not checked here: cityproof receipt renew names the outside witnesses"
	}
	if v != nil {
		_, seen, err = a.Session().NewRenewer(v, nil).At(ctx, node, rec.Receipt())
	}
	switch {
	case client.IsNotFound(err):
		return "the node shows no witnessed head that includes this entry yet"
	case err != nil:
		return "NOT CONFIRMED: " + term.Line(err.Error())
	}
	return term.Line(seen)
}
