package cli_test

import (
	"bytes"
	"fmt"
	"io/fs"
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/testkit/towntest"
)

// servePortal serves a register in two pages to whoever has its keys. The first element of a path names a fault.
func servePortal(t *testing.T) (address string) {
	const head = "Name,Description\n"
	portal := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		user, password, _ := r.BasicAuth()
		isFirst := !r.URL.Query().Has("page")
		fault := strings.Split(r.URL.Path, "/")[1]
		switch {
		case user != "hushed-user" || password != "hushed-password" || r.URL.Query().Get("key") != "hushed-key", fault == "gone":
			http.NotFound(w, r)
		case fault == "cut":
			w.Header().Set("Content-Length", "4000")
			fmt.Fprint(w, head+"Ferries,Plans the ferries.\n")
		case fault == "range":
			w.WriteHeader(http.StatusPartialContent)
			fmt.Fprint(w, head+"Ferries,Plans the ferries.\n")
		case isFirst:
			w.Header().Set("Link", `<?key=hushed-key&page=2>; rel="next"`)
			w.Header().Set("X-Total-Count", "2")
			fmt.Fprint(w, head+"Permits,Checks an application.\n")
		case fault == "failing":
			http.Error(w, "out of order", http.StatusInternalServerError)
		case fault == "short":
			fmt.Fprint(w, head)
		default:
			fmt.Fprint(w, head+"Bins,Predicts full bins.\n")
		}
	}))
	t.Cleanup(portal.Close)
	return strings.Replace(portal.URL, "://", "://hushed-user:hushed-password@", 1)
}

func TestImportReadsAnAddressWholeOrNotAtAll(t *testing.T) {
	c, dir, portal := startTown(t), t.TempDir(), servePortal(t)
	t.Chdir(dir)
	write(t, dir, "cityproof.yaml", []byte("city: "+owner+"\nlanguage: en\ncountry: NL\naccountable: The city\ncontact: open@city.example\n"))
	write(t, dir, "hers.yaml", []byte("rows: systems\nours: yes\nhave: yes\npublic: yes\ncolumns: {Name: name, Description: summary}\n"))
	key := write(t, dir, "officer.key", towntest.KeyFile(towntest.Officer()))
	bring := func(folder string, flags ...string) ran {
		args := []string{"import", "table", portal + "/" + folder + "/register.csv?key=hushed-key",
			"--update", "--yes", "--reason", "The night's run.", "--key", key, "--node", c.url, "--trust", c.trust}
		r := run(t, append(args, flags...)...)
		if said := fmt.Sprint(r); strings.Contains(said, "hushed") {
			t.Errorf("the command prints a key of the address: %s", said)
		}
		return r
	}

	bring("whole", "--mapping", "hers.yaml").exit(t, 0, "2 new")
	for fault, cause := range map[string]string{"gone": "404", "cut": "breaks off", "range": "206", "failing": "page 2", "short": "page 2"} {
		bring(fault, "--withdraw-missing").exit(t, 3, "/register.csv", cause, "nothing was read")
	}
	bring("whole").exit(t, 0, "0 new, 0 changed, 0 missing, 2 unchanged")

	run(t, "import", "table", portal+"/whole/register.csv?key=hushed-key").exit(t, 0, "register.drafts.jsonl")
	must(t, fs.WalkDir(os.DirFS("."), ".", func(name string, d fs.DirEntry, err error) error {
		if err == nil && (strings.Contains(name, "hushed") || !d.IsDir() && bytes.Contains(read(t, name), []byte("hushed"))) {
			t.Errorf("%s has a key of the address", name)
		}
		return err
	}))

	run(t, "import", "table", "ftp://localhost/register.csv").exit(t, 2, "https://")
	run(t, "import", "table", portal+"/%zz").exit(t, 2, "address is not valid")
}
