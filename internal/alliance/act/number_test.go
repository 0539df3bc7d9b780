package act_test

import (
	"bytes"
	"testing"

	"github.com/cityproof/cityproof/internal/alliance/act"
)

func FuzzParseRequest(f *testing.F) {
	f.Add([]byte("000102030405060708090a0b0c0d0e0f\n{}"))
	f.Fuzz(func(t *testing.T, b []byte) {
		if r, err := act.ParseRequest(b); err == nil && !bytes.Equal(r.Format(), b) {
			t.Errorf("ParseRequest(%q) has a second spelling", b)
		}
	})
}

func TestNumberDependsOnSaltAndRoot(t *testing.T) {
	r := &act.Request{Act: sample(t), Salt: [16]byte{1}}
	read, err := act.ParseRequest(r.Format())
	if err != nil || read.Number([32]byte{}) != r.Number([32]byte{}) {
		t.Fatalf("ParseRequest(Format()) has another number, or fails: %v", err)
	}
	number := r.Number([32]byte{})
	if typed, err := act.ReadNumber(number.String()); err != nil || typed != number {
		t.Errorf("ReadNumber(%q) = %v, %v", number, typed, err)
	}
	if read.Salt[0]++; read.Number([32]byte{}) == number || r.Number([32]byte{1}) == number {
		t.Error("another salt or another root.json gives the same number")
	}
}
