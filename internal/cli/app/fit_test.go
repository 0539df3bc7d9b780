package app_test

import (
	"testing"

	"github.com/cityproof/cityproof/internal/cli/app"
)

func TestFit(t *testing.T) {
	const hint = "hint: check that the node runs at https://log.kanaalstad.example/log\n  then try again"
	for columns, want := range map[int]string{
		0:  hint,
		50: "hint: check that the node runs at\n  https://log.kanaalstad.example/log\n  then try again",
	} {
		if got := (&app.App{Columns: columns}).Fit(hint); got != want {
			t.Errorf("Fit with %d columns = %q, want %q", columns, got, want)
		}
	}
}
