package ledger_test

import (
	"testing"

	"github.com/cityproof/cityproof/internal/register/declaration"
)

func TestOfficerCannotUseUpTheNumbers(t *testing.T) {
	p := newPlace(t)
	l, _ := p.open()
	for _, subject := range []string{"not/7", "not/999999999", "not/999999000"} {
		mustPublish(t, l, p.seal(subject, owed(subject)))
		if n, err := l.NextNumber(declaration.Notice); err != nil || n != 8 {
			t.Errorf("after %s NextNumber = %d, %v, want 8", subject, n, err)
		}
	}
}
