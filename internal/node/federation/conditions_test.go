package federation

import (
	"os"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/node/condition"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/folder"
)

func TestAFinishedCrossingNeedsOnlyARestart(t *testing.T) {
	files, server := folder.CrossingOf(config.Member{State: t.TempDir()}), condition.ServerOf("pilot/node/node.yaml")
	if got := sealedAdvice(files, server); !strings.Contains(got, "--thaw") {
		t.Errorf("before --finish the advice is %q", got)
	}
	if err := os.WriteFile(files.Signed, nil, 0o600); err != nil {
		t.Fatal(err)
	}
	if got := sealedAdvice(files, server); strings.Contains(got, "--thaw") || !strings.HasSuffix(got, server.Restart()) {
		t.Errorf("after --finish the advice is %q", got)
	}
}
