package main

import (
	"flag"
	"os"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/cityproof/cityproof/internal/testkit/reference"
)

var update = flag.Bool("update", false, "rewrite the pages in docs/generated")

// This test is here because the node links all commands anyway. Elsewhere it would cost another link.
func TestGeneratedReference(t *testing.T) {
	pages := map[string]func(*testing.T) string{
		"commands.md":  reference.Commands,
		"node-yaml.md": reference.Settings,
		"limits.md":    reference.Limits,
	}
	for name, generate := range pages {
		t.Run(name, func(t *testing.T) {
			file, want := "../../docs/generated/"+name, generate(t)
			if *update {
				if err := os.WriteFile(file, []byte(want), 0o644); err != nil {
					t.Fatal(err)
				}
			}
			got, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			if diff := cmp.Diff(want, string(got)); diff != "" {
				t.Errorf("the page is stale; run go generate ./internal/testkit/reference (-want +got):\n%s", diff)
			}
		})
	}
}
