package ticket_test

import (
	"bytes"
	"crypto/ed25519"
	"math"
	"strings"
	"testing"
	"time"

	"golang.org/x/mod/sumdb/note"

	"github.com/cityproof/cityproof/internal/alliance/entry"
	"github.com/cityproof/cityproof/internal/alliance/ticket"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

var (
	day    = time.Date(2026, 11, 14, 0, 0, 0, 0, time.UTC)
	signer = must(checkpoint.NewSigner("town.example/log", checkpoint.TypeEd25519, ed25519.NewKeyFromSeed(make([]byte, 32))))
	keys   = []*checkpoint.Verifier{must(checkpoint.NewVerifier(signer.Key()))}
)

func complaint(text string) *ticket.Complaint {
	c := &ticket.Complaint{Ticket: ticket.Ticket{City: "nl-town", Day: day}, Text: text}
	c.Item = ticket.Item{About: must(declaration.ParseSubject("dep/17")), Hash: ticket.Sum(c.Salt, text)}
	c.Signature = must(signer.Sign(c.Statement(), day))
	return c
}

// hash is from: (head -c 32 /dev/zero; printf 'No sign.') | sha256sum
const hash = "686bff1da4a43ee3739ee264d4348cd227937456904dafdbdf1b397c259f6f53"

func TestTicketIsASignedNoteAndNoCheckpoint(t *testing.T) {
	b := complaint("No sign.").WithoutText().Format()
	n := must(note.Open(b, note.VerifierList(must(note.NewVerifier(checkpoint.FormatVKey(signer.Key()))))))
	if want := "cityproof ticket v1\nabout nl-town/dep/17\nreceived 2026-11-14\nhash " + hash + "\n"; n.Text != want {
		t.Errorf("the signed text is %q, want %q", n.Text, want)
	}
	if _, err := checkpoint.Unverified(b); err == nil {
		t.Error("a ticket passes for a checkpoint")
	}
}

func TestOneChangedByteVoidsATicket(t *testing.T) {
	b := complaint("Geen bord.\nsalt 00\n\n— ليس هناك لافتة").Format()
	if err := must(ticket.Parse(b)).Verify(keys); err != nil {
		t.Fatal(err)
	}
	for i := range b {
		b[i] ^= 1
		if c, err := ticket.Parse(b); err == nil && c.Verify(keys) == nil {
			t.Errorf("the ticket verifies with byte %d changed", i)
		}
		b[i] ^= 1
	}
}

func TestCleanText(t *testing.T) {
	longest := strings.Repeat("😠", ticket.MaxText)
	for text, want := range map[string]string{" a\r\nb\n": "a\nb", " \n": "", "\x1b[2J": "", "a\rb": "", "\xff": "", longest: longest, longest + "!": ""} {
		if got, err := ticket.CleanText(text); got != want || (err != nil) != (want == "") {
			t.Errorf("CleanText(%.20q) = %.20q, %v, want %.20q", text, got, err, want)
		}
	}
	must(ticket.Parse(complaint(longest).Format()))
}

const header, line = "cityproof complaints v1\n2026-11-14\n", "dep/17 " + hash + "\n"

func TestI7ListHasOneSpelling(t *testing.T) {
	if e := must(entry.Parse([]byte(header + line))); e.Kind != entry.Complaints {
		t.Errorf("a list is read as a %v", e.Kind)
	}
	for _, lines := range []string{"", line + line, "use/1 " + hash + "\n" + line, line + "\n", line[:len(line)-1], "dep/17 " + strings.ToUpper(hash) + "\n"} {
		if _, err := entry.Parse([]byte(header + lines)); err == nil {
			t.Errorf("Parse(%q) = nil, want an error", header+lines)
		}
	}
}

func TestI8LongestListFitsAnEntry(t *testing.T) {
	l := ticket.List{Day: day}
	for i := range ticket.MaxItems + 1 {
		l.Items = append(l.Items, ticket.Item{About: declaration.Subject{Kind: declaration.Deployment, Number: math.MaxInt32 / 3}, Hash: ticket.Hash{byte(i), byte(i >> 8)}})
	}
	if _, err := ticket.ParseList(l.Format()); err == nil {
		t.Error("ParseList takes more than MaxItems")
	}
	l.Items = l.Items[1:]
	if b := must(ticket.ParseList(l.Format())).Format(); len(b) > declaration.MaxEntry {
		t.Errorf("a full list has %d bytes, want at most %d", len(b), declaration.MaxEntry)
	}
}

func FuzzParse(f *testing.F) {
	f.Add(complaint("No sign.").Format())
	f.Add([]byte(header + line))
	f.Fuzz(func(t *testing.T, b []byte) {
		if c, err := ticket.Parse(b); err == nil && must(ticket.Parse(c.WithoutText().Format())).Ticket != c.Ticket {
			t.Errorf("%q is another ticket without its text", b)
		}
		if l, err := ticket.ParseList(b); err == nil && (!bytes.Equal(l.Format(), b) || entry.IsAnchor(b)) {
			t.Errorf("the list %q has a second reading", b)
		}
	})
}
