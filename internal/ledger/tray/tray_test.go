package tray

import (
	"crypto/ed25519"
	"errors"
	"net/netip"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/ticket"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

type fixture struct {
	*Tray
	t   testing.TB
	now time.Time
}

func newFixture(t testing.TB) *fixture {
	f := &fixture{t: t, now: time.Date(2026, 11, 14, 23, 59, 0, 0, time.UTC)}
	signer, err := checkpoint.NewSigner("town.example/log", checkpoint.TypeEd25519, ed25519.NewKeyFromSeed(make([]byte, 32)))
	f.want(err, nil)
	f.Tray = New(Options{
		Dir: filepath.Join(t.TempDir(), "tray"), City: "nl-town", Now: func() time.Time { return f.now },
		Sign: func(k ticket.Ticket) (checkpoint.Signature, error) { return signer.Sign(k.Statement(), k.Day) },
	})
	return f
}

func (f *fixture) want(err, want error) {
	f.t.Helper()
	if !errors.Is(err, want) {
		f.t.Errorf("error = %v, want %v", err, want)
	}
}

func (f *fixture) put(sender, record int, text string, want error) *ticket.Complaint {
	f.t.Helper()
	from := netip.PrefixFrom(netip.AddrFrom4([4]byte{10, 0, byte(sender >> 8), byte(sender)}), 32)
	c, err := f.Put(from, declaration.Subject{Kind: declaration.Deployment, Number: uint32(record)}, text)
	f.want(err, want)
	return c
}

// sweep checks that the log is offered one list with these complaints, or none.
func (f *fixture) sweep(refusal error, listed ...*ticket.Complaint) {
	f.t.Helper()
	var got, want []string
	list := &ticket.List{}
	for _, c := range listed {
		list.Day, list.Items = c.Day, append(list.Items, c.Item)
		want = []string{string(list.Format())}
	}
	f.want(f.Sweep(func(b []byte) error { got = append(got, string(b)); return refusal }), refusal)
	if !slices.Equal(got, want) {
		f.t.Errorf("Sweep lists %q, want %q", got, want)
	}
}

// onDisk checks the number of files and all their content.
func (f *fixture) onDisk(files int, want string) {
	f.t.Helper()
	names, _ := filepath.Glob(filepath.Join(f.opts.Dir, "*", "*"))
	var got []byte
	for _, name := range names {
		b, err := os.ReadFile(name)
		f.want(err, nil)
		got = append(got, b...)
	}
	if len(names) != files || string(got) != want {
		f.t.Errorf("the tray has %d files with %q, want %d with %q", len(names), got, files, want)
	}
}

func TestEveryTicketIsListedAndEveryTextExpires(t *testing.T) {
	f, down := newFixture(t), errors.New("the log is down")
	a, b := f.put(1, 1, "A", nil), f.put(1, 2, "B", nil)
	f.want(f.Erase(a.Hash.String()), nil)
	f.want(f.Erase("../x"), ErrNotFound)
	f.onDisk(2, "B")
	f.sweep(nil)
	f.now = f.now.Add(time.Minute)
	f.sweep(down, a, b)
	f.sweep(nil, a, b)
	f.sweep(nil)

	f.now = f.now.Add(-time.Minute) // The clock is set back.
	c := f.put(1, 3, "C", nil)
	f.now = f.now.AddDate(0, 0, ticket.KeptDays-1)
	f.sweep(nil, a, b, c)
	f.onDisk(3, "BC")

	f.Tray, f.now = New(f.opts), f.now.Add(time.Minute)
	f.sweep(down, a, b, c)
	f.onDisk(3, "")
	f.sweep(nil, a, b, c)
	f.onDisk(0, "")
}

func TestTenThousandCopiesAreOneComplaint(t *testing.T) {
	f := newFixture(t)
	var g sync.WaitGroup
	for range 10 {
		g.Go(func() {
			for range 1000 {
				f.put(1, 1, "A", nil)
			}
		})
	}
	g.Wait()
	f.onDisk(1, "A")
	if f.put(1, 1, "A", nil).Hash == f.put(2, 1, "A", nil).Hash {
		t.Error("two senders of one text get the same hash")
	}
}

func TestI8Quotas(t *testing.T) {
	f := newFixture(t)
	for i := range ticket.MaxItems {
		switch i {
		case PerSender:
			f.put(0, 9, "more", ticket.ErrSender)
			f.put(0, 1, "0", ticket.ErrSender) // A right guess gets no other answer than a wrong one.
		case PerRecord:
			f.Tray = New(f.opts)
			f.put(999, 1, "more", ticket.ErrFull)
		}
		f.put(i/PerSender, 1+i/PerRecord*3, strconv.Itoa(i), nil)
	}
	f.put(999, 9, "more", ticket.ErrFull)
	f.now = f.now.Add(time.Minute)
	f.put(ticket.MaxItems/PerSender-1, 1, "more", nil)

	texts, after := map[string]bool{}, ""
	for range ticket.MaxItems/ticket.PageSize + 1 {
		page, next, err := f.Read(after)
		f.want(err, nil)
		for _, c := range page {
			texts[c.Text] = true
		}
		after = next
	}
	if len(texts) != ticket.MaxItems+1 || after != "" {
		t.Errorf("the pages have %d texts and go on at %q, want %d and an end", len(texts), after, ticket.MaxItems+1)
	}
}

func TestI1NoTicketWithoutAFile(t *testing.T) {
	f := newFixture(t)
	f.want(os.Symlink("nowhere", f.opts.Dir), nil)
	for range 2 {
		if c := f.put(1, 1, "A", os.ErrExist); c != nil {
			t.Errorf("Put() = %v, want no ticket", c)
		}
	}
}

func BenchmarkFullDay(b *testing.B) {
	f, text := newFixture(b), strings.Repeat("x", ticket.MaxText)
	for b.Loop() {
		f.now = f.now.AddDate(0, 0, 1)
		for i := range ticket.MaxItems {
			f.put(i, 1+i, text, nil)
		}
	}
}
