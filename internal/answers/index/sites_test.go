package index_test

import (
	"bytes"
	"context"
	"crypto/sha256"
	"fmt"
	"os"
	"path/filepath"
	"testing"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/places"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// listed returns a deployment with n places in an attachment, and that file. The last is at a street.
func (w *world) listed(name, street string, n int) (*declarationv1.Body, []byte) {
	sites := make([]*declarationv1.Site, n)
	for i := range sites {
		sites[i] = &declarationv1.Site{Units: new(uint32(2)), Point: &declarationv1.Point{LatitudeE7: new(int32(35e7 + i)), LongitudeE7: new(int32(129e7))}}
	}
	sites[n-1].Label = &street
	d := &draft.Draft{Body: w.body(camera(name, "use/1"))}
	files, err := places.Put(d, "cameras", sites)
	must(w.t, err)
	return d.Body, files[0].Content
}

func (w *world) wantSites(want string) {
	w.t.Helper()
	w.read("", func(ctx context.Context, v *index.View) error {
		r, err := v.Record(ctx, kanaalstad+"/dep/1")
		must(w.t, err)
		cities, err := v.SitesByCity(ctx, where())
		w.want("sites", fmt.Sprintf("%+v %v", r.Sites, cities), want)
		return err
	})
}

func TestListComesLateIsSharedAndIsErased(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	const street = "흑교로 74 Reigerkade"
	body, file := w.listed("Street cameras", street, 2001)
	w.log.State("dep/1", declaration.Publish, body, "officer-1")
	w.update()
	w.wantSites("{All:2001 Held:0 Located:0 Devices:0 Listed:true Lacking:true} []")

	second, _ := w.listed("City cameras", street, 2001)
	w.log.State("dep/1", declaration.Amend, second, "officer-1")
	w.log.Files[sha256.Sum256(file)] = file
	w.update()
	w.wantSites("{All:2001 Held:2001 Located:2001 Devices:4002 Listed:true Lacking:false} [{nl-kanaalstad 2001}]")
	w.wantSQL("", "SELECT count(*), (SELECT count(*) FROM site_row) FROM site", "[[4002 2001]]")
	for text, want := range map[string]string{"흑교로": "[dep/1@2]", "city reiger": "[dep/1@2]", "street reiger": "[]", "city": "[dep/1@2]"} {
		w.wantRecords("", index.Query{Text: text, Order: index.Best}, want)
	}
	must(t, w.x.Session(t.Context(), "", func(s *index.Session) error {
		table, err := s.Select(t.Context(), "SELECT count(*) FROM site", 1)
		must(t, err)
		w.want("the sites that a rule sees", table.Rows, "[[0]]")
		return nil
	}))

	third, longer := w.listed("City cameras", "Markt", 2013)
	w.log.State("dep/1", declaration.Amend, third, "officer-1")
	w.update()
	const changed = "SELECT field, old, new FROM difference WHERE field LIKE '%sites%' AND effect NOT NULL ORDER BY field"
	w.wantSQL("", "SELECT count(*) FROM difference WHERE field = 'deployment.sites.unread' AND shown NOT NULL", "[[1]]")
	w.log.Files[sha256.Sum256(longer)] = longer
	w.update()
	w.wantSQL("", changed, "[[deployment.sites <nil> 12] [deployment.sites.details <nil> 1]]")
	w.wantSQL("", "SELECT field, new FROM change WHERE field LIKE '%sites%' ORDER BY field", "[[deployment.sites 12] [deployment.sites.label <nil>]]")
	w.wantRebuilt()

	w.erase(0)
	w.update()
	w.wantSQL("", "SELECT count(*) FROM site_row", "[[4014]]")
	w.erase(1)
	w.update()
	w.wantSQL("", "SELECT count(*) FROM site_row", "[[2013]]")
	w.wantRebuilt()
	export := filepath.Join(t.TempDir(), "register.sqlite")
	must(t, w.x.Export(t.Context(), "", export))
	all, err := os.ReadFile(export)
	must(t, err)
	if all = bytes.ToLower(all); bytes.Contains(all, []byte("reigerkade")) || !bytes.Contains(all, []byte("markt")) {
		t.Error("the export has an erased street, or lacks one that stands")
	}
}
