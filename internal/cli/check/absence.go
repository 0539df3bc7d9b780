package check

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/audit/absence"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/serve/describe"
	browser "github.com/cityproof/cityproof/internal/serve/verifier"
)

const forgedHint = "keep the file, which is damaged or forged; cityproof dossier writes a new one"

// firstHeld returns a record whose receipt can carry the head and the keys.
func (d *dossier) firstHeld(ctx context.Context) (first *index.Record, err error) {
	err = d.index.Read(ctx, "", func(v *index.View) error {
		first, err = v.FirstHeld(ctx, d.city)
		return err
	})
	if errors.Is(err, index.ErrNotFound) {
		err = app.Unknown(fmt.Errorf("%s has no readable record, and a dossier needs one receipt", d.city), "cityproof archive saves its log")
	}
	return first, err
}

// bodies returns the city's bodies from the index, and fetches only those that it lacks.
func (d *dossier) bodies(ctx context.Context) (func([sha256.Size]byte) []byte, error) {
	var erased map[[sha256.Size]byte]bool
	held, size := map[[sha256.Size]byte][]byte{}, 0
	err := d.index.Read(ctx, "", func(v *index.View) (err error) {
		if erased, err = v.ErasedBodies(ctx, d.city); err != nil {
			return err
		}
		return v.EachOf(ctx, d.city, func(r *index.Record) error {
			if size += len(r.Raw); size <= absence.MaxSize && r.BodyState == index.Held {
				held[r.BodySHA256] = r.Raw
			}
			return nil
		})
	})
	return func(sum [sha256.Size]byte) []byte {
		body := held[sum]
		if body == nil && !erased[sum] { // Mirrors still serve an erased one for 14 days.
			body, _ = d.log.Source.File(ctx, sum) // The search reports a missing body.
		}
		return body
	}, err
}

// collect reads a proof from the first place that has the true entries.
func collect[P any](d *dossier, read func() (P, error)) (P, error) {
	for {
		p, err := read()
		if errors.Is(err, absence.ErrTooLarge) {
			return p, app.Unknown(err, "save it with cityproof archive")
		}
		if err == nil || !d.copies.Next() {
			return p, err
		}
	}
}

// writeAbsence writes the dossier of --absent or --absent-word.
func (d *dossier) writeAbsence(ctx context.Context, a *app.App) error {
	first, err := d.firstHeld(ctx)
	if err != nil {
		return err
	}
	_, head, err := d.receipt(ctx, first)
	if err != nil {
		return err
	}
	bodies, err := d.bodies(ctx)
	if err != nil {
		return err
	}
	proof, err := collect(d, func() (*absence.Proof, error) { return head.Collect(ctx, d.log.Source, bodies, d.absent, d.on) })
	if err != nil {
		return err
	}
	contents := browser.Contents{Absence: proof}
	if d.word != "" {
		proof.Word, contents = d.word, browser.Contents{WordAbsence: proof}
	}
	result, err := head.Verify(proof)
	if err != nil {
		return err
	}
	if len(result.Declared)+len(result.Later) > 0 {
		return absenceError(result)
	}
	told, err := describe.AbsenceDossier(ctx, d.register, d.lang, result)
	if err != nil {
		return err
	}
	if len(told.Sources) == 0 {
		told.Sources = []*index.Record{first}
	}
	if err := d.write(ctx, a, told, contents); err != nil {
		return err
	}
	if len(result.Singles) > 0 {
		a.Say("%s", a.Fit("Note: "+singles(result)))
	}
	if len(result.Mentions) > 0 {
		a.Say("%s", a.Fit("Read these, which "+mentions(result)))
	}
	if len(result.Partial) > 0 {
		a.Say("%s", a.Fit("Note: "+unsearched(result)))
	}
	return absenceError(result)
}

func mentions(r *absence.Result) string {
	if r.Word != "" {
		return "have a similar word: " + entryNames(r.Mentions)
	}
	return "name or deny it: " + entryNames(r.Mentions)
}

func singles(r *absence.Result) string {
	parts := []string{"only the exact phrase was sought"}
	for _, s := range r.Singles {
		parts = append(parts, fmt.Sprintf("%q is in %s", s.Word, term.Count(s.Texts, "text", "texts")))
	}
	return strings.Join(parts, "; ")
}

func unsearched(r *absence.Result) string {
	return "the attachments and withheld values of these were not searched: " + entryNames(r.Partial)
}

// absenceError returns nil if a result proves the absence.
func absenceError(r *absence.Result) error {
	switch {
	case len(r.Declared) > 0:
		what := cmp.Or(r.Term.Code, fmt.Sprintf("something with %q", r.Word))
		return app.Refused(fmt.Errorf("%s had declared %s by %s: %s", r.Head.City, what, r.Day, entryNames(r.Declared)),
			fmt.Sprintf("cityproof dossier %s/%s shows what it said", r.Head.City, r.Declared[0].Statement.Subject))
	case len(r.Later) > 0:
		return app.Unknown(fmt.Errorf("%s has declared it, and no witness shows that this was after %s: %s", r.Head.City, r.Day, entryNames(r.Later)),
			"the city dates it later; try an earlier day with --on")
	case r.Hidden():
		hidden := slices.DeleteFunc(slices.Clone(r.Gaps), func(e absence.Entry) bool { return !r.Counts(e) })
		return app.Unknown(fmt.Errorf("an erased or unreadable text may have declared it: %s", entryNames(hidden)), "only the other entries are shown not to declare it")
	case r.Until.Format(time.DateOnly) < r.Day:
		return app.Unknown(fmt.Errorf("the signed head is of %s, before %s", r.Until.Format(time.RFC3339), r.Day), "the absence is shown only up to that time")
	}
	return nil
}

