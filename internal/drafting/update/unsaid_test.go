package update_test

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"google.golang.org/protobuf/proto"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/drafting/update"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// full has a value in every cell, and texts that are too long for their fields.
func full() [][]string {
	long := "It checks each application. " + strings.Repeat("It says more of that. ", 20)
	return [][]string{
		{"ID", "Name", "Description", "Purpose", "Department", "Status", "Start date", "Supplier", "Personal data", "Retention", "Legal basis", "Recipients"},
		{"A-1", "Permits" + strings.Repeat(" and more", 12), long, "Fair parking.", "Roads", "In use", "2023-04-17", "Acme", "yes", "30 days", "Consent", "Police"},
		{"A-2", "Bins", "Predicts full bins.", "Clean streets.", "Waste", "Pilot", "2024-05-18", "Borealis", "no", "1 year", "Consent", "None"},
	}
}

func fullPlaces() [][]string {
	return [][]string{
		{"Latitude", "Longitude", "Location", "Address", "Number of cameras", "Direction", "Retention"},
		{"52.371", "4.891", "Market", "High Street 1", "2", "90", "30 days"},
		{"52.372", "4.892", "Station", "Low Street 2", "3", "180", "30 days"},
	}
}

func fileOf(rows [][]string, edit func(line int, row []string) []string) []byte {
	var out []string
	for i, row := range rows {
		out = append(out, strings.Join(edit(i, slices.Clone(row)), ","))
	}
	return lines(out...)
}

func whole(_ int, row []string) []string { return row }

// staysUnsaid checks that a file changes nothing and says why, also the second time, and that the
// whole file changes nothing after it.
func staysUnsaid(t *testing.T, as string, rows [][]string, why update.Why, edit func(int, []string) []string) {
	bothWays(t, as, fileOf(rows, whole), func(t *testing.T, c *city) {
		r := c.unchanged(fileOf(rows, edit))
		if !slices.ContainsFunc(r.Notes, func(n update.Note) bool { return n.Why == why }) {
			t.Errorf("the notes are %q, want one that says %s", notes(r), why)
		}
		c.unchanged(fileOf(rows, edit))
		r = c.compare(fileOf(rows, whole))
		if out := c.save(r, true); len(out.New)+len(out.Changed)+len(r.Notes) > 0 {
			t.Errorf("the whole file then gives %q and the notes %q", told(r), notes(r))
		}
	})
}

func TestALostColumnChangesNothing(t *testing.T) {
	testenv.Variant(t)
	withoutPurpose := full()
	for i := range withoutPurpose {
		withoutPurpose[i] = slices.Delete(withoutPurpose[i], 3, 4)
	}
	for n, rows := range [][][]string{full(), withoutPurpose, fullPlaces()} {
		as := []string{"", "", "cameras"}[n]
		for column := 2; column < len(rows[0]); column++ {
			name := fmt.Sprint("table ", n, " ", rows[0][column])
			t.Run(name+" is dropped", func(t *testing.T) {
				staysUnsaid(t, as, rows, update.Dropped, func(_ int, row []string) []string { return slices.Delete(row, column, column+1) })
			})
		}
	}
}

func TestAnEmptiedCellLosesItsValue(t *testing.T) {
	testenv.Variant(t)
	for as, rows := range map[string][][]string{"": full(), "cameras": fullPlaces()} {
		for column := 2; column < len(rows[0]); column++ {
			for _, last := range []int{1, 2} {
				t.Run(fmt.Sprint(as, " ", rows[0][column], " to line ", last), func(t *testing.T) {
					emptied := fileOf(rows, func(line int, row []string) []string {
						if line > 0 && line <= last {
							row[column] = ""
						}
						return row
					})
					bothWays(t, as, fileOf(rows, whole), func(_ *testing.T, c *city) {
						c.opt.Mapping = c.open(fileOf(rows, whole)).Mapping // No guess uses a column without any value.
						for _, file := range [][]byte{emptied, fileOf(rows, whole)} {
							c.bring(file, "*")
							c.unchanged(file)
							saysWhatAnImportDoes(c, file)
						}
					})
				})
			}
		}
	}
}

