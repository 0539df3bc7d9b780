package tables_test

import (
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/drafting/update"
	"github.com/cityproof/cityproof/internal/office/tables"
	"github.com/cityproof/cityproof/internal/office/workspace"
	"github.com/cityproof/cityproof/internal/register/draft"
)

func TestDraftsWaitWhileTheirRowIsHidden(t *testing.T) {
	const head, market, refuge = "Location,Latitude,Longitude\n", "Market,52.3731,4.8926\n", "SECRET refuge,52.3611,4.8811"
	for as, lines := range map[string][2]string{"": {openHead + openRows, secretRow}, "cameras": {head + market, refuge}} {
		folder := t.TempDir()
		bring := func(last string) *tables.Drafts {
			out := draftsOf(t, openSheet(t, folder, as, workbookOf(t, "A", lines[0]+last), "public: yes"))
			check(t, out.Commit())
			return out
		}
		c, old := newCity(t), bring(lines[1])
		check(t, draft.Number(old.New, c))
		objections := func() []update.Objection {
			memory, err := workspace.Folder(folder).TableMemory()
			check(t, err)
			all, err := update.Objections(update.Log{}, memory, old.New, c.Attachment, c.now)
			check(t, err)
			return all
		}

		if bring("~" + lines[1]); len(objections()) != 1 {
			t.Errorf("%q: the objections are %+v, want one to the hidden row", as, objections())
		}
		if again := bring(lines[1]); len(again.New) != len(old.New) || objections() != nil {
			t.Errorf("%q: once the row is shown again, there are %d drafts and the objections %+v", as, len(again.New), objections())
		}
	}
}

func TestDraftsKnowAColumnThatWasKeptBackSince(t *testing.T) {
	shown, hiding := hidingColour(t)
	for name, later := range map[string]struct {
		file    []byte
		mapping string
	}{"hidden": {hiding, colourColumns}, "private": {shown, strings.Replace(colourColumns, "text", "unused", 1)}} {
		folder := t.TempDir()
		bring := func(file []byte, mapping string) *update.Run {
			out := draftsOf(t, openSheet(t, folder, "", file, mapping))
			check(t, out.Commit())
			return out.Run
		}
		keptBack := func(run *update.Run) string {
			memory, err := workspace.Folder(folder).TableMemory()
			check(t, err)
			header, err := run.KeptBackSince(memory)
			check(t, err)
			return header
		}

		old := bring(shown, colourColumns)
		if newer := bring(later.file, later.mapping); keptBack(old) != "Colour" || keptBack(newer) != "" {
			t.Errorf("%s: the old drafts are refused for %q, and the new ones for %q", name, keptBack(old), keptBack(newer))
		}
		if bring(shown, colourColumns); keptBack(old) != "" {
			t.Errorf("%s: the drafts are refused although the column is public again", name)
		}
	}
}

func TestDraftsKnowThatTheirRowHasChangedSince(t *testing.T) {
	const head, other, row = "Name,Description,Notes\n", "Bin forecast,Predicts full bins.,\n", "Tip model,Links tips of Mrs Quill.,\n"
	for name, c := range map[string]struct {
		later      string
		objections int
	}{
		"the same rows in another order": {head + row + other, 0},
		"a further row":                  {head + other + row + "Tree map,Counts trees.,\n", 0},
		"another table":                  {head + "Tree map,Counts trees.,\n", 0},
		"a name deleted":                 {head + other + "Tip model,Links tips.,\n", 1},
		"a marking":                      {head + other + "Tip model,Links tips of Mrs Quill.,Secret\n", 1},
		"the row deleted":                {head + other, 1},
	} {
		folder := t.TempDir()
		old := draftsOf(t, openSheet(t, folder, "", []byte(head+other+row), "public: yes"))
		check(t, old.Commit())
		check(t, openSheet(t, folder, "", []byte(c.later), "").NoteFile())

		memory, err := workspace.Folder(folder).TableMemory()
		check(t, err)
		all, err := old.Run.OutdatedAmong(old.New, memory)
		if check(t, err); len(all) != c.objections {
			t.Errorf("after %s, the objections are %+v", name, all)
		}
	}
}

func TestDraftsKnowAFileInWhichEveryRowHasChanged(t *testing.T) {
	const header = "Name,Description,Supplier\n"
	for name, later := range map[string]struct {
		file     string
		outdated int
	}{
		"a deleted column":   {strings.NewReplacer(",Supplier", "", ",Nimbrel", "", ",Corvane", "").Replace(suppliers), 3},
		"an emptied column":  {strings.NewReplacer("Nimbrel", "", "Corvane", "").Replace(suppliers), 3},
		"a rewritten column": {strings.NewReplacer("Nimbrel", "A firm", "Corvane", "A firm").Replace(suppliers), 3},
		"another table":      {header + potholes, 0},
		"a namesake":         {"Name,Purpose\nPermit check,Issuing permits.\n", 0},
	} {
		folder := t.TempDir()
		old := draftsOf(t, openSheet(t, folder, "", []byte(suppliers), ""))
		check(t, old.Commit())
		check(t, openSheet(t, folder, "", []byte(later.file), "").NoteFile())

		memory, err := workspace.Folder(folder).TableMemory()
		check(t, err)
		found, err := old.Run.OutdatedAmong(old.New, memory)
		check(t, err)
		if len(found) != later.outdated {
			t.Errorf("%s makes %d drafts outdated, want %d", name, len(found), later.outdated)
		}
	}
}
