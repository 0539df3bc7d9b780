package office

import (
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/drafting/assumption"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/office/workspace"
	"github.com/cityproof/cityproof/internal/register/words"
)

// ErrAssumed means that a person has not confirmed what the import of a table has assumed.
var ErrAssumed = errors.New("the drafts rest on an assumption that you have not confirmed")

// ErrUndecided means that nobody has said which rows of a table may be public, and that nobody can be asked.
var ErrUndecided = errors.New("nobody has said which rows of the table may be public")

// Undecided returns an ErrUndecided with its way out. mappingFile is the one in which to answer.
func Undecided(file, mappingFile string) error {
	return misuse(fmt.Errorf("%s: %w", file, ErrUndecided), "nothing was published. Run this in a terminal without --yes, or answer under public in "+mappingFile+
		", and give that with --mapping to the import. Write public: file if anybody could be given the whole file. "+
		"Otherwise write public: ask, or a rule such as public: {column: Marking, yes: [Open], no: [Secret]}")
}

// mappingBeside names the mapping that belongs to a source's table.
func mappingBeside(p *Part) string {
	if file := strings.TrimSuffix(filepath.Base(p.Name), ".drafts") + mapping.Suffix; p.Folder.Exists(file) {
		return p.Folder.Path(file)
	}
	return "the table's mapping"
}

// settleAssumed puts the open questions of a part's drafts to the officer. Without somebody to ask,
// it refuses rows that nobody has called public, and lists the other questions. A source that is partly signed has been asked about before.
// An observer's copies are of a register that is public already.
func (o *Office) settleAssumed(p *Part) error {
	if p.signed != nil || p.Copies {
		return nil
	}
	open := assumption.Of(p.Drafts)
	if o.Ask == nil {
		isPublic := func(a assumption.Assumption) bool { return a.Question == string(mapping.Public) }
		if slices.ContainsFunc(open, isPublic) && !o.SkipsStopList {
			return Undecided(p.File, mappingBeside(p))
		}
		p.Assumed = open
		return nil
	}
	var used []string
	for _, a := range open {
		yes, err := o.Ask(p.Source, a)
		switch {
		case err != nil:
			return err
		case a.Question == assumption.Uses && yes:
			used = append(used, a.Key())
		case a.Question != assumption.Uses && !yes:
			return refusal(fmt.Errorf("%s: %w: %s", p.File, ErrAssumed, words.Typed(a.Say(words.English()).String())),
				"nothing was published; import the table again, in a terminal or at the desk, and answer its questions")
		}
	}
	if used == nil {
		return nil
	}
	assumption.Confirm(p.Drafts, used)
	return o.saveConfirmed(p, used)
}

// saveConfirmed writes confirmed codes into a source's file, because later runs hold that against the log.
func (o *Office) saveConfirmed(p *Part, used []string) error {
	if p.File == p.Name { // It is composed, and has no file.
		return nil
	}
	drafts, err := shorthand.Parse(p.File, p.Data, o.Workspace, p.Folder) // The part's own may be numbered.
	if err != nil {
		return err
	}
	assumption.Confirm(drafts, used)
	text, err := workspace.Format(p.File, drafts, o.Workspace.Language)
	if err != nil {
		return err
	}
	if err := p.Folder.Rewrite(filepath.Base(p.File), p.Data, text); err != nil {
		return err
	}
	p.Data = text
	return nil
}
