package check

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/audit/prooffile"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/ground/textfile"
	"github.com/cityproof/cityproof/internal/ground/userfile"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

func verifyCommand(a *app.App) *cobra.Command {
	var v verifier
	cmd := &cobra.Command{
		Use:   "verify FILE.receipt…",
		Short: "Check receipts and dossiers offline",
		Long: `Checks that a receipt's declaration is in the city's log, that the log signed
it, and that the publisher's key was valid at the time. It works offline and
trusts only the trust file or the alliance's root.json. It also checks the
receipts inside an HTML file from "Save the proof" or cityproof dossier, and
repeats the search of a dossier that shows an absence, a last word, or all of a
city's commitments. The last lines say what each file proves, and its limits.
They also warn of a fork that an earlier command, such as audit, has found in
the alliance's registry.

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

func runVerify(a *app.App, v *verifier, files []string) error {
	if (v.entry != "" || v.body != "") && len(files) != 1 {
		return app.Usage(errors.New("--entry and --body belong to one proof"), "check one proof at a time")
	}
	var proofs [][]*prooffile.Proof // by file
	for _, file := range files {
		found, err := v.read(file)
		if err != nil {
			return err
		}
		proofs = append(proofs, found)
	}
	keys, err := v.keys(a)
	if err != nil {
		return err
	}
	keys.Now = a.Now()
	var all []*prooffile.Result
	var summaries []*prooffile.Summary
	for _, ofFile := range proofs {
		all = append(all, keys.CheckFile(ofFile)...)
		summaries = append(summaries, all[len(all)-1].Summary)
	}
	if v.asJSON {
		err = a.PrintResult(all)
	} else {
		for _, line := range prooffile.Openings(files, all) {
			a.Say("%s\n", a.Fit(term.Line(line)))
		}
		printParts(a, slices.Concat(proofs...), all)
		for i, s := range summaries {
			s.Print(files[i], bulleted(a))
		}
		if prooffile.MayLackNews(all) {
			bulleted(a)("", prooffile.RenewalNotice)
		}
		a.Say("%s", a.Fit(term.Line(prooffile.Conclusion(all))))
	}
	return cmp.Or(err, prooffile.OneHistory(all), verdictError(a, prooffile.Gravest(all)))
}

// bulleted returns the function through which a summary prints.
func bulleted(a *app.App) func(bullet, text string) {
	return func(bullet, text string) { a.Say("%s", term.Hang(bullet, term.Line(text), a.Width())) }
}

// verdictError ends the command with a result that is not true. It returns nil for none.
func verdictError(a *app.App, r *prooffile.Result) error {
	if r == nil {
		return nil
	}
	err := r.Err
	if errors.Is(err, prooffile.ErrUnlisted) {
		err = app.Refused(err, office.UnlistedKeyHint+". If the newest one lacks the key too, keep the receipt, which is then forged")
	}
	if r.By == nil {
		err = a.Session().AdviseTrust(err)
	}
	_, hint := app.Explain(err)
	if r.Verdict == prooffile.False {
		return app.Refused(fmt.Errorf("verification failed: %s", r.File), hint)
	}
	if errors.As(err, new(*receipt.CouldNotTellError)) {
		advised := strings.HasPrefix(hint, receipt.OutdatedAdvice)
		if hint = "nothing in it was found false; the output above lists what is missing"; advised {
			hint += ". If that does not help, " + receipt.OutdatedAdvice
		}
	}
	return app.Unknown(fmt.Errorf("could not tell: %s", r.File), hint)
}

// keys returns what the flags name, or else what the user has saved.
func (v *verifier) keys(a *app.App) (keys prooffile.Keys, err error) {
	if v.root != "" && (v.trust != "" || v.entry != "") {
		return keys, app.Usage(errors.New("--root goes with a receipt, and without --trust"), "a receipt of an alliance has all that it needs beside root.json inside")
	}
	if v.root == "" {
		keys.Trust, err = a.Profile().NeedTrust(v.trust)
	}
	if !a.Profile().UsesAlliance(v.root, v.trust) {
		return keys, err
	}
	if keys.Root, err = a.Profile().KnownRoot(v.root); err != nil {
		return keys, err
	}
	if known := a.Session().RememberedRegistry(keys.Root); known != nil {
		keys.Registry = known.Roster
	}
	for _, dir := range []string{a.Profile().ConfigFile(""), filepath.Dir(v.root)} {
		keys.Others = append(keys.Others, prooffile.Beside(keys.Root, func(name string) ([]byte, error) {
			return userfile.ReadText(filepath.Join(dir, name), root.MaxFile)
		})...)
	}
	return keys, nil
}

// read reads the proofs in a file. An error means that it can't be read; what is wrong inside a receipt is part of
// the verdict.
func (v *verifier) read(file string) ([]*prooffile.Proof, error) {
	if isFolder(file) {
		return nil, app.Usage(fmt.Errorf("%s is a folder, not a receipt", file), "name the receipts in it, for example "+filepath.Join(file, "*.receipt"))
	}
	var begins []byte
	b, err := userfile.ReadWithin(file, func(head []byte) (named, most int64) {
		begins = bytes.Clone(textfile.Head(head))
		return prooffile.Limit(head)
	})
	isPage := prooffile.IsPage(begins)
	switch {
	case errors.As(err, new(*userfile.TooLargeError)) && prooffile.MayBeReceipt(begins) && !isPage:
		// No true receipt is that large, so it gets a verdict like any other that is damaged.
		return []*prooffile.Proof{{Name: file, Unread: &receipt.FalseError{Claim: receipt.ClaimFile, Err: err}}}, nil
	case err != nil:
		return nil, err
	case !isPage && bytes.HasPrefix(textfile.Lines(b), []byte(proofHeader)):
		p, err := v.readBare(file, textfile.Lines(b))
		return []*prooffile.Proof{p}, err
	case isPage && v.body != "":
		return nil, app.Usage(fmt.Errorf("%s is a page of receipts, so --body would not be checked", file), "leave out --body, or give it with one receipt")
	}
	dates, _ := userfile.ReadText(file+prooffile.DatesSuffix, prooffile.MaxDates) // Most receipts have none.
	proofs, err := prooffile.Read(file, b, dates)
	switch {
	case errors.Is(err, prooffile.ErrNoProof) && isPage:
		return nil, app.Usage(err, `on a record's page, choose "Check in this browser" and then "Save the proof"`)
	case err != nil:
		return nil, err
	case v.entry != "":
		return nil, app.Usage(fmt.Errorf("%s is not a bare proof", file), "a receipt has its entry inside: leave --entry out")
	}
	return proofs, v.addBody(proofs[0])
}

