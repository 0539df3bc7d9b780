package finding

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"testing"
	"testing/fstest"

	"github.com/google/go-cmp/cmp"

	"github.com/cityproof/cityproof/internal/audit/client"
)

// failingAt is a node that gives no answer for one path.
type failingAt struct {
	client.Getter
	path string
}

var errSilent = errors.New("no answer")

func (f failingAt) Get(ctx context.Context, path string, limit int) ([]byte, error) {
	if path == f.path {
		return nil, errSilent
	}
	return f.Getter.Get(ctx, path, limit)
}

func TestFaultsComeInTheOrderOfTheLog(t *testing.T) {
	served := fstest.MapFS{}
	var owed []owedFile
	want := map[string][]Fault{textsRule: {}, reportsRule: {}}
	var last string
	for n := range 100 {
		file := owedFile{rule: textsRule, missing: Fault{Missing, fmt.Sprint("nl-town/asm/", n), 1}}
		folder, parts := "bodies", 1
		if n%2 == 1 {
			file.rule = reportsRule
			folder, parts = "attachments", 2
		}
		for part := range parts {
			content := fmt.Append(nil, n, part)
			file.parts = append(file.parts, sha256.Sum256(content))
			last = fmt.Sprintf("%s/%x", folder, file.parts[part])
			served[last] = &fstest.MapFile{Data: content}
		}
		owed = append(owed, file)

		switch n % 7 {
		case 2:
			delete(served, last)
		case 4:
			served[last].Data = []byte("damaged")
		default:
			continue
		}
		want[file.rule] = append(want[file.rule], file.missing)
	}
	node := client.NewDir(served, "the node")

	got, err := askForFiles(t.Context(), client.NewLogReader(node), owed)
	if diff := cmp.Diff(want, got); err != nil || diff != "" {
		t.Errorf("askForFiles: %v (-want +got)\n%s", err, diff)
	}
	if got, err := askForFiles(t.Context(), client.NewLogReader(failingAt{node, last}), owed); !errors.Is(err, errSilent) {
		t.Errorf("askForFiles of a node that falls silent = %v, %v, want no verdict", got, err)
	}
}
