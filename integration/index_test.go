package integration_test

import (
	"bytes"
	"net/http"
	"os"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/register/declaration"
)

func TestI6NodeDoesNotNeedItsIndex(t *testing.T) { inMemory(t, testI6NodeDoesNotNeedItsIndex) }

func testI6NodeDoesNotNeedItsIndex(t *testing.T) {
	a := newAlliance(t, 3)
	city, other := a.all[1], a.all[2]
	offers := func(want int) func() bool {
		return func() bool {
			b, code, err := city.get(other, "/register.sqlite")
			if err != nil || code != http.StatusOK {
				return want == 0 && code == http.StatusServiceUnavailable
			}
			return want > 0 && bytes.Count(b, []byte(declaration.PayloadType)) >= want
		}
	}
	city.declare(0, patience)
	until(t, "another node has indexed the declaration", offers(1))

	dir := other.file("node/data-index")
	until(t, "a file is in the place of the index", func() bool { return os.RemoveAll(dir) == nil && os.WriteFile(dir, nil, 0o600) == nil })
	other.logged("the index of the public pages is not up to date")
	until(t, "the node offers no download", offers(0))
	other.declare(0, patience)
	if err := os.Remove(dir); err != nil {
		t.Fatal(err)
	}
	until(t, "the index is built again", offers(2))
	if out := a.must(0, "search", "--root", a.root); !strings.Contains(out, city.id+"/") || !strings.Contains(out, other.id+"/") {
		t.Errorf("search does not list both cities:\n%s", out)
	}
}
