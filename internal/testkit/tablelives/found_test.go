package tablelives_test

import "testing"

// This file has short lives with what drawn ones have found.

// begin returns a table that a script has published.
func begin(t *testing.T, isPlaces, hasIDs bool, public policy) *table {
	tab := newLife(t, 0).newTable(isPlaces, hasIDs, public)
	tab.succeeds(tab.confirmAll(todaysMapping))
	tab.firstMapping = tab.mapping()
	return tab
}

func (t *table) confirmAll(kind string) (isComplete bool) {
	isComplete = t.runScript(append(t.ownImportArgs(), "--confirm", "all"), kind)
	t.check()
	return isComplete
}

func (t *table) succeeds(isComplete bool) {
	t.t.Helper()
	t.check()
	if !isComplete {
		t.t.Fatal("the run has left something open")
	}
	t.checkCells()
}

func (t *table) rewriteRow(r *row) {
	t.giveName(r)
	r.text = t.newText(r.isSecret)
}

func TestDeclinedRowUnderAPublishedIDStaysOutWhenItIsRenamed(t *testing.T) {
	tab := begin(t, false, true, byTicks)
	secret := tab.addRow(true)
	secret.id = tab.rows[steadyRows].id
	tab.rows[steadyRows].isGone = true
	tab.succeeds(tab.inTerminal())

	tab.giveName(secret)
	tab.confirmAll(noMapping)
}

func TestDeskAdoptsAListWhileSheChoosesItsRule(t *testing.T) {
	tab := begin(t, true, false, byRule)
	tab.loseTray()
	tab.folders = nil
	tab.changeFolder()

	tab.addRow(false)
	tab.succeeds(tab.atDesk())
}

func TestDeskLeadsToNewRowsEachYear(t *testing.T) {
	tab := begin(t, false, true, byTicks)
	tab.keepsFileName = true
	tab.addRow(false)
	tab.succeeds(tab.atDesk())

	tab.addRow(false)
	tab.changeText()
	tab.succeeds(tab.atDesk())
}

func TestRestoredCardTakesTheRecordsThatCameAfterIt(t *testing.T) {
	tab := begin(t, false, false, allRows)
	tab.backUp()
	later := tab.addRow(false)
	tab.succeeds(tab.confirmAll(noMapping))
	tab.folders = nil
	tab.changeFolder()

	tab.restore()
	tab.succeeds(tab.confirmAll(todaysMapping))

	tab.restore()
	tab.folders = nil
	tab.changeFolder()
	tab.rewriteRow(later)
	for range 2 {
		tab.confirmAll(todaysMapping)
	}
}

func TestRenamedRowStaysOutOnceSheHasKeptItsRecord(t *testing.T) {
	tab := begin(t, false, false, allRows)
	tab.withdrawals = []string{"none"}
	tab.rewriteRow(tab.rows[steadyRows])
	tab.succeeds(tab.inTerminal())

	tab.confirmAll(noMapping)
}

func TestDeclinedRowStaysOutAlthoughItsNoIsLost(t *testing.T) {
	for _, lose := range []func(*life){(*life).loseTray, (*life).restore} {
		for _, isPlaces := range []bool{false, true} {
			tab := begin(t, isPlaces, false, byTicks)
			tab.backUp()
			tab.addRow(true)
			tab.succeeds(tab.inTerminal())

			lose(tab.life)
			for range 2 { // The second run reads the card that the first has written.
				tab.folders = nil
				tab.changeFolder()
				if tab.confirmAll(todaysMapping) {
					t.Error("no row waits")
				}
			}
		}
	}
}