// saysWhatAnImportDoes checks that the standing records have the values that a fresh import of a file gives.
func saysWhatAnImportDoes(c *city, file []byte) {
	c.t.Helper()
	valuesOf := func(of *city) (all []string) {
		for _, r := range of.log().Records {
			b := proto.CloneOf(r.Body)
			if dep := b.GetDeployment(); dep != nil {
				dep.DataUses = nil
			}
			isBare := b.GetDataUse() != nil && proto.Equal(b.GetDataUse(), &declarationv1.DataUse{Name: b.GetDataUse().GetName()}) // An import makes none.
			if r.Stands() && !isBare {
				all = append(all, strings.Join(strings.Fields(fmt.Sprintln(b.GetDeployment(), b.GetDataUse(), declaration.Words(b))), " "))
			}
		}
		return slices.Sorted(slices.Values(all))
	}
	fresh := newCity(c.t)
	fresh.opt = c.opt
	fresh.imports(file, nil)
	if diff := cmp.Diff(valuesOf(fresh), valuesOf(c)); diff != "" {
		c.t.Errorf("the records differ from an import (-want +got):\n%s", diff)
	}
}

func TestACellCountsAgainAfterItWasEmpty(t *testing.T) {
	file := fileOf(full(), whole)
	bothWays(t, "", file, func(t *testing.T, c *city) {
		c.bring(replace(file, "Police", ""), "*")
		c.bring(replace(file, "Police", "none"), "*")
		if use := c.record("use/1").Body.GetDataUse(); use.Recipients != nil || !use.GetNoRecipients() {
			t.Errorf("after a cell that says none, the data use is %v", use)
		}
	})
}

func TestAPlaceThatChangesAndLosesAColumnKeepsItsValue(t *testing.T) {
	testenv.Variant(t)
	for column := 4; column < len(fullPlaces()[0]); column++ {
		bothWays(t, "cameras", fileOf(fullPlaces(), whole), func(t *testing.T, c *city) {
			want := proto.CloneOf(c.record("dep/1").Body.GetDeployment())
			want.Sites[0].Point.LatitudeE7 = new(int32(523715000))
			file := fileOf(fullPlaces(), func(line int, row []string) []string {
				if line == 1 {
					row[0] = "52.3715"
				}
				return slices.Delete(row, column, column+1)
			})
			c.bring(file, "changed Market, High Street 1")
			if got := c.record("dep/1").Body.GetDeployment(); !proto.Equal(got, want) {
				t.Errorf("without %s the record is\n%v\nwant\n%v", fullPlaces()[0][column], got, want)
			}
			c.unchanged(file)
		})
	}
}

func TestAListKeepsTheColumnThatDividesIt(t *testing.T) {
	file := lines(cameraHead+",Status", "Market,52.371,4.891,In use", "Station,52.372,4.892,Planned")
	bothWays(t, "cameras", file, func(t *testing.T, c *city) {
		_, err := update.Compare(c.open(replace(file, "Status", "Xyz")), c.opt, c.log(), c.memory)
		if !errors.Is(err, update.ErrUndivided) {
			t.Errorf("Compare = %v, want ErrUndivided", err)
		}
	})
}

func TestTheSameListUnderAnotherNameWaits(t *testing.T) {
	more := append(slices.Clone(cameras), "Bridge,52.375,4.895\n"...)
	for _, name := range []string{"big", "cameras", "cameras-north-east"} {
		bothWays(t, "cameras-north", cameras, func(t *testing.T, c *city) {
			first := c.table
			c.opt.IsAsGiven = true
			c.opt.As = name
			c.table = name
			if out := c.choose(c.compare(more), update.Choices{}); out.New != nil {
				t.Fatalf("the list %s needs no yes of its own", name)
			}

			c.bringDespite(update.Namesake, more, "*")
			if c.record("dep/1").Statement.Revision != 1 || c.record("dep/2").Body.GetNickname() != name {
				t.Errorf("the list %s did not become a record of its own", name)
			}
			c.unchanged(more)
			c.want(c.compare(cameras), "missing Bridge")

			c.opt.As = "cameras-north"
			c.table = first
			c.unchanged(cameras)
			c.want(c.compare(more), "new Bridge")
		})
	}
}

func TestAGivenNameFindsAllSystemsOfItsList(t *testing.T) {
	file := lines(cameraHead+",Status", "Market,52.371,4.891,In use", "Station,52.372,4.892,Planned")
	bothWays(t, "cameras", file, func(_ *testing.T, c *city) {
		c.opt.IsAsGiven = true
		c.want(c.compare(replace(file, "Station,52.372,4.892,Planned\n", "")), "missing Station")
	})
}

