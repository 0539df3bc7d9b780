package office

import (
	"cmp"
	"context"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/drafting/update"
	"github.com/cityproof/cityproof/internal/ground/lazy"
	"github.com/cityproof/cityproof/internal/office/workspace"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/table"
)

// This file is the gate's part for drafts that no card accounts for, above all those with a file of places.

// notePrivateSites has the folder remember what some drafts' files of places keep private, although nothing may be
// signed. A CSV file of the same sheet would show hidden rows like any other.
func (o *Office) notePrivateSites(p *Part, drafts []*draft.Draft) error {
	for _, d := range drafts {
		if !d.HasFileOfPlaces || o.Home == "" || o.SkipsStopList {
			continue
		}
		err := o.Home.ChangeTableMemory(func(memory []byte) ([]byte, error) {
			return update.WithDraft(memory, d, filesOf(drafts, p.Folder), o.Now())
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// passOthers takes drafts without a run: those of earlier releases, and typed ones with places.
func (g *gate) passOthers(ctx context.Context, some *group) error {
	// The desk puts a file's places into the draft itself.
	isFromDesk := exists(some.part.Name+workspace.ExtAccount) || workspace.IsMarkedFromFile(some.part.Data)
	for _, d := range some.drafts {
		d.HasFileOfPlaces = d.HasFileOfPlaces || isFromDesk
		if err := g.refuseGuessedPlaces(some.part, d); err != nil {
			return err
		}
	}

	needsCity := func(d *draft.Draft) bool {
		return isImported(d) || d.HasFileOfPlaces
	}
	if !slices.ContainsFunc(some.drafts, needsCity) { // Most have no declined place, which saves reading the city.
		all, err := update.Objections(update.Log{Cards: g.cards, Stops: g.stops}, g.memory, some.drafts, some.files(), g.Now())
		if err != nil || all == nil {
			return err
		}
	}
	if err := g.readCity(ctx); err != nil {
		return err
	}
	if err := g.object(some, nil, nil); err != nil {
		return err
	}
	g.objectToUnsignedWithheld(some)
	if err := g.refuseWhileWithheldIsLost(ctx, some); err != nil {
		return err
	}

	for _, d := range some.drafts { // The next file may show its hidden rows, or lack its rule.
		if noes := update.NoesOfDraft(d, some.files(), g.Now()); noes != nil {
			next, old := noes.Among(g.cards, cmp.Or(d.Nickname(), d.Subject.String()))
			g.store(old, next)
		}
	}
	return nil
}

// refuseGuessedPlaces refuses a column that a guess publishes, although a table keeps one of that name private, or a mapping
// in the draft's folder. That mapping may be the file's own, from before it was renamed.
func (g *gate) refuseGuessedPlaces(p *Part, d *draft.Draft) error {
	var guessed []string
	for _, column := range d.Columns {
		if column.IsGuessed {
			guessed = append(guessed, column.Head)
		}
	}
	if guessed == nil {
		return nil
	}
	refuse := func(header, keeper string) error {
		return misuse(fmt.Errorf("the file of places in %s has the column %q, which %s keeps private", p.File, header, keeper),
			"nothing was published; take that column out of the file, or list the columns in a NAME.mapping.yaml beside it")
	}

	if header, c := g.keptPrivate(guessed, &mapping.Mapping{}); c != nil {
		return refuse(header, fmt.Sprintf("the table %q", c.Name))
	}
	entries, err := p.Folder.List(".")
	for _, e := range entries {
		if !strings.HasSuffix(e.Name(), mapping.Suffix) {
			continue
		}
		m := p.Folder.Mapping(e.Name())
		if m == nil {
			continue
		}
		if i := slices.IndexFunc(guessed, func(header string) bool { return m.ColumnLike(header).IsPrivate() }); i >= 0 {
			return refuse(guessed[i], e.Name())
		}

		rule := m.RowAnswers[mapping.Public].Column
		isRule := func(c draft.Column) bool { return table.Key(c.Head) == table.Key(rule) }
		if d.LacksMapping && m.Restricts(mapping.Public) && slices.ContainsFunc(slices.Concat(d.Columns, d.Unused), isRule) {
			return misuse(fmt.Errorf("the file of places in %s has no mapping, and %s keeps rows private by its column %q", p.File, e.Name(), rule),
				"nothing was published; copy that mapping to a NAME.mapping.yaml beside the file")
		}
	}
	return err
}

// objectToUnsignedWithheld holds a file of places back beside a draft that withholds some, as it would be once that is in the log.
func (g *gate) objectToUnsignedWithheld(some *group) {
	if g.AllowErased || !slices.ContainsFunc(some.drafts, publishesFileOfPlaces) {
		return
	}
	withholder := g.unsignedWithholder(some.part)
	for _, d := range some.drafts {
		found := update.MayHaveWithheld(d, withholder)
		if withholder != "" && publishesFileOfPlaces(d) && !slices.Contains(g.Allowed, found.Name) {
			some.partOf[d].Problems = append(some.partOf[d].Problems, Result{resultOf(found), d})
		}
	}
}

// unsignedWithholder names a draft of the plan that withholds places, or another file in a part's folder that may. It returns
// "" if there is none.
func (g *gate) unsignedWithholder(p *Part) string {
	for _, d := range g.plan.Unsigned() {
		if declaration.WithholdsSites(d.Body) {
			return d.Subject.String()
		}
	}

	names, _ := p.Folder.Unpublished() // A folder that can't be read names none.
	for _, name := range names {
		text, _ := p.Folder.ReadFile(p.Folder.File(name)) // Such a draft may be unfinished, so it is not parsed.
		if name != filepath.Base(p.Name) && withholdsSites.Match(text) {
			return p.Folder.File(name)
		}
	}
	return ""
}

var withholdsSites = lazy.Regexp(`(?m)^[^#\n]*\bfield_path"?: *"?deployment\.sites\b`)

func publishesFileOfPlaces(d *draft.Draft) bool {
	hasPlaces := len(d.Body.GetDeployment().GetSites())+len(declaration.SiteLists(d.Body)) > 0
	return d.HasFileOfPlaces && hasPlaces && !declaration.WithholdsSites(d.Body)
}

// refuseWhileWithheldIsLost refuses a file of places while a restored log lacks a record that withholds some. Nothing else would
// hold those back.
func (g *gate) refuseWhileWithheldIsLost(ctx context.Context, some *group) error {
	if some.part.signed != nil || !slices.ContainsFunc(some.drafts, publishesFileOfPlaces) {
		return nil
	}

	dir := cmp.Or(string(g.Home), filepath.Dir(some.part.Name))
	lost, err := FindLost(ctx, g.Node, Newest(dir))
	if lost != nil {
		files, _ := ReceiptsIn(dir) // Newest has read that folder.
		lost, err = FindLost(ctx, g.Node, files)
	}
	for _, l := range lost {
		if declaration.WithholdsSites(l.Body) {
			return misuse(fmt.Errorf("the log has lost %s, whose withheld places may be in %s", l.Statement.Subject, some.part.File),
				"nothing was published; first send that record again, from My desk or with cityproof resend")
		}
	}
	return err
}
