package membership

import (
	"slices"
	"testing"

	registryv1 "github.com/cityproof/cityproof/api/cityproof/registry/v1"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/office/profile"
)

func TestFileNamesBecomeNoLabels(t *testing.T) {
	entry := &registryv1.Member{}
	for _, file := range []string{"berta-quillfeather.key", "keys/officer-2.key", "officer-berta.key", "served-1.key"} {
		key, err := signingkey.Generate(signingkey.Publisher, profile.DefaultLabel(signingkey.Publisher, file), signingkey.Ed25519)
		if err == nil {
			err = PutKeys(entry, key)
		}
		if err != nil {
			t.Fatal(err)
		}
	}

	var labels []string
	for _, p := range entry.GetPublishers() {
		labels = append(labels, p.GetLabel())
	}
	if want := []string{"officer-1", "officer-2", "officer-3", "served-1"}; !slices.Equal(labels, want) {
		t.Errorf("the labels are %q, want %q", labels, want)
	}
}
