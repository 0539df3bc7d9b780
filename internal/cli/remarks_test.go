package cli_test

import (
	"fmt"
	"testing"
)

func TestRemarksComeBeforeTheQuestion(t *testing.T) {
	c := startTown(t)
	desk(t)
	const service = `service: %s
name: Library card
summary: Borrow books.
life_event: tourism_culture
sector: education_culture_tourism
status: in_use
starts_on: 2019-01
channels: {kind: counter, place: Main library, languages: en}
offline_alternative: yes
identity_needed: no
`
	write(t, ".", "a.yaml", fmt.Appendf(nil, service, "card"))
	write(t, ".", "b.yaml", fmt.Appendf(nil, service, "twin"))
	write(t, ".", "p.yaml", []byte("pledge: pledge\ntext: It stays anonymous.\nscope: [card]\ndue: 2099-01-01\nconsequence: none\n"))
	write(t, ".", "c.yaml", []byte("amend: card\nreason: Theft.\nset:\n  summary: Show your passport.\n"))
	c.sign("publish", "a.yaml", "p.yaml").exit(t, 0)
	c.ask("publish", "b.yaml", "--key", "officer.key").exit(t, 2, "V-18  twin: svc/1", "needs a terminal")
	c.ask("publish", "c.yaml", "--key", "officer.key").exit(t, 2, "svc/1 still keeps the commitment com/1: It stays anonymous.")
}