func isFolder(path string) bool {
	st, err := os.Stat(path)
	return err == nil && st.IsDir()
}

// addBody gives a receipt the body that --body names, if any.
func (v *verifier) addBody(p *prooffile.Proof) error {
	if v.body == "" || p.Unread != nil {
		return nil
	}
	body, err := app.ReadSigned(v.body, declaration.MaxBody, signedLine)
	if err == nil && len(p.Receipt.Body) > 0 && !bytes.Equal(p.Receipt.Body, body) {
		return app.Refused(fmt.Errorf("%s is not the body that %s holds", v.body, p.Name), "leave out --body to check the receipt alone")
	}
	p.Receipt.Body = body
	return err
}

// readBare reads a bare proof with its entry.
func (v *verifier) readBare(file string, b []byte) (p *prooffile.Proof, err error) {
	if v.entry == "" {
		return nil, app.Usage(fmt.Errorf("%s is a bare proof without its entry", file), "give the entry that it is about: --entry FILE")
	}
	r := &receipt.Receipt{}
	if r.Proof, err = proof.ParseTLogProof(b); err != nil {
		return &prooffile.Proof{Name: file, Unread: &receipt.FalseError{Claim: receipt.ClaimInclusion, Err: err}}, nil
	}
	if r.Statement, err = app.ReadSigned(v.entry, declaration.MaxEntry, signedLine); err != nil {
		return nil, err
	}
	p = &prooffile.Proof{Name: file, Receipt: r, Bodyless: v.body == ""}
	return p, v.addBody(p)
}

// signedLine returns the entry or the body in a file. It is one line, and a space in that line
// counts like any other byte.
func signedLine(file []byte) []byte { return bytes.Trim(textfile.Decode(file), "\n") }

// proofHeader is the first line of a bare proof: c2sp.org/tlog-proof.
const proofHeader = "c2sp.org/tlog-proof@v1\n"

// printParts prints how each proof was checked. The verdict on a single one is the last line of all.
func printParts(a *app.App, proofs []*prooffile.Proof, all []*prooffile.Result) {
	for _, r := range all {
		if warning := r.Warning(); warning != "" {
			a.Say("%s\n", a.Fit(fmt.Sprintf("Note on %s: %s.", term.Line(r.File), warning)))
		}
	}
	for i, r := range all {
		printVerified(a, r, proofs[i].Enclosed)
		if len(all) > 1 {
			a.Say("%s", a.Fit(term.Line(r.Sentence())))
		}
		a.Say("")
	}
}

// printVerified prints each claim with what it rests on. It prints the record
// of an enclosed receipt too, because the page around it does not show that.
func printVerified(a *app.App, res *prooffile.Result, enclosed bool) {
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
	if enclosed && res.Signed != nil {
		a.Say("\nThe signed record says:")
		(&term.BodyPrinter{W: a.Out, Columns: columns, Base: res.Signed.Body.GetLanguage(), AllLanguages: true}).Body(res.Signed.Body)
		if slices.ContainsFunc(declaration.Attachments(res.Signed.Body), func(at *declarationv1.Attachment) bool { return at.Sha256 != nil }) {
			a.Say("%s", term.Hang("", "The receipt holds only the hashes of the attached files, so no file was checked. "+
				"cityproof show --attachments fetches and checks them.", columns))
		}
		a.Say("")
	}
}
