package desk_test

import (
	"fmt"
	"io"
	"net/http"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/cityproof/cityproof/internal/drafting/filing"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/testkit/towntest"
)

// filingTown starts a desk whose city has a standing, a withdrawn and an erased system, a yearly report, a draft, and a name.
func filingTown(t *testing.T) *workplace {
	t.Helper()
	cameras := func(place string) string {
		return strings.NewReplacer("station-square", strings.ToLower(place), "Station Square", place).Replace(towntest.Cameras())
	}
	report := fmt.Sprintf("notice: report\ntext: Our year.\nreport:\n  year: %d\n  systems:\n    - {system: dep/1, complaints: 1}\n    - {system: dep/2, complaints: 2}\n", time.Now().UTC().Year())
	o := erasureTown(t, cameras("Harbour"), cameras("Bridge"), cameras("School"), report, "withdraw: dep/2\nreason: Gone.\n")
	o.erasureByCommand("use/3").exit(t, 0)
	write(t, o.dir, "market.yaml", []byte(cameras("Market")))
	write(t, o.dir, filing.NamesFile, []byte("data_protection_officer: "+officersName+"\n"))
	return o
}

func (o *workplace) filingFromDesk(address string) string {
	o.t.Helper()
	b := newTab(o.t)
	resp, err := b.do(b.request(http.MethodGet, o.home+address, nil))
	must(o.t, err)
	defer resp.Body.Close()
	content, err := io.ReadAll(resp.Body)
	must(o.t, err)
	return string(content)
}

func TestCommandAndDeskAgreeOnAFiling(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o := filingTown(t)
	kinds, err := filing.All("")
	must(t, err)
	var all strings.Builder
	for _, k := range kinds {
		for _, output := range k.Outputs {
			if output == filing.PDF { // The browser prints it.
				continue
			}
			for query, flag := range map[string]string{"": "--drafts=false", "&drafts=1": "--drafts"} {
				file := filepath.Join(t.TempDir(), "filing."+output)
				o.filed(k.Name, flag, "--out", file).exit(t, 0)
				got := o.filingFromDesk("filings/" + k.Name + "?as=" + output + query)
				if diff := cmp.Diff(string(read(t, file)), got); diff != "" {
					t.Errorf("%s as %s with %s differs (-command +desk):\n%s", k.Name, output, flag, diff)
				}
				all.WriteString(got)
			}
		}
	}
	for _, want := range []string{"Harbour", "Bridge", "Market", officersName} {
		if !strings.Contains(all.String(), want) {
			t.Errorf("no filing has %q", want)
		}
	}
}
