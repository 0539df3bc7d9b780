package check

import (
	"bytes"
	"encoding/base64"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/audit/absence"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/ledger/userfile"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/textfile"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

func verifyCommand(a *app.App) *cobra.Command {
	var v verifier
	cmd := &cobra.Command{
		Use:   "verify FILE.receipt…",
		Short: "Check receipts offline",
		Long: `Checks that a receipt's declaration is in the city's log, that the log signed
it, and that the publisher's key was valid at the time. It works offline and
trusts only the trust file or the alliance's root.json. It also checks the
receipts inside an HTML file from "Save the proof" or cityproof dossier, and
repeats the search of a dossier that shows an absence, a last word, or all of a
city's commitments.

A bare proof (c2sp.org/tlog-proof) is checked together with the entry that it is
about: --entry FILE, and --body FILE for what the entry commits to.`,
		Example: "  cityproof verify plaza-cameras.receipt --trust trust.json\n" +
			"  cityproof verify plaza.tlog-proof --entry plaza.dsse.json --body plaza.json",
		Args: cobra.MinimumNArgs(1),
	}
	cmd.Flags().StringVar(&v.trust, "trust", "", "trust `file` (default: trust.json in your settings folder)")
	app.RootFlag(cmd, &v.root)
	cmd.Flags().StringVar(&v.entry, "entry", "", "`file` with the entry that a bare proof is about")
	cmd.Flags().StringVar(&v.body, "body", "", "`file` with the body that the entry commits to")
	cmd.Flags().BoolVar(&v.asJSON, "json", false, "print JSON")
	cmd.RunE = func(_ *cobra.Command, args []string) error { return runVerify(a, &v, args) }
	return cmd
}

type verifier struct {
	trust, root, entry, body string
	asJSON                   bool
}

// verified is the result of verifying one file.
type verified struct {
	File    string `json:"file"`
	Verdict string `json:"verdict"` // "true", "false" or "could not tell"
	// Why the verdict is not true.
	Why    string          `json:"why,omitempty"`
	Claims []receipt.Claim `json:"claims"`
	// Absent is what a true proof of absence shows.
	Absent string `json:"absent,omitempty"`
	// LastWord is what a true proof of the last word, or of all commitments, shows.
	LastWord string `json:"last_word,omitempty"`

	City       string `json:"city,omitempty"`
	Subject    string `json:"subject,omitempty"`
	Revision   uint32 `json:"revision,omitempty"`
	Operation  string `json:"operation,omitempty"`
	Origin     string `json:"origin,omitempty"`
	Index      uint64 `json:"index"`
	Leaf       string `json:"leaf,omitempty"` // base64, as everywhere in C2SP
	Size       uint64 `json:"size,omitempty"`
	Root       string `json:"root,omitempty"`
	LogTime    string `json:"log_time,omitempty"`
	BodySHA256 string `json:"body_sha256,omitempty"` // hex

	code  int
	hint  string
	words *declarationv1.Body // to print, because a web page around the receipt may show other words
}

func runVerify(a *app.App, v *verifier, files []string) error {
	if (v.entry != "" || v.body != "") && len(files) != 1 {
		return app.Usage(errors.New("--entry and --body belong to one proof"), "check one proof at a time")
	}
	var receipts []*toVerify
	for _, file := range files {
		found, err := v.read(file)
		if err != nil {
			return err
		}
		receipts = append(receipts, found...)
	}
	check, err := checker(a, v)
	if err != nil {
		return err
	}
	if !v.asJSON {
		warnOfCopies(a, receipts)
	}
	var all []*verified
	worst := &verified{code: app.ExitTrue}
	for i, r := range receipts {
		var res *verified
		switch {
		case r.absence != nil:
			res = v.checkAbsence(a, r)
		case r.whole != nil:
			res = v.checkWhole(a, r)
		default:
			res = checkReceipt(r, check, v.entry != "" && v.body == "")
		}
		all = append(all, res)
		if graver(res.code, worst.code) {
			worst = res
		}
		if !v.asJSON {
			if i > 0 {
				a.Say("")
			}
			printVerified(a, res)
		}
	}
	if v.asJSON {
		if err := a.PrintResult(all); err != nil {
			return err
		}
	}
	if err := oneHistory(all); err != nil {
		return app.Refused(err, "each is true by itself; keep both, and send them to the city and its alliance")
	}
	if worst.code == app.ExitTrue {
		return nil
	}
	what := map[int]string{app.ExitFalse: "verification failed: %s", app.ExitUnknown: "could not tell: %s"}[worst.code]
	return &app.HintError{Err: fmt.Errorf(what, worst.File), Hint: worst.hint, Code: worst.code}
}

// oneHistory returns an error if two true receipts differ in the entry at one index, or in the root at one size. Other
// forks show only in the log itself.
func oneHistory(all []*verified) error {
	type place struct {
		origin string
		n      uint64
	}
	entries, heads := map[place]*verified{}, map[place]*verified{}
	for _, r := range all {
		if r.code != app.ExitTrue {
			continue
		}
		entry, head := place{r.Origin, r.Index}, place{r.Origin, r.Size}
		for _, o := range []*verified{entries[entry], heads[head]} {
			if o != nil && (o.Index == r.Index && o.Leaf != r.Leaf || o.Size == r.Size && o.Root != r.Root) {
				return fmt.Errorf("the log %s signed two histories: %s contradicts %s", r.Origin, o.File, r.File)
			}
		}
		entries[entry], heads[head] = r, r
	}
	return nil
}

// checker returns the function that verifies receipts: against root.json if they hold an authority, else against a
// trust file.
func checker(a *app.App, v *verifier) (func(*toVerify) (*receipt.Verdict, error), error) {
	if v.root != "" && (v.trust != "" || v.entry != "") {
		return nil, app.Usage(errors.New("--root goes with a receipt, and without --trust"), "a receipt of an alliance has all that it needs beside root.json inside")
	}
	var newest *root.Root
	if a.UsesAlliance(v.root, v.trust) {
		var err error
		if newest, err = a.KnownRoot(v.root); err != nil {
			return nil, err
		}
	}
	trust, err := a.NeedTrust(v.trust)
	if newest == nil {
		return func(r *toVerify) (*receipt.Verdict, error) { return verifyAlone(a, r.Receipt, trust) }, err
	}
	return func(r *toVerify) (*receipt.Verdict, error) {
		if r.Authority == nil && err == nil && v.root == "" {
			return verifyAlone(a, r.Receipt, trust)
		}
		verdict, err := receipt.VerifyIn(r.Receipt, newest)
		if err == nil && r.date != "" {
			verdict.Date(r.Receipt, []byte(r.date), newest)
		}
		return verdict, err
	}, nil
}

// verifyAlone verifies a receipt against a trust file, and says so if that lacks the signer's key.
func verifyAlone(a *app.App, r *receipt.Receipt, trust *receipt.Trust) (*receipt.Verdict, error) {
	verdict, err := receipt.Verify(r, trust)
	falsified, ok := errors.AsType[*receipt.FalseError](err)
	if ok && trust.LacksSigner(falsified.Err.Error()) {
		falsified.Err = fmt.Errorf("%w: the trust file does not list that key", falsified.Err)
		err = app.Refused(err, office.UnlistedKeyHint+". If the newest one lacks the key too, keep the receipt, which is then forged")
	}
	return verdict, a.AdviseTrust(err)
}

// graver reports whether exit code a is more serious than b. "False" outranks "could not tell".
func graver(a, b int) bool {
	weight := map[int]int{app.ExitTrue: 0, app.ExitUnknown: 1, app.ExitUsage: 2, app.ExitFalse: 3}
	return weight[a] > weight[b]
}

// toVerify is a parsed receipt, or the error from parsing it.
type toVerify struct {
	*receipt.Receipt
	unread   error
	name     string
	enclosed bool           // in a web page
	date     string         // a date proof, if the page has one
	absence  *absence.Proof // if set, this is what to verify, and the receipt only gives the head

	whole *absence.Whole // if set, this is what to verify, against shown
	shown []*receipt.Receipt
}

// read reads the receipts in a file. An error means that it can't be read; what is wrong inside a receipt is part of
// the verdict.
func (v *verifier) read(file string) ([]*toVerify, error) {
	if st, err := os.Stat(file); err == nil && st.IsDir() {
		return nil, app.Usage(fmt.Errorf("%s is a folder, not a receipt", file), "name the receipts in it, for example "+filepath.Join(file, "*.receipt"))
	}
	var begins []byte
	b, err := userfile.ReadWithin(file, func(head []byte) (named, most int64) {
		begins = bytes.Clone(textfile.Head(head))
		if v.isPage(begins) {
			return userfile.Text(maxProofFile)(head)
		}
		return userfile.Text(receipt.MaxFile)(head)
	})
	if errors.As(err, new(*userfile.TooLargeError)) && mayBeReceipt(begins) && !v.isPage(begins) {
		// No true receipt is that large, so it gets a verdict like any other that is damaged.
		return []*toVerify{{name: file, unread: &receipt.FalseError{Claim: receipt.ClaimFile, Err: err}}}, nil
	}
	if err != nil {
		return nil, err
	}
	if v.isPage(begins) {
		if v.body != "" {
			return nil, app.Usage(fmt.Errorf("%s is a page of receipts, so --body would not be checked", file), "leave out --body, or give it with one receipt")
		}
		return readProofFile(file, textfile.Decode(b))
	}
	r, err := v.parse(file, textfile.Lines(b))
	if err != nil {
		return nil, err
	}
	r.name = file
	return []*toVerify{r}, nil
}

// isPage reports whether a file that begins so is a web page with receipts inside.
func (v *verifier) isPage(begins []byte) bool {
	return bytes.HasPrefix(begins, []byte("<")) && v.entry == ""
}

// mayBeReceipt tells a receipt, even a damaged one, from a file that was named by mistake.
func mayBeReceipt(b []byte) bool {
	return bytes.Contains(b, []byte(`"statement"`)) || bytes.Contains(b, []byte(`"tlog_proof"`)) ||
		bytes.Contains(b, []byte(`"receipt"`)) && bytes.Contains(b, []byte(`"envelope"`))
}

// parse parses a receipt, or a bare proof with its entry.
func (v *verifier) parse(file string, b []byte) (*toVerify, error) {
	bare := bytes.HasPrefix(b, []byte(proofHeader))
	switch {
	case !bare && !mayBeReceipt(b):
		return nil, app.Usage(fmt.Errorf("%s is no receipt", file), "a receipt is the file NAME.receipt that cityproof publish writes")
	case bare && v.entry == "":
		return nil, app.Usage(fmt.Errorf("%s is a bare proof without its entry", file), "give the entry that it is about: --entry FILE")
	case !bare && v.entry != "":
		return nil, app.Usage(fmt.Errorf("%s is not a bare proof", file), "a receipt has its entry inside: leave --entry out")
	case !bare:
		r, parseErr := receipt.Read(b)
		if parseErr == nil && v.body != "" {
			body, err := app.ReadSigned(v.body, declaration.MaxBody, signedLine)
			if err != nil {
				return nil, err
			}
			if len(r.Body) > 0 && !bytes.Equal(r.Body, body) {
				return nil, app.Refused(fmt.Errorf("%s is not the body that %s holds", v.body, file), "leave out --body to check the receipt alone")
			}
			r.Body = body
		}
		return &toVerify{Receipt: r, unread: parseErr}, nil
	}
	p, err := proof.ParseTLogProof(b)
	if err != nil {
		return &toVerify{unread: &receipt.FalseError{Claim: receipt.ClaimInclusion, Err: err}}, nil
	}
	r := &receipt.Receipt{Proof: p}
	if r.Statement, err = app.ReadSigned(v.entry, declaration.MaxEntry, signedLine); err != nil {
		return nil, err
	}
	if v.body != "" {
		if r.Body, err = app.ReadSigned(v.body, declaration.MaxBody, signedLine); err != nil {
			return nil, err
		}
	}
	return &toVerify{Receipt: r}, nil
}

// signedLine returns the entry or the body in a file. It is one line, and a space in that line
// counts like any other byte.
func signedLine(file []byte) []byte { return bytes.Trim(textfile.Decode(file), "\n") }

// proofHeader is the first line of a bare proof: c2sp.org/tlog-proof.
const proofHeader = "c2sp.org/tlog-proof@v1\n"

// checkReceipt verifies one receipt. bodyless is set for a bare proof without --body, whose body is not checked.
func checkReceipt(r *toVerify, check func(*toVerify) (*receipt.Verdict, error), bodyless bool) *verified {
	out := &verified{File: r.name, Verdict: "true", Claims: []receipt.Claim{}}
	err := r.unread
	if err == nil {
		var v *receipt.Verdict
		v, err = check(r)
		if out.fill(v); err == nil && r.enclosed {
			out.words = v.Body
		}
	}
	if r.enclosed {
		out.Claims = append(out.Claims, receipt.Claim{Name: "page",
			Text: "what this file displays in a browser was not checked; only the record in its receipt is signed"})
	}
	var untold *receipt.CouldNotTellError
	var falsified *receipt.FalseError
	if bodyless && errors.As(err, &untold) && untold.Claim == receipt.ClaimBody {
		out.Claims = append(out.Claims, receipt.Claim{Name: receipt.ClaimBody,
			Text: "what the entry commits to was not looked at: give it with --body"})
		err = nil
	}
	if err == nil {
		return out
	}
	out.Verdict, out.Why = "could not tell", err.Error()
	out.code, out.hint = app.Explain(err)
	switch {
	case errors.As(err, &falsified):
		out.Verdict, out.Why = "false", falsified.Claim+": "+falsified.Err.Error()
	case errors.As(err, &untold):
		out.Why = untold.Claim + ": " + untold.Err.Error()
		advised := strings.HasPrefix(out.hint, receipt.OutdatedAdvice)
		if out.hint = "nothing in it was found false; the output above lists what is missing"; advised {
			out.hint += ". If that does not help, " + receipt.OutdatedAdvice
		}
	}
	return out
}

func (out *verified) fill(v *receipt.Verdict) {
	out.Claims = append(out.Claims, v.Claims...)
	out.Index, out.Leaf = v.Index, v.Leaf.String()
	if s := v.Statement; s != nil {
		out.City, out.Subject, out.Revision, out.Operation = s.City, s.Subject.String(), s.Revision, string(s.Operation)
		out.BodySHA256 = fmt.Sprintf("%x", s.BodySHA256)
	}
	if v.Checkpoint.Origin != "" {
		out.Origin, out.Size = v.Checkpoint.Origin, v.Checkpoint.Size
		out.Root = base64.StdEncoding.EncodeToString(v.Checkpoint.Root[:])
	}
	if !v.LogTime.IsZero() {
		out.LogTime = v.LogTime.Format(time.RFC3339)
	}
}

// printVerified prints each claim with what it rests on, and the verdict in one line.
func printVerified(a *app.App, res *verified) {
	columns := a.Width()
	for _, c := range res.Claims {
		mark := "yes"
		if !c.Told {
			mark = "?"
		}
		a.Say("%s", term.Hang(term.Padded(mark, 4)+term.Padded(c.Name, 12), term.Line(c.Text), columns))
		if c.RestsOn != "" {
			a.Say("%s", term.Hang(term.Padded("", 16)+"rests on ", term.Line(c.RestsOn), columns))
		}
	}
	if res.words != nil {
		a.Say("\nThe signed record says:")
		(&term.BodyPrinter{W: a.Out, Columns: columns, Base: res.words.GetLanguage(), AllLanguages: true}).Body(res.words)
		if slices.ContainsFunc(declaration.Attachments(res.words), func(at *declarationv1.Attachment) bool { return at.Sha256 != nil }) {
			a.Say("%s", term.Hang("", "The receipt holds only the hashes of the attached files, so no file was checked. "+
				"cityproof show --attachments fetches and checks them.", columns))
		}
		a.Say("")
	}
	name := term.Line(res.File)
	switch {
	case res.Absent != "" || res.LastWord != "":
		a.Say("%s", a.Fit(fmt.Sprintf("TRUE: %s: %s", name, res.Absent+res.LastWord)))
	case res.code == app.ExitTrue:
		a.Say("%s", a.Fit(fmt.Sprintf("TRUE: %s: %s of %s, revision %d, is entry %d of %s", name, res.Subject, res.City, res.Revision, res.Index, term.Line(res.Origin))))
	case res.code == app.ExitFalse:
		a.Say("%s", a.Fit(fmt.Sprintf("FALSE: %s: %s", name, term.Line(res.Why))))
	default:
		a.Say("%s", a.Fit(fmt.Sprintf("COULD NOT TELL: %s: %s", name, term.Line(res.Why))))
	}
}