func entryNames(entries []absence.Entry) string {
	const most = 20
	var names []string
	for _, e := range entries[:min(len(entries), most)] {
		name := fmt.Sprint("entry ", e.Index)
		if e.Statement != nil {
			name = fmt.Sprintf("%s (%s)", e.Statement.Subject, name)
		}
		names = append(names, name)
	}
	if len(entries) > most {
		names = append(names, fmt.Sprint(len(entries)-most, " more"))
	}
	return strings.Join(names, ", ")
}

// headOf verifies receipts with the reader's own keys, and returns the head of the first.
func (v *verifier) headOf(a *app.App, receipts ...*receipt.Receipt) (head *absence.Head, err error) {
	var alliance *root.Root
	var trust *receipt.Trust
	if a.UsesAlliance(v.root, v.trust) && (receipts[0].Authority != nil || v.root != "") {
		alliance, err = a.KnownRoot(v.root)
	} else {
		trust, err = a.NeedTrust(v.trust)
	}
	if err != nil {
		return nil, err
	}
	for _, r := range slices.Backward(receipts) {
		if head, err = absence.HeadOf(r, alliance, trust); err != nil {
			return nil, err
		}
	}
	return head, nil
}

// searchAgain verifies a dossier's proof of absence against the head of r.
func (v *verifier) searchAgain(a *app.App, r *toVerify) (*absence.Result, error) {
	head, err := v.headOf(a, r.Receipt)
	if err != nil {
		return nil, err
	}
	result, err := head.Verify(r.absence)
	if err != nil {
		return nil, app.Refused(err, forgedHint)
	}
	return result, absenceError(result)
}

// checkAbsence is checkReceipt for a proof of absence.
func (v *verifier) checkAbsence(a *app.App, r *toVerify) *verified {
	out := &verified{File: r.name, Verdict: "true", Claims: []receipt.Claim{}}
	result, err := v.searchAgain(a, r)
	if result != nil {
		out.City = result.Head.City
		if result.HasCopies || result.OnlyCopies {
			out.Claims = append(out.Claims, receipt.Claim{Name: "copies", Text: copiesWarning(result.Scope)})
		}
		out.Claims = append(out.Claims, receipt.Claim{Name: "entries", Told: true, RestsOn: "the hashes from the entries to the first receipt's head",
			Text: fmt.Sprintf("the file holds the first %s of %s; %s searched",
				term.Count(result.Entries, "entry", "entries"), result.Head.Origin, term.Count(result.Searched, "body was", "bodies were"))})
		if len(result.Mentions) > 0 {
			out.Claims = append(out.Claims, receipt.Claim{Name: "mentions", Text: "these " + mentions(result)})
		}
		if len(result.Partial) > 0 {
			out.Claims = append(out.Claims, receipt.Claim{Name: "unsearched", Text: unsearched(result)})
		}
		if len(result.Gaps) > 0 {
			out.Claims = append(out.Claims, receipt.Claim{Name: "gaps", Text: "these are erased, left out or unreadable: " + entryNames(result.Gaps)})
		}
		out.Claims = append(out.Claims, receipt.Claim{Name: "use", Text: "whether the city used it, or said so in other words or elsewhere, can't be told"})
	}
	if err != nil {
		return out.fail(err)
	}
	out.Absent = fmt.Sprintf("%s had declared no system with %s by %s", out.City, result.Term.Code, result.Until.Format(time.RFC3339))
	if result.Word != "" {
		out.Absent = fmt.Sprintf("no record of %s had the word %q in its text by %s", out.City, result.Word, result.Until.Format(time.RFC3339))
		if len(result.Singles) > 0 {
			out.Absent += "; " + singles(result)
		}
		if len(result.Partial) > 0 {
			out.Absent += "; attachments and withheld values were not searched"
		}
	}
	if result.OnlyCopies {
		out.Absent = copiesWarning(result.Scope) + "; " + out.Absent
	}
	return out
}

// fail gives the verdict that an error stands for.
func (out *verified) fail(err error) *verified {
	out.Verdict, out.Why = "could not tell", err.Error()
	if out.code, out.hint = app.Explain(err); out.code == app.ExitFalse {
		out.Verdict = "false"
	}
	return out
}

func copiesWarning(s absence.Scope) string {
	if s.OnlyCopies {
		return "this shows nothing about the observed bodies, because the log only copies what others published"
	}
	return "this shows nothing about the other bodies whose systems the log copies"
}

// warnOfCopies says before any verdict which proofs of absence are of a log that only copies.
func warnOfCopies(a *app.App, all []*toVerify) {
	for _, r := range all {
		if r.absence == nil {
			continue
		}
		if scope := r.absence.Scope(); scope.OnlyCopies {
			a.Say("%s\n", a.Fit(fmt.Sprintf("Note on %s: %s.", term.Line(r.name), copiesWarning(scope))))
		}
	}
}
