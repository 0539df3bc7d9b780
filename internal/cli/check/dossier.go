package check

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"
	"unicode"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/alliance/authority"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/local"
	"github.com/cityproof/cityproof/internal/audit"
	"github.com/cityproof/cityproof/internal/audit/absence"
	"github.com/cityproof/cityproof/internal/audit/prooffile"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/audit/remote"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
	browser "github.com/cityproof/cityproof/internal/serve/verifier"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// dossier holds the arguments of dossier, and then the city's log.
type dossier struct {
	*app.Register
	key, city, on, absent, word, lang, out string
	pdf, lastWord, commitments             bool

	index     *index.Index
	register  describe.Register
	log       index.Log
	head      checkpoint.Checkpoint
	alliance  *root.Root // nil for a lone log
	authority *authority.Authority
	outdated  error            // what authority lacks of the newest standing
	copies    *remote.Copies   // the source of log
	handovers *audit.Handovers // see date
}

func dossierCommand(a *app.App) *cobra.Command {
	d := dossier{Register: &app.Register{}}
	cmd := &cobra.Command{
		Use:   "dossier CITY/SUBJECT | CITY (--absent TERM | --absent-word WORD | --commitments)",
		Short: "Write what a city said, or had not said, as one file",
		Long: `Writes one HTML file that proves what a record said on a day, and what became
of it. The file holds the receipts and root.json, and displays only how to check
it. Its reader drops it on the page /verify of the register, or runs cityproof
verify. Both tell in words what it proves, and --pdf prints that page.

With --absent it shows that the city had declared no system with a technology.
The file then holds the whole log up to that day, and each check repeats
the search. It does not show that the city used none. If a system's text is
erased or missing, the verdict says so and the exit code is 3. If the city had
declared one, nothing is written and the exit code is 1. If a system's words,
type or other codes may mean the technology, nothing is written and the exit
code is 3. Of a system that lists no technology only the words are searched,
and the verdict then claims only that.

--absent-word does the same for any word or name, such as a vendor's, in all
records. It finds whole words; a star at either end lets the word go on.
Attachments and withheld values are not searched, and the verdict says so.

--last-word also proves that the log has no later entry about the record.
--commitments quotes all of a city's commitments, and proves that there are no
others. Both put all of the log's entries into the file, and hold up to the time
of its head. If a last entry is void, or with --last-word erased, the exit code
is 3.

A dossier can't obey a later erasure. A PDF holds only the words.` + app.AboutIndex,
		Example: "  cityproof dossier nl-kanaalstad/dep/10 --on 2026-06-01 --pdf\n  cityproof dossier nl-kanaalstad --absent \"face recognition\" --on 2026-06-01",
		Args:    cobra.ExactArgs(1),
	}
	d.SourceFlags(cmd)
	cmd.Flags().StringVar(&d.on, "on", "", "the `day` (default: the record's first, or today)")
	cmd.Flags().StringVar(&d.absent, "absent", "", "the `technology` that the city had not declared")
	cmd.Flags().StringVar(&d.word, "absent-word", "", "the `word` or name that none of the city's records had")
	cmd.Flags().BoolVar(&d.lastWord, "last-word", false, "also prove that the log has no later entry about the record")
	cmd.Flags().BoolVar(&d.commitments, "commitments", false, "quote the city's commitments, and prove that these are all")
	cmd.Flags().StringVar(&d.lang, "lang", "en", "`language` of the PDF: "+strings.Join(words.Tags(), ", "))
	cmd.Flags().StringVarP(&d.out, "out", "o", "", "new HTML `file` (default: dossier-CITY-….html)")
	cmd.Flags().BoolVar(&d.pdf, "pdf", false, "also print its verdict, with an installed Chromium")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		ctx := cmd.Context()
		if err := d.check(a, args[0]); err != nil {
			return err
		}
		return d.UseLogs(ctx, a, func(x *index.Index, found *local.Logs) error {
			if err := d.open(ctx, a, x, found); err != nil {
				return err
			}
			if d.commitments {
				return d.writeCommitments(ctx, a)
			}
			if d.absent != "" || d.word != "" {
				return d.writeAbsence(ctx, a)
			}
			return d.writeRecord(ctx, a)
		})
	}
	return cmd
}

