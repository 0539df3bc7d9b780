package root_test

import (
	"bytes"
	"testing"

	"github.com/theupdateframework/go-tuf/v2/metadata"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
)

// FuzzAgreesWithGoTUF checks that go-tuf reads every file that Parse accepts, and comes to the same verdict.
func FuzzAgreesWithGoTUF(f *testing.F) {
	holders := []string{"root 1", "root 2", "root 3", "root 4"}
	for n := range len(holders) + 1 {
		b := format(f, alliancetest.SignRoot(f, nil, alliancetest.Draft(f, cities(f)...), holders[:n]...))
		if _, err := root.Parse(b); err != nil {
			f.Fatal(err)
		}
		f.Add(b)
		f.Add(bytes.Replace(b, []byte(`"sig":"`), []byte(`"sig":"00`), 1))
		f.Add(bytes.Replace(b, []byte(`"threshold":3`), []byte(`"threshold":2`), 1))
	}
	f.Fuzz(func(t *testing.T, b []byte) {
		r, err := root.Parse(b)
		if err != nil {
			return
		}
		meta, err := metadata.Root().FromBytes(b)
		if err != nil {
			t.Fatalf("go-tuf refuses a file that Parse accepts: %v", err)
		}
		if ours, theirs := r.Verify(), meta.VerifyDelegate(metadata.ROOT, meta); (ours == nil) != (theirs == nil) {
			t.Errorf("Verify = %v, go-tuf says %v", ours, theirs)
		}
	})
}
