package office

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"
	"slices"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/assumption"
	"github.com/cityproof/cityproof/internal/drafting/update"
	"github.com/cityproof/cityproof/internal/office/workspace"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/words"
)

// This file has a person review the saved drafts that come from a table. tables.Plan does that for an update.

// ErrUnreviewed means that some rows need a review, and that nobody has read it or given its code.
var ErrUnreviewed = errors.New("nobody has read the rows that would be signed")

// PublicFileAdvice says how a table's rows go out without a review.
const PublicFileAdvice = "If anybody could be given the whole file, write public: file into its mapping"

// Published has the records that some drafts amend. History is one.
type Published interface {
	// Record returns the body of a record's newest revision, or nil.
	Record(declaration.Subject) *declarationv1.Body
	Attachment(sum [sha256.Size]byte) ([]byte, error)
}

// ReviewOf returns the review of those drafts in a folder that come from a table, or nil if none does. Prepare
// gives the same rows to Office.Tick. It needs no key.
func ReviewOf(l *words.Language, folder Folder, drafts []*draft.Draft, log Published) (*update.Review, error) {
	if !slices.ContainsFunc(drafts, update.IsOfTable) {
		return nil, nil
	}
	saved, err := savedIn(drafts, log, folder)
	if err != nil {
		return nil, err
	}
	return saved.Review(l)
}

// savedIn reads the runs of some drafts. The first folder is theirs, and their runs may be in any.
func savedIn(drafts []*draft.Draft, log Published, folders ...Folder) (*update.Saved, error) {
	saved := &update.Saved{Drafts: drafts, Runs: map[string]*update.Run{}}
	for _, d := range drafts {
		origin, hasOrigin := assumption.OriginOf(d)
		if !hasOrigin || saved.Runs[origin.Run] != nil {
			continue
		}
		run, _, err := readRun(origin.Run, folders...)
		if err != nil {
			return nil, misuse(fmt.Errorf("%s comes from a table, and its card %s can't be read: %w", d.File, workspace.RunFile(origin.Run), err),
				"nothing was published; put that file beside the drafts, or import the table again")
		}
		saved.Runs[origin.Run] = run
	}

	saved.Files = func(sum [sha256.Size]byte) ([]byte, error) {
		if content, err := filesOf(drafts, folders[0])(sum); err == nil {
			return content, nil
		}
		return log.Attachment(sum)
	}
	saved.Before = func(d *draft.Draft) *declarationv1.Body {
		subject, err := declaration.ParseSubject(d.Target)
		if err != nil {
			return nil
		}
		return log.Record(subject)
	}
	return saved, nil
}

// readRun reads a run from the first of some folders that has it.
func readRun(id string, folders ...Folder) (run *update.Run, from Folder, err error) {
	for _, from = range slices.DeleteFunc(folders, func(f Folder) bool { return f == "" }) {
		if run, err = from.ReadRun(id); !errors.Is(err, fs.ErrNotExist) {
			break
		}
	}
	return run, from, err
}

// tickRows returns a part's unsigned drafts without the rows that get no tick. A script's code ticks the plain ones, and
// checkCode asks for that once all parts are known.
func (o *Office) tickRows(p *Part, rest []*draft.Draft, log Published) ([]*draft.Draft, error) {
	if p.Run != nil || p.Copies {
		return rest, nil
	}
	if p.hasFile() {
		if err := p.Folder.AddMargins(filepath.Base(p.Name), p.Data, rest); err != nil {
			return nil, err
		}
	}
	if !slices.ContainsFunc(rest, update.IsOfTable) {
		return rest, nil
	}

	// Those that are signed already are reviewed again, so that the same code finishes the work.
	all := slices.DeleteFunc(slices.Clone(p.Drafts), func(d *draft.Draft) bool { return d.Operation != declaration.Publish && !slices.Contains(rest, d) })
	saved, err := savedIn(all, log, p.Folder, o.Home)
	if err != nil || o.Tick == nil && !saved.NeedsReview() {
		return rest, err
	}

	review, err := saved.Review(words.English())
	if err != nil {
		return nil, AdviseReview(fmt.Errorf("%s: %w", p.File, err))
	}
	isLeftOut, err := o.leftOutOf(p, review)
	if err != nil {
		return nil, err
	}
	for _, row := range review.Rows {
		if isLeftOut[row.Key] {
			p.LeftOut = append(p.LeftOut, row)
		}
	}

	saved.Drafts = rest
	if rest, p.unticked, err = saved.Without(isLeftOut); err != nil {
		return nil, AdviseReview(fmt.Errorf("%s: %w", p.File, err))
	}
	return rest, nil
}

