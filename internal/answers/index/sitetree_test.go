package index_test

import (
	"context"
	"crypto/sha256"
	"testing"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// withTree returns a world whose entry 0 lists sites, and which holds their tree in memory.
func withTree(t *testing.T) *world {
	w := newWorld(t)
	body, file := w.listed("Street cameras", "Markt", 2001)
	w.log.Files[sha256.Sum256(file)] = file
	w.log.State("dep/1", declaration.Publish, body, "officer-1")
	w.update()
	w.read("", func(ctx context.Context, v *index.View) error {
		sites, err := v.Sites(ctx, where())
		w.want("the sites and the trees", []int{sites.Len(), index.HeldTrees(w.x)}, "[2001 1]")
		return err
	})
	return w
}

func TestATreeOutlastsWritesButNoErasure(t *testing.T) {
	testenv.Variant(t)
	w := withTree(t)
	w.publish("use/1", video("video", "P7D"))
	w.update()
	w.want("the trees after a write", index.HeldTrees(w.x), "1")
	w.erase(0)
	w.update()
	w.want("the trees after the erasure", index.HeldTrees(w.x), "0")
	w.wantSQL("", "SELECT count(*) FROM site_list", "[[0]]")
}

func TestADamagedTreeIsNoticed(t *testing.T) {
	w := withTree(t)
	w.reopen()
	index.Exec(t, w.x, "UPDATE site_list SET tree = zeroblob(length(tree))")
	err := w.x.Read(t.Context(), "", func(v *index.View) error {
		_, err := v.Sites(t.Context(), where())
		return err
	})
	if err == nil {
		t.Error("the index answers from a damaged tree")
	}
}
