package integration_test

import (
	"net/http"
	"strings"
	"testing"

	"google.golang.org/genproto/googleapis/api/annotations"
	"google.golang.org/protobuf/proto"

	ledgerv1 "github.com/cityproof/cityproof/api/cityproof/ledger/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

func TestTheSiteAndTheAPITakeEachOthersWords(t *testing.T) {
	inMemory(t, testTheSiteAndTheAPITakeEachOthersWords)
}

func testTheSiteAndTheAPITakeEachOthersWords(t *testing.T) {
	p := newPilot(t)
	p.start()
	p.publish(0, p.addCity("nl-dorp"), "plums")
	p.await("/en/records.csv", "not/1")

	for _, kind := range declaration.Kinds() {
		for _, at := range []string{"/nl-dorp/api/v1/declarations?kind=", "/nl-dorp/api/v1/next-subject/", "/en/records.csv?city=nl-dorp&kind="} {
			byName, status := p.get(at + string(kind))
			if byPrefix, _ := p.get(at + kind.Prefix()); status != http.StatusOK || byName != byPrefix {
				t.Errorf("%s%s answers %d %.200q, and with the prefix %.200q", at, kind, status, byName, byPrefix)
			}
		}
	}

	for _, at := range withEachParameter() {
		for _, value := range []string{"ten", "-1", "1.5", "99999999999999999999999"} {
			path := "/nl-dorp" + strings.Replace(at, "VALUE", value, 1)
			if said, status := p.get(path); strings.Contains(said, "strconv") || strings.Contains(said, "type mismatch") || status >= 500 {
				t.Errorf("%s answers %d: %.200s", path, status, said)
			}
		}
	}
	said, _ := p.get("/nl-dorp/api/v1/declarations?page_size=ten")
	contains(t, said, "page_size must be a whole number")
}

// withEachParameter returns an address for each parameter of each GET of the API, with VALUE in its place.
func withEachParameter() (all []string) {
	methods := ledgerv1.File_cityproof_ledger_v1_ledger_proto.Services().ByName("LedgerService").Methods()
	for i := range methods.Len() {
		at := proto.GetExtension(methods.Get(i).Options(), annotations.E_Http).(*annotations.HttpRule).GetGet()
		if before, _, hasVariable := strings.Cut(at, "{"); hasVariable {
			all = append(all, before+"VALUE")
			at = before + "0"
		}

		fields := methods.Get(i).Input().Fields()
		for j := 0; at != "" && j < fields.Len(); j++ {
			all = append(all, at+"?"+fields.Get(j).TextName()+"=VALUE", at+"?"+fields.Get(j).JSONName()+"=VALUE")
		}
	}
	return all
}
