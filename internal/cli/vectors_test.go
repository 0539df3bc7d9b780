package cli_test

import (
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/cli"
	"github.com/cityproof/cityproof/internal/cli/app"
	spec "github.com/cityproof/cityproof/internal/testkit/vectors"
)

func TestVerifyAgreesWithTheVectors(t *testing.T) {
	t.Parallel()
	spec.OfCommand(t, func(t *testing.T, now time.Time, args ...string) (int, string) {
		out, home := &strings.Builder{}, map[string]string{"HOME": t.TempDir()}
		a := &app.App{Out: out, Err: t.Output(), Now: func() time.Time { return now }, Getenv: func(name string) string { return home[name] }}
		return cli.Main(t.Context(), a, append([]string{"verify"}, args...)), out.String()
	})
}
