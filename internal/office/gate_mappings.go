package office

import (
	"fmt"
	"io/fs"
	"os"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/drafting/update"
	"github.com/cityproof/cityproof/internal/office/workspace"
)

// This file is the gate's part for a mapping that keeps more private than a run does, although the run did not use it.

// refuseCorrected refuses saved drafts with a column or with rows that somebody has since made private: by bringing the
// table again, or in a mapping that is named after them.
func (g *gate) refuseCorrected(p *Part, run *update.Run, own *update.Card) error {
	if run.IsOpenIn(own) {
		return nil
	}
	const throwAway = "nothing was published; throw these drafts away, and import the table again unless you have done that"
	madePrivate := func(header string) error {
		return misuse(fmt.Errorf("%s publishes the column %q, which was made private or hidden after these drafts were written", p.File, header), throwAway)
	}
	switch header, err := run.KeptBackSince(g.memory); {
	case err != nil:
		return err
	case header != "":
		return madePrivate(header)
	}

	name, drafted := mappingNameOf(p), run.Card.Sealed()
	written := modified(p.Folder.Path(workspace.RunFile(run.ID)))
	for _, folder := range []Folder{p.Folder, g.Home} {
		m := folder.Mapping(name)
		if m == nil {
			continue
		}
		giveIt := "nothing was published; import the table again with --mapping " + folder.Path(name)
		if i := slices.IndexFunc(run.Guessed, func(header string) bool { return m.ColumnLike(header).IsPrivate() }); i >= 0 {
			return misuse(fmt.Errorf("%s publishes the column %q by a guess, and %s keeps it private", p.File, run.Guessed[i], name), giveIt)
		}

		isLater := !written.IsZero() && modified(folder.Path(name)).After(written)
		switch header := privateIn(m, drafted); {
		case isLater && hasOtherRule(m, drafted):
			return misuse(fmt.Errorf("the rule for private rows was changed after %s was written", p.File), giveIt+", and throw these drafts away")
		case isLater && header != "":
			return madePrivate(header)
		case own == nil && run.Written == nil && m.Restricts(mapping.Public) && !drafted.Restricts(mapping.Public):
			return misuse(fmt.Errorf("%s was made without the rule for private rows that %s has", p.File, name), giveIt)
		}
	}
	return g.refuseEdited(p, run)
}

// refuseEdited refuses a run if somebody has made its table more private in a mapping that an import has left beside its
// drafts, in a folder below the workspace's. No update looks for it there.
func (g *gate) refuseEdited(p *Part, run *update.Run) error {
	if g.Home == "" {
		return nil
	}
	home, drafted := os.DirFS(string(g.Home)), run.Card.Sealed()
	files, _ := fs.Glob(home, "*/*"+mapping.Suffix) // The pattern is valid.
	for _, file := range files {
		imported := modified(g.Home.Path(strings.TrimSuffix(file, mapping.Suffix) + ".drafts.jsonl"))
		if imported.IsZero() || !modified(g.Home.Path(file)).After(imported) {
			continue
		}
		m := g.Home.Mapping(file)
		if m == nil || slices.ContainsFunc(m.Columns, func(c mapping.Column) bool { return drafted.ColumnLike(c.Head) == nil }) {
			continue
		}
		if privateIn(m, drafted) != "" || m.Restricts(mapping.Public) && !drafted.Restricts(mapping.Public) {
			return misuse(fmt.Errorf("%s keeps more of this table private than %s does", file, p.File),
				"nothing was published; import the table with --mapping "+file+", or delete that file if it is outdated")
		}
	}
	return nil
}

// privateIn returns the header of a column that a sealed mapping publishes and that m keeps private, or "".
func privateIn(m, sealed *mapping.Mapping) string {
	for _, c := range sealed.Columns {
		if c.To.IsPublished() && m.ColumnLike(c.Head).IsPrivate() {
			return c.Head
		}
	}
	return ""
}

// hasOtherRule reports whether m keeps rows private in another way than a sealed mapping does.
func hasOtherRule(m, sealed *mapping.Mapping) bool {
	isAboutRows := func(d mapping.Disagreement) bool { return !d.IsColumn && d.About == string(mapping.Public) }
	return m.Restricts(mapping.Public) && (!sealed.Restricts(mapping.Public) || slices.ContainsFunc(m.Sealed().Disagreements(sealed), isAboutRows))
}
