package mirror_test

import (
	"bytes"
	"crypto/sha256"
	"sync/atomic"
	"testing"

	"github.com/cityproof/cityproof/internal/alliance/entry"
	"github.com/cityproof/cityproof/internal/peers/mirror"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// The registry has no officers, and its node can still append a declaration.
func TestDeclarationInALogWithoutOfficersIsCopied(t *testing.T) {
	w := newWorld(t)
	sum := w.log.Declare(1, "officer-1")
	log := must(w.store.Log(sha256.Sum256([]byte(w.city.Origin))))
	head := checkpoint.Checkpoint{Origin: w.city.Origin}
	head.Size, head.Root = w.log.Head()
	if err := mirror.Follow(t.Context(), log, head, mirror.Log{Sources: w.sources}); err != nil || !must(log.HasBody(sum)) {
		t.Errorf("Follow = %v, want the entry and its body stored", err)
	}
}

func TestLargeFilesAreFetchedInBoundedSteps(t *testing.T) {
	w := newWorld(t)
	file := bytes.Repeat([]byte("x"), entry.MaxFile/4)
	b := (&entry.Registry{File: sha256.Sum256(file)}).Format()
	w.log.Append(b, file)
	for range 599 {
		w.log.Append(b)
	}
	var fetched atomic.Int64 // All of it comes in the first step: later steps find the file in the copy.
	w.sources = []mirror.Source{&source{Log: w.log, file: func(b []byte) []byte { fetched.Add(int64(len(b))); return b }}}
	w.mustFollow()
	if mib := fetched.Load() >> 20; mib > 66 || w.cosigned() != 600 {
		t.Errorf("the first step held %d MiB and size %d is cosigned, want at most 66 MiB and 600", mib, w.cosigned())
	}
}