// check validates the arguments and fills in the defaults.
func (d *dossier) check(a *app.App, key string) error {
	city, subject, _ := strings.Cut(key, "/")
	d.key, d.city = key, city
	d.Narrow(city, local.Records)
	d.Repeatable = true
	d.SkipIdle = true
	d.Keep = absence.MaxSize
	today := a.Now().UTC().Format(time.DateOnly)
	if _, err := time.Parse(time.DateOnly, d.on); d.on != "" && (err != nil || d.on > today) {
		return app.Usage(fmt.Errorf("--on %q is not today or an earlier day", d.on), "write it like "+today)
	}
	if !slices.Contains(words.Tags(), d.lang) {
		return app.Usage(fmt.Errorf("there is no language %q", d.lang), "they are "+strings.Join(words.Tags(), ", "))
	}
	if !d.pdf {
		a.NoEffect("lang", "the file is the same in all languages, and only --pdf prints one")
	}
	topic, err := d.topic(subject)
	if err != nil {
		return err
	}
	if d.absent != "" || d.word != "" {
		d.on = cmp.Or(d.on, today)
	}
	name := strings.Join([]string{"dossier", city, topic, d.on}, "-")
	d.out = cmp.Or(d.out, strings.TrimSuffix(name, "-")+".html")
	if !strings.HasSuffix(d.out, ".html") {
		return app.Usage(fmt.Errorf("--out %q does not end in .html", d.out), "--pdf writes a PDF of the same name beside it")
	}
	if _, err := os.Lstat(d.out); err == nil {
		return app.Usage(fmt.Errorf("%s already exists", d.out), "name a new file with --out: the old one may prove what the log no longer shows")
	}
	return nil
}

// topic checks that the arguments ask one question, and returns its part of the file's name.
func (d *dossier) topic(subject string) (string, error) {
	asked := slices.DeleteFunc([]bool{subject != "" || d.lastWord, d.absent != "", d.word != "", d.commitments}, func(set bool) bool { return !set })
	const hint = "name a record like nl-kanaalstad/dep/10, or a city with one of --absent, --absent-word and --commitments; cityproof search finds records, and cityproof verify FILE checks a dossier"
	switch {
	case len(asked) > 1:
		return "", app.Usage(errors.New("a dossier answers one question"), hint)
	case d.commitments && d.on != "":
		return "", app.Usage(errors.New("--commitments is about the log as it is now"), "leave --on out")
	case d.commitments:
		return absence.Commitments, nil
	case d.absent != "":
		t, err := absence.Resolve(d.absent)
		if err != nil {
			return "", app.Usage(err, "find its code with cityproof codes capability WORD, or cityproof codes tech WORD; for a vendor or any other word, use --absent-word")
		}
		return strings.ReplaceAll(t.Code, "/", "-"), nil
	case d.word != "":
		if _, err := absence.WordFinder(d.word); err != nil {
			return "", app.Usage(err, "give one word, or the part of a name that all its spellings share")
		}
		if err := absence.CheckLetters(d.word); err != nil {
			return "", app.Unknown(err, "type the word again instead of pasting it, or put a hyphen between its alphabets")
		}
		if err := absence.CheckQuotes(d.word); err != nil {
			return "", app.Unknown(err, "leave those marks out")
		}
		parts := strings.FieldsFunc(d.word, func(r rune) bool { return !unicode.In(r, unicode.L, unicode.M, unicode.N) })
		return fmt.Sprintf("word-%.30s", strings.Join(parts, "-")), nil
	}
	if _, err := declaration.ParseSubject(subject); err != nil {
		return "", app.Usage(fmt.Errorf("there is no dossier of %q", d.key), hint)
	}
	return strings.ReplaceAll(subject, "/", "-"), nil
}