func TestANewNamePublishesNoWithheldPlaces(t *testing.T) {
	bothWays(t, "cameras", cameras, func(t *testing.T, c *city) {
		c.record("dep/1").Body.GetDeployment().Sites = nil
		c.record("dep/1").Body.Withheld = []*declarationv1.Withheld{{FieldPath: new("deployment.sites")}}
		c.opt.As, c.opt.IsAsGiven = "another-name", true
		c.table = c.opt.As
		r := c.compare(cameras)
		isWithheld := func(row update.Row) bool { return row.Doubt == update.MayBeWithheld }
		if out := c.save(r, true); out.New != nil || !slices.ContainsFunc(r.Doubtful, isWithheld) {
			t.Errorf("the list gives %d drafts and the doubts %+v, want it to wait", len(out.New), r.Doubtful)
		}
	})
}

func TestARowThatTheRulesRefuseIsSetApart(t *testing.T) {
	bothWays(t, "", register, func(t *testing.T, c *city) {
		c.byHand("dep/2", declaration.Amend, nil) // It is the city's own, and not complete.
		file := replace(register, "Acme", "Cedar", "Borealis", "Cedar")
		r := c.compare(file)
		out := c.save(r, false)
		refused, err := r.SetApart(out, false)
		if err != nil || len(refused) != 1 || refused[0].Row.Key != "dep/2" || len(out.Changed) != 1 {
			t.Fatalf("SetApart = %+v, %v, and leaves %d drafts; want dep/2 set apart, and one draft", refused, err, len(out.Changed))
		}
		c.accept(out)
		c.want(c.compare(file), "changed Bins")
	})
}

func TestAPlaceThatStaysKeepsTheStartOfItsSystem(t *testing.T) {
	head := cameraHead + ",Start date"
	c := newCity(t)
	c.opt.As = "cameras"
	c.bring(lines(head, "Market,52.371,4.891,2013-09-17", "Station,52.372,4.892,2014-11-20", "Park,52.374,4.894,2015-01-21"), "*")
	file := lines(head, "Station,52.372,4.892,2014-11-20", "Park,52.374,4.894,2015-01-21", "Bridge,52.375,4.895,2016-02-22")
	start := func() string { return c.record("dep/1").Body.GetDeployment().GetStartsOn() }
	r := c.compare(file)
	if c.accept(c.save(r, false)); start() != "2013-09-17" || len(labels(c)) != 4 {
		t.Errorf("without a yes the system starts on %s, with the places %q", start(), labels(c))
	}
	if c.bring(file, "*"); start() != "2014-11-20" {
		t.Errorf("with a yes the system starts on %s", start())
	}
}

func TestAListsRetentionFollowsOneCell(t *testing.T) {
	file := lines(cameraHead+",Retention", "Market,52.371,4.891,30 days", "Station,52.372,4.892,30 days")
	for _, cell := range []string{"90 days", "until the case is closed"} {
		c := newCity(t)
		c.opt.As = "cameras"
		c.opt.Mapping = c.open(file).Mapping
		c.opt.Mapping.AnswerRows(mapping.Public, mapping.RowAnswer{All: true})
		for _, next := range [][]byte{file, replace(file, "892,30 days", "892,"+cell), file} {
			if r := c.bring(next, "*"); r.Offers != nil {
				t.Errorf("with %q, the records are only offered %v", cell, r.Offers)
			}
			saysWhatAnImportDoes(c, next)
		}
	}
}

func TestNoUpdateCountsAsACorrection(t *testing.T) {
	const head, first = "Name,Description,Legal basis,Status,Personal data,DPIA", "Bins,Predicts.,,In use,yes,"
	c, full := newCity(t), lines(head, first, "Tax,Checks.,See the annex,half way,yes,2025-01-02")
	c.opt.Mapping = c.open(full).Mapping
	c.opt.Mapping.AnswerRows(mapping.Public, mapping.RowAnswer{All: true, IsFile: true})
	for _, file := range [][]byte{replace(full, "See the annex", ""), full, replace(full, "half way", "", "2025-01-02", ""), full} {
		r := c.compare(file)
		out := c.save(r, false)
		if refused, err := r.SetApart(out, false); err != nil || refused != nil {
			t.Fatalf("of\n%s these are set apart: %+v, %v", file, refused, err)
		}
		if c.accept(out); !c.compare(lines(head, first)).Rows[0].Follows {
			t.Fatalf("after\n%s its record would not follow the row out of the file", file)
		}
	}
}
