package integration_test

import (
	"net/http"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	protocol "github.com/cityproof/cityproof/internal/peers/witness"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// thief signs heads of a log with keys that were taken from a node's folder.
type thief []*checkpoint.Signer

func thiefOf(t testing.TB, origin, keys string) (th thief) {
	t.Helper()
	for _, k := range []struct {
		file string
		typ  checkpoint.KeyType
	}{{"log-ed25519.key", checkpoint.TypeEd25519}, {"log-mldsa44.key", checkpoint.TypeMLDSA44}} {
		key, err := signingkey.ReadFile(filepath.Join(keys, k.file), nil)
		if err != nil {
			t.Fatal(err)
		}
		s, err := checkpoint.NewSigner(origin, k.typ, key.Signer())
		if err != nil {
			t.Fatal(err)
		}
		th = append(th, s)
	}
	return th
}

// fork shows a member's witness another history of a log than the one that it signed, which it must refuse.
func (th thief) fork(shownTo *member, seen func() checkpoint.Checkpoint) {
	t := shownTo.a.t
	t.Helper()
	until(t, shownTo.id+" has the proof", func() bool {
		lie := seen()
		lie.Root[0] ^= 1
		note, err := checkpoint.Sign(lie, time.Now(), th...)
		if err != nil {
			t.Fatal(err)
		}
		code, answer := callBy(t, shownTo.client, http.MethodPost, shownTo.url+"/witness/add-checkpoint", (&protocol.Request{Old: lie.Size, Note: note}).Format())
		if code == http.StatusOK {
			t.Fatalf("a second history was signed: %s", answer)
		}
		return shownTo.proves(lie.Origin)
	})
}

// proves reports whether the member's node has a proof against a log.
func (m *member) proves(origin string) bool {
	m.a.t.Helper()
	return strings.Contains(unwrap(m.evidence()), "the log "+origin+" signed ")
}

// witnessed is the size of the largest head of the member's log that another's witness has signed.
func (m *member) witnessed() (size uint64) {
	m.a.t.Helper()
	for _, o := range m.a.all {
		if o != m {
			size = max(size, o.signed(m).Size)
		}
	}
	return size
}

// T-14, T-20: a thief has a log's keys and shows a second history. Everybody has the proof, the registry says that the log is in doubt, and
// nobody signs a larger head. New keys and the word of the root holders settle it, and the log goes on.
func TestT14ForkedLogIsInDoubtUntilItIsSettled(t *testing.T) {
	inMemory(t, testT14ForkedLogIsInDoubtUntilItIsSettled)
}

func testT14ForkedLogIsInDoubtUntilItIsSettled(t *testing.T) {
	a := newAlliance(t, 4)
	m := a.all[1]
	before := m.declare(0, patience)
	thiefOf(t, m.origin(), m.file("node/keys")).fork(a.all[2], func() checkpoint.Checkpoint { return a.all[2].signed(m) })
	for _, o := range a.all {
		until(t, o.id+" has the proof", func() bool { return o.proves(m.origin()) })
	}
	until(t, "the registry has the proof", func() bool { return strings.Contains(m.standing(), "IN DOUBT") })
	m.says("somebody else signs for this log")
	size := m.witnessed()
	a.verify(0, before, a.all[2].declare(0, patience))
	if now := m.witnessed(); now != size {
		t.Errorf("witnesses have signed size %d of a log in doubt, after %d", now, size)
	}
	proof := regexp.MustCompile(`proof ([0-9a-f]{16})`).FindStringSubmatch(m.standing())[1]
	contains(t, a.holders(1, "restore", m.id, "--settles", proof), "key")

	ed, pq := m.newLogKeys()
	m.stop()
	m.launch()
	m.says("somebody else signs for this log") // not after a restart either
	m.own(0, "member", "change", "--new", ed, "--new", pq)
	a.holders(0, "restore", m.id)
	until(t, "the city's page remembers the fork", func() bool {
		page, _, _ := a.all[0].get(a.all[0], "/cities/"+m.id)
		return strings.Contains(string(page), "The alliance settled that")
	})
	contains(t, strings.Join(strings.Fields(a.all[0].evidence()), " "), "recorded this while the key was in force")
	m.awaitReady()
	a.renew(before, m.declare(0, patience))
	a.audit(m)
}
