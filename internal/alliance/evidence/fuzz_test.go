package evidence_test

import (
	"bytes"
	"encoding/base64"
	"encoding/binary"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/evidence"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// FuzzParse: no panic, no error of another kind, and what is read is written back as it was.
func FuzzParse(f *testing.F) {
	for _, b := range seeds(f) {
		f.Add(b)
	}
	f.Fuzz(func(t *testing.T, b []byte) {
		e, err := evidence.Parse(b)
		if err != nil {
			if !errors.Is(err, evidence.ErrMalformed) && !errors.Is(err, evidence.ErrLaterVersion) {
				t.Errorf("Parse(%q): %v", b, err)
			}
			return
		}
		if got := e.Format(); !bytes.Equal(got, b) {
			t.Errorf("Format(Parse(%q)) = %q", b, got)
		}
	})
}

// FuzzBelievedHeadsAccuse: whatever heads anybody believes, two that contradict each other are evidence.
func FuzzBelievedHeadsAccuse(f *testing.F) {
	p := newParty(f)
	keys, log := p.keys(f), []*checkpoint.Verifier{verifierOf(f, p.log), verifierOf(f, p.logPQ)}
	f.Add("", uint64(7), "")
	f.Add("an extension\n", uint64(1), "— somebody else AAAAAAAA\n")
	for _, size := range []int{100, evidence.MaxText, 15 << 10, checkpoint.MaxNoteSize - 5000} {
		f.Add(strings.Repeat("x", size)+"\n", uint64(1<<40), "")
		f.Add("", uint64(1<<40), "— "+strings.Repeat("x", size)+" AAAAAAAA\n")
	}
	f.Fuzz(func(t *testing.T, extension string, size uint64, lines string) {
		var heads [2]evidence.Head
		for i := range heads {
			text := fmt.Sprintf("%s\n%d\n%v\n%s", origin, size, proof.LeafHash([]byte{byte(i)}), extension)
			note := []byte(text + "\n")
			for _, s := range []*checkpoint.Signer{p.log, p.logPQ} {
				sig, err := s.Sign(text, time.Unix(start, 0))
				if err != nil {
					return
				}
				note = fmt.Appendf(note, "— %s %s\n", sig.Name, base64.StdEncoding.EncodeToString(append(binary.BigEndian.AppendUint32(nil, sig.KeyID), sig.Sig...)))
			}
			note = append(note, lines...)
			if _, err := checkpoint.Verify(note, log, nil); err != nil {
				return
			}
			heads[i] = evidence.Head{Note: note, Key: log[0]}
		}
		e, err := evidence.NewE1(heads[0], heads[1])
		if err == nil {
			_, err = e.Verify(keys)
		}
		if err != nil {
			t.Errorf("two believed heads %.200q prove nothing: %v", heads[0].Note, err)
		}
	})
}

// FuzzFrame: with the keys of an honest log and honest witnesses, nothing is proven by any bytes. The seeds are what liars
// write about them, and true evidence against a log that forked under the same name with another key.
func FuzzFrame(f *testing.F) {
	p := newParty(f)
	keys := p.keys(f)
	for _, x := range honestMaterial(f, p) {
		f.Add([]byte(x))
	}
	forker := p
	forker.log = newSigner(f, origin, "forker", checkpoint.TypeEd25519)
	forker.oldLog = newSigner(f, origin, "forker's old key", checkpoint.TypeEd25519)
	forker.w1 = newSigner(f, p.w1.Key().Name, "liar", checkpoint.TypeEd25519Cosignature)
	forker.pq = newSigner(f, p.pq.Key().Name, "liar", checkpoint.TypeMLDSA44)
	for _, e := range samples(f, forker) {
		f.Add(e.Format())
		// The same, said of the honest keys.
		b := e.Format()
		for _, swap := range [][2]*checkpoint.Signer{{forker.log, p.log}, {forker.oldLog, p.oldLog}, {forker.w1, p.w1}, {forker.pq, p.pq}} {
			b = bytes.ReplaceAll(b, []byte(checkpoint.FormatVKey(swap[0].Key())), []byte(checkpoint.FormatVKey(swap[1].Key())))
		}
		f.Add(b)
	}
	f.Fuzz(func(t *testing.T, b []byte) {
		e, err := evidence.Parse(b)
		if err != nil {
			return
		}
		if found, err := e.Verify(keys); err == nil {
			t.Errorf("%q proves: %v", b, found)
		} else if !errors.Is(err, evidence.ErrUnknownKey) && !errors.Is(err, evidence.ErrNotProven) {
			t.Errorf("Verify of %q: %v", b, err)
		}
	})
}
