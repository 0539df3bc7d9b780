package integration_test

import (
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestNodeWithoutPagesIsNotReady(t *testing.T) { inMemory(t, testNodeWithoutPagesIsNotReady) }

func testNodeWithoutPagesIsNotReady(t *testing.T) {
	p := newPilot(t)
	p.start()
	p.await("/readyz", "ready")
	p.stop()

	index := filepath.Join(p.dir, "node", "data-index")
	noError(t, os.RemoveAll(index))
	noError(t, os.WriteFile(index, nil, 0o600))
	p.launch()
	until(t, "/readyz blames the pages", func() bool {
		said, status := p.get("/readyz")
		return status == http.StatusServiceUnavailable && strings.Contains(said, "the pages answer 503") && !strings.Contains(said, p.dir)
	})

	noError(t, os.Remove(index))
	p.await("/readyz", "ready")
	if _, status := p.get("/en/records.json"); status != http.StatusOK {
		t.Errorf("the node is ready, and a page answers %d", status)
	}
}
