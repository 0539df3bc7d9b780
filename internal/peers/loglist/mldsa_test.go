package loglist_test

import (
	"crypto/mldsa"
	"fmt"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cityproof/cityproof/internal/peers/loglist"
	"github.com/cityproof/cityproof/internal/peers/peerstore"
	"github.com/cityproof/cityproof/internal/peers/witness"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

func postQuantumSigner(origin string) *checkpoint.Signer {
	return must(checkpoint.NewSigner(origin, checkpoint.TypeMLDSA44, must(mldsa.GenerateKey(mldsa.MLDSA44()))))
}

func TestALogWithAnMLDSAKeyIsWitnessed(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		own := postQuantumSigner("pq")
		n := newNetwork(t, header+"vkey "+checkpoint.FormatVKey(own.Key())+"\nqpd 24\n")
		_, stop := n.start()
		stop()
		key := must(checkpoint.NewSigner("w", checkpoint.TypeEd25519Cosignature, alliancetest.Key("w")))
		store := must(peerstore.Open(t.TempDir(), []string{checkpoint.FormatVKey(key.Key())}, peerstore.Options{}))
		defer store.Close()
		w := must(witness.New(witness.Options{Logs: must(loglist.Open(n.options())), Store: store, Signer: key}))
		head := checkpoint.Checkpoint{Origin: "pq", Size: 3, Root: alliancetest.NewTree(3, "a").Root(3)}
		for _, by := range []*checkpoint.Signer{postQuantumSigner("pq"), own} {
			text := must(checkpoint.FormatCheckpoint(head)) // checkpoint.Sign wants both keys of a log of ours.
			r := witness.Request{Note: must(checkpoint.FormatNote(&checkpoint.Note{Text: text, Sigs: []checkpoint.Signature{must(by.Sign(text, time.Now()))}}))}
			if _, err := w.AddCheckpoint(t.Context(), r.Format()); (err == nil) != (by == own) {
				t.Errorf("AddCheckpoint = %v for the log's own key: %v", err, by == own)
			}
		}
	})
}

func TestI8LargeKeysLeaveAFileThatOpens(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		key, n := postQuantumSigner("pq").Key(), newNetwork(t, "")
		for day := range 2 {
			var list strings.Builder
			for i := range 1500 {
				key.Name = fmt.Sprint(day, "-", i)
				fmt.Fprintf(&list, "vkey %s\nqpd 1\n", checkpoint.FormatVKey(key))
			}
			n.serve(header+list.String(), "")
			_, stop := n.start()
			stop()
		}
		if got := must(loglist.Open(n.options())).Len(); got <= 1500 || got >= 3000 {
			t.Errorf("%d logs were kept, want as many as fit", got)
		}
	})
}
