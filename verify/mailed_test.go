package verify_test

import (
	"bytes"
	"errors"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/testkit/mailed"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/verify"
)

func TestMailedReceiptIsTrueAndAChangedLetterIsNot(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for _, c := range []struct {
		open          func([]byte) (*verify.Verifier, error)
		keys, receipt string
	}{
		{verify.ForAlliance, "alliance-1/root.2.json", "alliance-1/last.receipt"},
		{verify.ForLog, "format-2/trust.json", "format-2/air.receipt"},
	} {
		file := read(frozen + c.receipt)
		verifiers := map[string]*verify.Verifier{}
		for how, keys := range mailed.Forms(read(frozen + c.keys)) {
			v, err := c.open(keys)
			if err != nil {
				t.Fatalf("%s, %s: %v", c.keys, how, err)
			}
			if _, err := v.Verify(mailed.Forms(file)[how]); err != nil {
				t.Errorf("%s, %s: %v", c.receipt, how, err)
			}
			verifiers[how] = v
		}
		// The first two lines are the statement and the body. Change, add or drop one of their bytes.
		signed := bytes.Index(file, []byte("\n"))
		signed += 1 + bytes.Index(file[signed+1:], []byte("\n"))
		for range testenv.Pick(40, 2000) {
			at := 1 + random.IntN(signed-1)
			put := []string{"", "x", "7", "é", " ", "\u00a0", "\ufeff", "\t"}[random.IntN(8)]
			forged := bytes.Join([][]byte{file[:at], file[at+random.IntN(2):]}, []byte(put))
			// White space at the end of a line is around the signed text, and mail may add it.
			isTrailing := file[at] == '\n' && len(forged) == len(file)+len(put) && strings.Trim(put, " \t\u00a0\ufeff") == ""
			if bytes.Equal(forged, file) || isTrailing {
				continue
			}
			_, want := verifiers["same"].Verify(forged)
			for how, form := range mailed.Forms(forged) {
				_, err := verifiers[how].Verify(form)
				if err == nil || errors.Is(err, verify.ErrFalse) != errors.Is(want, verify.ErrFalse) {
					t.Fatalf("%s, %s, with %q at %d: %v, want %v", c.receipt, how, put, at, err, want)
				}
			}
		}
	}
}
