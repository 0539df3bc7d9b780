package check

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/audit/absence"
	"github.com/cityproof/cityproof/internal/audit/prooffile"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/table"
	"github.com/cityproof/cityproof/internal/serve/describe"
)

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

// bodies returns the city's bodies from known and from the index, and fetches only the others.
func (d *dossier) bodies(ctx context.Context, known ...[]byte) (func([sha256.Size]byte) []byte, error) {
	var erased map[[sha256.Size]byte]bool
	held, size := map[[sha256.Size]byte][]byte{}, 0
	for _, b := range known {
		held[sha256.Sum256(b)] = b
	}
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
	contents := prooffile.Contents{Absence: proof}
	if d.word != "" {
		proof.Word, proof.Rules, contents = d.word, absence.Rules, prooffile.Contents{WordAbsence: proof}
	}
	result, err := head.Verify(proof)
	if err != nil {
		return err
	}
	if len(result.Declared)+len(result.Later)+len(result.Doubted) > 0 {
		return prooffile.AbsenceError(result)
	}
	if err := d.refuseWordInFiles(ctx, result, bodies); err != nil {
		return err
	}
	sources, err := describe.AbsenceSources(ctx, d.register, result)
	if err != nil {
		return err
	}
	if len(sources) == 0 {
		sources = []*index.Record{first}
	}
	if err := d.write(ctx, a, sources, contents); err != nil {
		return err
	}
	for _, line := range prooffile.Remarks(result) {
		a.Say("%s", a.Fit(line))
	}
	return prooffile.AbsenceError(result)
}

// refuseWordInFiles returns an error if an attached text or workbook has the word. A proof holds no attachments,
// so it would verify all the same.
func (d *dossier) refuseWordInFiles(ctx context.Context, result *absence.Result, bodies func([sha256.Size]byte) []byte) error {
	if d.word == "" {
		return nil
	}
	word, err := absence.WordFinder(d.word)
	if err != nil {
		return err
	}

	get := declaration.Getter(func(sum [sha256.Size]byte) ([]byte, error) { return d.log.Source.Attachment(ctx, sum) })
	isSearched := map[string]bool{}
	for _, e := range result.Partial {
		body, _ := declaration.PeekBody(bodies(e.Statement.BodySHA256)) // The proof has read it.
		for _, file := range declaration.Files(body) {
			if isSearched[string(file.GetSha256())] {
				continue
			}
			isSearched[string(file.GetSha256())] = true

			content, err := get.Content(body, file)
			if err != nil {
				return app.Unknown(fmt.Errorf("reading the file %q of %s, which may have the word: %w", file.GetTitle(), e.Statement.Subject, err),
					"no dossier was written; try again, or read from another node")
			}
			hasWord := false
			table.Texts(content, func(text string) { hasWord = hasWord || word.In(text) })
			if hasWord {
				return app.Refused(fmt.Errorf("%s had published %q by %s: it stands in the file %q of %s", d.city, d.word, result.Day, file.GetTitle(), e.Statement.Subject),
					fmt.Sprintf("cityproof show %s --revision %d --attachments FOLDER saves that file", e.Statement.Subject, e.Statement.Revision))
			}
		}
	}
	return nil
}