// open finds the city's log, and checks that the index stands at its head.
func (d *dossier) open(ctx context.Context, a *app.App, x *index.Index, found *local.Logs) error {
	return x.Read(ctx, "", func(v *index.View) error {
		cities, err := v.Cities(ctx)
		if err != nil {
			return err
		}
		i := slices.IndexFunc(found.All, func(l index.Log) bool { return l.City == d.city })
		if i < 0 {
			return app.Usage(fmt.Errorf("the register has no city %q", d.city), "cityproof search --count city lists them")
		}
		d.index, d.log, d.copies = x, found.All[i], found.Copies[i]
		d.copies.Rewind() // The index may have moved on because of another log.
		if d.head, err = checkpoint.Unverified(d.log.Checkpoint); err != nil {
			return app.Unknown(fmt.Errorf("no node shows a signed head of %s", d.city), "a dossier needs one; cityproof alliance status says whether the log is empty")
		}
		if err := d.checkNewest(found.Recalled); err != nil {
			return err
		}
		if !slices.ContainsFunc(cities, func(c index.City) bool { return c.ID == d.city && c.Root == d.head.Root && !c.Behind }) {
			return app.Unknown(fmt.Errorf("the log of %s could not be read up to its newest head, or has gone back", d.city), "try again later; cityproof search with the same sources says what is wrong")
		}
		d.register = describe.Register{Index: x, City: d.city, Now: a.Now}
		if h := found.Heads; h != nil {
			d.register.Root, d.alliance = h.Roster.Root, h.Roster.Root()
			d.authority, d.outdated = h.NewestAuthority(i)
			d.register.Roster = func() *roster.Roster { return h.Roster }
		} else {
			d.register.Policy, d.register.Losses = d.log.Trust.Policy, d.log.Trust.Losses("")
		}
		return nil
	})
}

// checkNewest refuses to prove that a log has nothing more, if the user has seen more of it.
func (d *dossier) checkNewest(recalled []audit.Continuation) error {
	for _, c := range recalled {
		behind := c.Outcome == audit.Behind || c.Outcome == audit.Continues && c.Size > d.head.Size
		if c.Member != d.city || !behind || !d.lastWord && !d.commitments && d.absent+d.word == "" {
			continue
		}
		what := "the log as served now"
		if c.OfCopy {
			what = "the copy that you named"
		}
		return app.Unknown(fmt.Errorf("no dossier is written: %s is behind the head of size %d that you saw, so it can't prove that %s said nothing else", what, c.Size, d.city),
			"name the city's node or a newer copy with --node")
	}
	return nil
}

func (d *dossier) writeRecord(ctx context.Context, a *app.App) error {
	if strings.Contains(d.key, "/fin/") { // A dossier has one log's records, so it would show only the accusation.
		return app.Usage(fmt.Errorf("%s is a finding, and a dossier would leave out its disputes", d.key), "cityproof findings list shows both sides")
	}
	sources, err := describe.RecordSources(ctx, d.register, d.key, d.on)
	switch {
	case errors.Is(err, index.ErrNotFound):
		return app.Usage(fmt.Errorf("%s was not in the log by %s", d.key, cmp.Or(d.on, "today")), "check the name with cityproof search, or leave --on out")
	case errors.Is(err, describe.ErrLongHistory):
		return app.Usage(err, "give a later day with --on, or save everything with cityproof archive")
	case err != nil:
		return err
	case len(sources) == 0:
		return app.Unknown(fmt.Errorf("no text of %s can be read", d.key), "run cityproof audit")
	case d.lastWord:
		return d.writeWhole(ctx, a, sources, absence.Records)
	}
	return d.write(ctx, a, sources, prooffile.Contents{})
}

// receipt returns a revision's verified receipt at the log's head.
func (d *dossier) receipt(ctx context.Context, rec *index.Record) (*receipt.Receipt, *absence.Head, error) {
	var envelope []byte
	err := d.index.Read(ctx, "", func(v *index.View) (err error) {
		envelope, err = v.Envelope(ctx, rec)
		return err
	})
	if err != nil {
		return nil, nil, err
	}
	r, head, err := d.prove(ctx, envelope, rec.Raw, rec.Index)
	if err != nil {
		return nil, nil, app.Unknown(fmt.Errorf("making the receipt of %s: %w", rec.Key(), err), "try again in a minute, or ask another member with --node")
	}
	return r, head, nil
}

// prove makes and verifies the receipt of an entry, from any place that can prove it.
func (d *dossier) prove(ctx context.Context, envelope, body []byte, at uint64) (r *receipt.Receipt, head *absence.Head, err error) {
	if d.outdated != nil {
		return nil, nil, fmt.Errorf("no proof is written: %w", d.outdated)
	}
	head, err = collect(d, func() (*absence.Head, error) {
		path, err := tile.InclusionProof(ctx, d.log.Source, at, d.head.Size)
		if err != nil {
			return nil, err
		}
		r = receipt.New(envelope, body, at, path, d.log.Checkpoint)
		r.Authority = d.authority
		return absence.HeadOf(r, d.alliance, d.log.Trust)
	})
	return r, head, err
}

