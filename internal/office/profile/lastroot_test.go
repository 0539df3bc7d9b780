package profile

import (
	"bytes"
	"os"
	"path/filepath"
	"testing"
)

func TestI10RememberedRootVouchesOnlyForItsBytes(t *testing.T) {
	genuine, err := os.ReadFile("../../../integration/testdata/frozen/alliance-1/root.1.json")
	if err != nil {
		t.Fatal(err)
	}
	forged := bytes.Replace(genuine, []byte(`"expires":"20`), []byte(`"expires":"21`), 1)
	file := filepath.Join(t.TempDir(), "root.json")
	var last LastRoot
	for i, content := range [][]byte{nil, genuine, genuine, forged, forged, genuine, genuine[:100], genuine} {
		if err := os.WriteFile(file, content, 0o600); err != nil {
			t.Fatal(err)
		}
		_, err := last.read(file)
		if want := bytes.Equal(content, genuine); (err == nil) != want {
			t.Errorf("reading %d gives %v, want success to be %v", i, err, want)
		}
	}
}