// leftOutOf returns the keys of a review's rows that get no tick.
func (o *Office) leftOutOf(p *Part, review *update.Review) (isLeftOut map[string]bool, err error) {
	isLeftOut = map[string]bool{}
	if p.resend { // She has ticked them when the first batch was signed, and checkConsent holds the rest to that.
		for _, key := range p.signed.LeftOut {
			isLeftOut[key] = true
		}
		return isLeftOut, nil
	}

	ticked := o.Confirmed
	if o.Tick == nil {
		p.review = review
	} else if ticked, err = o.Tick(p.Source, review); err != nil {
		return nil, err
	}

	for _, row := range review.Rows {
		isLeftOut[row.Key] = isLeftOut[row.Key] || row.HasTick && (o.Tick != nil || !row.IsPlain())
	}
	for _, key := range ticked {
		delete(isLeftOut, key)
	}
	return isLeftOut, nil
}

// hasFile reports whether the part was read from a file in its folder, and not composed.
func (p *Part) hasFile() bool { return p.File != p.Name && p.Folder != "" }

func (p *Part) leftOutKeys() (keys []string) {
	for _, row := range p.LeftOut {
		keys = append(keys, row.Key)
	}
	return keys
}

// AdviseReview gives an error of a review its way out. It returns any other as it is.
func AdviseReview(err error) error {
	switch {
	case errors.Is(err, update.ErrLongReview):
		return misuse(err, "nothing was published; bring an export that has only what may be public, with public: file in its mapping")
	case errors.As(err, new(*update.InListError)):
		return misuse(err, "nothing was published; tick that place, or bring the table with cityproof import --update, which can leave it out")
	}
	return err
}

// checkCode fills in Plan.Rows for a script, and wants its code.
func (o *Office) checkCode(plan *Plan) error {
	all := &update.Review{}
	for _, p := range plan.ToSend() {
		if p.review != nil {
			all.Join(p.review)
		}
	}
	if len(all.Rows) == 0 {
		return nil
	}

	plan.Rows = all
	if slices.Contains(o.Confirmed, all.Code()) {
		return nil
	}
	return misuse(ErrUnreviewed, "nothing was published. "+PublicFileAdvice+". Otherwise a person publishes it, with the command or at the desk")
}

// dropMargins takes the margins of a signed part's rows out of the files of their runs, and removes those of its places.
func (o *Office) dropMargins(p *Part) error {
	if p.hasFile() {
		if err := p.Folder.WriteMargins(filepath.Base(p.Name), nil); err != nil {
			return err
		}
	}

	byRun := map[string][]string{}
	for _, d := range p.Drafts {
		if origin, hasOrigin := assumption.OriginOf(d); hasOrigin && p.Run == nil {
			byRun[origin.Run] = append(byRun[origin.Run], origin.Row)
		}
	}

	for id, rows := range byRun {
		run, folder, err := readRun(id, p.Folder, o.Home)
		if errors.Is(err, fs.ErrNotExist) { // The file may be gone once all its rows are signed.
			continue
		}
		if err != nil {
			return fmt.Errorf("taking the private cells of signed rows out of their table's file: %w", err)
		}
		if len(run.Margins) == 0 {
			continue
		}
		for _, row := range rows {
			run.DropMargins(row)
		}
		if err := folder.WriteRun(run); err != nil {
			return err
		}
	}
	return nil
}
