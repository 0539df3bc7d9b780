package federation

import (
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/root"
)

func TestExpiryHasFourStages(t *testing.T) {
	v := &root.Root{Expires: time.Date(2030, 1, 1, 0, 0, 0, 0, time.UTC)}
	for days, want := range map[int]string{61: "", 59: "60 days", 31: "60 days", 29: "30 days", 8: "30 days", 6: "7 days", 0: "7 days", -1: "expired"} {
		if got := expiryStage(v, v.Expires.AddDate(0, 0, -days)); got != want {
			t.Errorf("%d days ahead the stage is %q, want %q", days, got, want)
		}
	}
}
