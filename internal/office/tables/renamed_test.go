package tables_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/drafting/update"
)

// tools returns a table of five rows. The first ones have a new name and a new description.
func tools(renamed int) []byte {
	text := "Name,Description\n"
	for i, name := range strings.Fields("Alder Birch Cedar Dogwood Elm") {
		if i < renamed {
			text += fmt.Sprintf("New %s model,Does the work of %[1]s in a new way.\n", name)
		} else {
			text += fmt.Sprintf("%s tool,Does the work of %[1]s.\n", name)
		}
	}
	return []byte(text)
}

func TestARenamedRowKeepsItsRecordInEveryFolder(t *testing.T) {
	for renamed := 1; renamed <= 5; renamed++ {
		for _, isHers := range []bool{true, false} {
			c, first := newCity(t), t.TempDir()
			c.update(openSheet(t, first, "", tools(0), ""))
			folder := map[bool]string{true: first, false: t.TempDir()}[isHers]
			s := openSheet(t, folder, "", tools(renamed), "")
			plan, err := c.plan(s)
			check(t, err)
			for i, row := range plan.Rows[:renamed] {
				like, _ := update.MostAlike(row.Name, plan.Unpaired())
				if want := fmt.Sprint("dep/", i+1); like.Key != want {
					t.Fatalf("%q is most like %q, want %s", row.Name, like.Key, want)
				}
				check(t, plan.Rename(row.Key+"="+like.Key))
			}
			plan, drafts := c.update(s)
			if plan.Count(update.Changed) != renamed || len(plan.Rows) != renamed || drafts != renamed || len(c.revisions) != 5 {
				t.Fatalf("%d renamed rows give %+v, %d drafts and %d records", renamed, plan.Rows, drafts, len(c.revisions))
			}
			for _, later := range []string{first, folder, t.TempDir()} {
				if plan, drafts = c.update(openSheet(t, later, "", tools(renamed), "")); drafts > 0 || plan.Known != 5 {
					t.Errorf("after %d rows were renamed, a folder finds %d records and makes %d drafts", renamed, plan.Known, drafts)
				}
			}
		}
	}
}

func TestRenameSaysWhyAPairDoesNotFit(t *testing.T) {
	c := newCity(t)
	c.update(openSheet(t, t.TempDir(), "", tools(0), ""))
	for pairs, want := range map[string]string{
		"dep/1":                      "KEY=RECORD",
		"new/other=dep/1":            "no new row",
		"new/new-alder-model=dep/5":  "no published record that lacks a row",
		"new/new-alder-model=dep/99": "no published record that lacks a row",
		"new/new-alder-model=dep/1 new/new-birch-model=dep/1": "another pair",
	} {
		s := openSheet(t, t.TempDir(), "", tools(2), "")
		plan, err := c.plan(s)
		check(t, err)
		if err := plan.Rename(strings.Fields(pairs)...); err == nil || !strings.Contains(err.Error(), want) || s.Renamed != nil {
			t.Errorf("Rename(%s) = %v and leaves %v, want an error with %q", pairs, err, s.Renamed, want)
		}
	}
}
