package cli_test

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/testkit/towntest"
)

func TestKeeperOfTheRegistryAsksToBeTheSecretariat(t *testing.T) {
	t.Parallel()
	const registry = "  - city: xx-secretariat\n    url: https://secretariat.example/registry\n    registry: true\n    root: root.json\n"
	byFile := func(id, more string) []string {
		return []string{"--config", filepath.Join(nodeFolder(t, id, more), "node.yaml"), "--alliance", "secretariat.example/registry/log"}
	}
	ask := func(want string, node []string, flags ...string) string {
		t.Helper()
		file := filepath.Join(t.TempDir(), "request.json")
		got := run(t, slices.Concat([]string{"join-request", "--name", "A member", "--plain", "--out", file}, node, flags)...)
		got.exit(t, 0)
		request, err := act.Parse(read(t, file))
		must(t, err)
		kind, isTold := request.Member.Entry.GetKind().String(), strings.Contains(got.out, "will be the alliance's secretariat")
		if kind != "MEMBER_KIND_"+want || isTold != (want == "SECRETARIAT") {
			t.Errorf("join-request %q %q asks as %s, want %s; it says:\n%s", node, flags, kind, want, got.out)
		}
		return file
	}
	invitation := []string{towntest.StartFounder(t).Invitation}
	ask("SECRETARIAT", invitation)
	ask("CITY", invitation, "--set", "kind=city")
	ask("SECRETARIAT", byFile("xx-office", ""), "--set", "kind=secretariat")

	keeper := byFile("xx-secretariat", registry)
	found := []string{
		"alliance", "init", "--config", keeper[1], "--name", "Harbour", "--make-keys", t.TempDir(),
		ask("CITY", byFile("nl-kanaalstad", "")),
		ask("CITY", byFile("jp-minato", "")),
		ask("CITY", byFile("kr-busan", registry)), // It only shares the keeper's machine.
	}
	for want, request := range map[string]string{
		"The secretariat is xx-secretariat":     ask("SECRETARIAT", keeper),
		"no founder asks to be the secretariat": ask("CITY", keeper, "--set", "kind=city"),
	} {
		run(t, append(found, request, "--out", filepath.Join(t.TempDir(), "root.json"))...).exit(t, 0, want)
	}
}
