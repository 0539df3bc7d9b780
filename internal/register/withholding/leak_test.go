package withholding_test

import (
	"testing"

	"github.com/cityproof/cityproof/internal/register/withholding"
)

func TestSecretsAreKnownByTheirContent(t *testing.T) {
	for _, tc := range []struct {
		file            string
		isSecret, holds bool
	}{
		{"cityproof-key 1\n", true, true},
		{"\ufeff\r\n cityproof-withheld/1\r\n", true, true},
		{"-----BEGIN AGE ENCRYPTED FILE-----\n", true, true},
		{"a comment\n-----BEGIN EC PRIVATE KEY-----\n", true, true},
		{"deployment: x\nwithheld: [sites]\n", false, true},
		{`{"deployment": "x", "withheld": []}`, false, true},
		{"-----BEGIN CERTIFICATE-----\n", false, false},
		{"name,note\nSquare,nothing is withheld\n", false, false},
	} {
		isSecret, holds := withholding.IsSecretFile([]byte(tc.file)), withholding.MayBePrivate([]byte(tc.file))
		if isSecret != tc.isSecret || holds != tc.holds {
			t.Errorf("%q: IsSecretFile = %t, MayBePrivate = %t, want %t, %t", tc.file, isSecret, holds, tc.isSecret, tc.holds)
		}
	}
}
