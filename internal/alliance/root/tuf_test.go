package root_test

import (
	"bytes"
	"maps"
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
		// go-tuf reads no file without TUF's other roles. It verifies what it encodes anew, so they can go again.
		const none = `{"keyids":[],"threshold":1}`
		meta, err := metadata.Root().FromBytes(bytes.Replace(b, []byte(`"roles":{`), []byte(`"roles":{"snapshot":`+none+`,"targets":`+none+`,"timestamp":`+none+`,`), 1))
		if err != nil {
			t.Fatalf("go-tuf refuses a file that Parse accepts: %v", err)
		}
		maps.DeleteFunc(meta.Signed.Roles, func(name string, _ *metadata.Role) bool { return name != metadata.ROOT })

		if ours, theirs := r.Verify(), meta.VerifyDelegate(metadata.ROOT, meta); (ours == nil) != (theirs == nil) {
			t.Errorf("Verify = %v, go-tuf says %v", ours, theirs)
		}
	})
}
