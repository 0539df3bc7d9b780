package desk_test

import (
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
)

func TestALargeTownsRecordsComeInPartsAndAreFoundByName(t *testing.T) {
	t.Parallel()
	o := startDesk(t, false)
	publish := func(from, to int) {
		var all []string
		for n := from; n <= to; n++ {
			all = append(all, importedUse(n))
		}
		o.ask("publish", write(t, t.TempDir(), "uses.yaml", []byte(strings.Join(all, "---\n"))), "--key", o.key, "--yes").exit(t, 0)
	}

	publish(1, 200)
	o.visit("records").shows("Ledger 001", "Ledger 200").lacks(say("organisations.search"), say("pages.list.next"))

	publish(201, 203)
	b := o.visit("records").shows("203 records", "1 to 200 of 203", "Ledger 203").lacks("Ledger 003", say("pages.list.previous"))
	b.press(say("pages.list.next")).shows("201 to 203 of 203", "Ledger 003").lacks("Ledger 004", say("pages.list.next"))
	o.visit("records?part=9").shows("201 to 203 of 203")

	b.field(b.doc, say("organisations.search"))
	o.visit("records?name=+20+LEDGER").shows("203 records", "1 to 6 of 6", "Ledger 020").lacks("Ledger 199")
	o.visit("records?name=ledger").press(say("pages.list.next")).shows("201 to 203 of 203")
	o.visit("records?name=barge").shows("Nothing was found for").lacks("Ledger")
}

func TestSigningAsksForNoNicknameAlone(t *testing.T) {
	t.Parallel()
	const rows = 100
	o := startDesk(t, false)
	var all []string
	for n := range rows {
		all = append(all, importedUse(n))
	}
	write(t, o.dir, "uses.yaml", []byte(strings.Join(all, "---\n")))
	b := o.visit("drafts/uses/check")

	var requests atomic.Int64
	o.asked.Store(new(func() { requests.Add(1) }))
	b.sign()
	if n := requests.Load(); n >= rows {
		t.Errorf("signing %d records takes %d requests", rows, n)
	}
}

func importedUse(n int) string {
	return fmt.Sprintf(`record: data_use
operation: PUBLISH
provenance: IMPORTED_BY_CITY
body: {language: en, nickname: ledger-%[1]d, source_id: row-%[1]d, data_use: {name: {texts: [{lang: en, value: Ledger %03[1]d}]}}}
`, n)
}
