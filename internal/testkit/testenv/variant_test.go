package testenv_test

import (
	"flag"
	"testing"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

func TestOnlyAPlainRunSkipsVariants(t *testing.T) {
	run := flag.Lookup("test.run").Value
	before := run.String()
	t.Cleanup(func() { _ = run.Set(before) })
	for _, c := range []struct{ variants, long, run, want string }{
		{want: "skip: a variant: set CITYPROOF_VARIANTS=1 to run it"}, // .ci/steps looks for these words.
		{variants: "1", want: "went on"},
		{long: "promises", want: "went on"},
		{run: ".", want: "went on"},
	} {
		t.Setenv(testenv.VariantsVar, c.variants)
		t.Setenv(testenv.LongVar, c.long)
		if err := run.Set(c.run); err != nil {
			t.Fatal(err)
		}
		if got := ending(t, testenv.Variant); got != c.want {
			t.Errorf("with %+v, Variant() ends with %q", c, got)
		}
	}
}
