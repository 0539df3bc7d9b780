package ledger_test

import (
	"crypto/sha256"
	"errors"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/ledger"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// withSchema signs a notice again under another schema, with more members at the end of its body.
func (p *place) withSchema(schema int64, more string) ledger.Submission {
	p.t.Helper()
	sub := p.seal("not/1", owed("a report"))
	body := []byte(strings.TrimSuffix(string(sub.Body), "}") + more + "}")
	st := statement(p.t, sub)
	st.Schema, st.BodySHA256, st.BodySize = schema, sha256.Sum256(body), uint32(len(body))
	e, err := declaration.Sign(declaration.PayloadType, st.Format(), p.officer.Signer())
	if err != nil {
		p.t.Fatal(err)
	}
	return ledger.Submission{Envelope: e.Format(), Body: body}
}

func TestDoorTakesOnlyTheLowestKnownSchema(t *testing.T) {
	p := newPlace(t)
	l, _ := p.open()
	const source = `,"source":{"read_at":"2026-06-12T07:50:41Z","reader":1,"register":"nl"}`
	for want, sub := range map[string]ledger.Submission{
		"update the node": p.withSchema(declaration.Schema+1, `,"zone":1`),
		"unknown key":     p.withSchema(2, source+`,"zone":1`),
		"needs schema 2":  p.withSchema(1, source),
		"the lowest":      p.withSchema(2, ""),
	} {
		var malformed *ledger.MalformedError
		if _, err := l.Publish(t.Context(), []ledger.Submission{sub}); !errors.As(err, &malformed) || !strings.Contains(err.Error(), want) {
			t.Errorf("Publish = %v, want malformed: %s", err, want)
		}
	}
	mustPublish(t, l, p.withSchema(2, source))
}

// A node can recover and continue a log that a newer program wrote.
func TestLogWithALaterSchemaIsRefilled(t *testing.T) {
	p := newPlace(t)
	p.known = true
	l, _ := p.open()
	later := p.withSchema(declaration.Schema+1, `,"zone":1`)
	held := &copyOf{entries: [][]byte{later.Envelope}, bodies: [][]byte{later.Body}}
	store, copied := held.store(t)
	appendTo(t, copied, held.chunk(t, 0, 1))
	if err := errors.Join(l.Refill(t.Context(), copied, checkpoint.Checkpoint{Origin: origin, Size: 1, Root: leafOf(later)}, nil), store.Close()); err != nil {
		t.Fatal(err)
	}
	mustPublish(t, l, p.seal("not/1", owed("a better report"), next(declaration.Amend, 2, leafOf(later))))
}