// date returns an entry's date proof, or "" if no anchor covers it. It adds to dates what that needs.
func (d *dossier) date(ctx context.Context, at uint64, dates *receipt.Dates) (string, error) {
	if d.alliance == nil {
		return "", nil
	}
	return collect(d, func() (string, error) {
		if r := d.register.Roster(); d.handovers == nil {
			d.handovers = audit.NewHandovers(d.log.Source, d.log.Checkpoint, r.Member(d.city), r.Roots())
			d.handovers.Enclose(dates)
		}
		file, err := d.handovers.Date(ctx, at, dates)
		if err != nil {
			d.handovers = nil // It remembers the tiles of this place.
		}
		return file, err
	})
}

// enclose adds a receipt to contents, with its date and the keys.
func (d *dossier) enclose(ctx context.Context, contents *prooffile.Contents, name string, r *receipt.Receipt) error {
	date, err := d.date(ctx, r.Proof.Index, &contents.Dates)
	if err != nil {
		return app.Unknown(fmt.Errorf("proving the date of entry %d: %w", r.Proof.Index, err), "try again in a minute, or ask another member with --node")
	}
	formatKeys := d.log.Trust.Format
	if d.alliance != nil {
		formatKeys = d.alliance.Format
	}
	keys, err := formatKeys()
	if err != nil {
		return err
	}
	text, err := r.Format()
	contents.Keys, contents.Receipts = string(keys), append(contents.Receipts, prooffile.Enclosed{Name: name, Text: string(text), Date: date})
	return err
}

// write saves the receipts of some revisions, and the proof that contents may have.
func (d *dossier) write(ctx context.Context, a *app.App, sources []*index.Record, contents prooffile.Contents) error {
	for _, rec := range sources {
		r, _, err := d.receipt(ctx, rec)
		if err == nil {
			err = d.enclose(ctx, &contents, receiptName(&declaration.Statement{Subject: rec.Subject, Revision: rec.Revision}), r)
		}
		if err != nil {
			return err
		}
	}
	file, err := contents.Format()
	if err != nil {
		return err
	}
	if err := app.WriteFile(d.out, file); err != nil {
		return err
	}
	results := prooffile.Keys{Root: d.alliance, Trust: d.log.Trust}.CheckFile(contents.Proofs(d.out)) // as its reader will
	summary := results[len(results)-1].Summary
	if summary.Headline != "" {
		a.Say("%s", a.Fit(term.Line(summary.Headline)))
	}
	summary.PrintAmendments(bulleted(a))
	summary.PrintCaveats(bulleted(a))
	a.Say("Wrote %s\n%s", d.out, a.Fit(fmt.Sprintf("It holds %s. To read it, drop it on the register's page %q, or run cityproof verify.",
		term.Count(len(contents.Receipts), "receipt", "receipts"), words.English().Text("verify.title"))))
	if !d.pdf {
		return nil
	}
	return d.print(ctx, a, contents.Keys, file)
}

// print has the browser's checker draw a file, and prints that page.
func (d *dossier) print(ctx context.Context, a *app.App, keys string, file []byte) error {
	if len(file) > browser.MaxProofFile {
		return app.Unknown(fmt.Errorf("%s is too large for a browser, so no PDF is written", d.out), "print what cityproof verify says of it")
	}
	dir, err := os.MkdirTemp("", "cityproof-dossier")
	if err != nil {
		return err
	}
	defer func() { _ = os.RemoveAll(dir) }()
	page, pdf := filepath.Join(dir, "verifier.html"), strings.TrimSuffix(d.out, ".html")+".pdf"
	if err := os.WriteFile(page, browser.ToPrint(d.lang, keys, file), 0o600); err != nil {
		return err
	}
	if err := app.PrintPDF(ctx, page, pdf); err != nil {
		return err
	}
	a.Say("Wrote %s\nOnly the HTML file can be checked, so hand over both.", pdf)
	return nil
}
