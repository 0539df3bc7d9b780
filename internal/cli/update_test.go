package cli_test

import (
	"bytes"
	"context"
	"encoding/json"
	"os"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/cli"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/drafting/update"
	"github.com/cityproof/cityproof/internal/testkit/towntest"
)

func TestImportUpdatePublishesTheDifference(t *testing.T) {
	c, dir := startTown(t), t.TempDir()
	t.Chdir(dir)
	write(t, dir, "cityproof.yaml", []byte("city: "+owner+"\nlanguage: en\ncountry: NL\naccountable: The city\ncontact: open@city.example\n"))
	key := write(t, dir, "officer.key", towntest.KeyFile(towntest.Officer()))
	table := func(rows ...string) {
		write(t, dir, "register.csv", []byte("Name,Description,Retention,DPIA\n"+strings.Join(rows, "\n")+"\n"))
	}
	bring := func(typed string, flags ...string) ran {
		main := func(ctx context.Context, a *app.App, args []string) int {
			a.In, a.Terminal = strings.NewReader(typed), typed != ""
			return cli.Main(ctx, a, args)
		}
		args := []string{"import", "table", "register.csv", "--update", "--key", key, "--node", c.url, "--trust", c.trust}
		return runProgram(t, main, append(args, flags...)...)
	}
	table("Permits,Checks an application.,30 days,", "Bins,Predicts full bins.,1 year,2024-03-15", "Lights,Dims the lights.,,")
	run(t, "import", "table", "register.csv").exit(t, 0, "--update")
	c.ask("publish", "register.drafts.jsonl", "--key", key, "--yes").exit(t, 2, "nobody has said which rows", "register.mapping.yaml")
	write(t, dir, "register.mapping.yaml", bytes.Replace(read(t, "register.mapping.yaml"), []byte(`public: "?"`), []byte("public: yes"), 1))
	run(t, "import", "table", "register.csv", "--mapping", "register.mapping.yaml", "--force").exit(t, 0)
	c.ask("publish", "register.drafts.jsonl", "--key", key, "--yes").exit(t, 0)
	bring("").exit(t, 0, "0 new, 0 changed, 0 missing, 3 unchanged", "Nothing to publish.")

	table("Lights,Dims the lights.,7 days,2025-01-20", "Permits,Checks a request.,60 days,", "Ferries,Plans the ferries.,,")
	bring("", "--dry-run").exit(t, 0, "1 new, 2 changed, 1 missing", `[dep/1] line 3: "Permits"`, "WEAKENS", "60 days",
		`"Checks a request."`, `[dep/2] "Bins"`, "Nothing was published.")
	bring("", "--yes").exit(t, 2, "needs a reason")
	bring("", "--yes", "--reason", "Review.", "--withdraw", "dep/1").exit(t, 2, `no missing row has the key "dep/1"`)
	bring("", "--out", "drafts").exit(t, 2, "--out and --update")
	run(t, "import", "table", "register.csv", "--yes").exit(t, 2, "--yes needs --update")
	bring("1\nn\nReview.\nn\n").exit(t, 1, "not confirmed")

	r := bring("", "--yes", "--reason", "Review.", "--json", "--confirm", "new/ferries")
	var got struct {
		New, Changed, Missing int
		Published             bool
		Undecided             []struct{ Key string }
	}
	r.exit(t, 2, "1 missing row stays published", "1 row waits")
	if must(t, json.Unmarshal([]byte(r.out), &got)); got.New != 1 || got.Changed != 2 || got.Missing != 1 || !got.Published {
		t.Errorf("--json gives %+v, want 1 new, 2 changed and 1 missing row, published", got)
	}
	if len(got.Undecided) != 1 || got.Undecided[0].Key != "dep/2" {
		t.Errorf("--json gives the undecided rows %+v, want dep/2", got.Undecided)
	}
	bring("y\nThe bins are gone.\ny\n").exit(t, 0, "0 new, 0 changed, 1 missing", `Withdraw "Bins"?`, "In the log")
	c.ask("show", "dep/2").exit(t, 0, "The bins are gone.")
	bring("", "--yes").exit(t, 0, "0 new, 0 changed, 0 missing, 3 unchanged", "Nothing to publish.")

	long := "Checks a request. " + strings.Repeat("It does so with care. ", 12)
	table("Lights,Dims the lights.,7 days,2025-01-20", "Permits,"+long+"Always.,60 days,", "Ferries,Plans the ferries.,,")
	bring("", "--yes", "--reason", "Review.").exit(t, 0)
	table("Lights,Dims the lights.,,2025-01-20", "Permits,"+long+"Mostly.,60 days,", "Ferries,Plans the ferries.,,")
	bring("", "--dry-run").exit(t, 0, "[-Always-]{+Mostly+}", "no longer says how long")

	write(t, dir, "register.csv", []byte("Xyz\nabc\n"))
	must(t, os.Remove("register.mapping.yaml"))
	bring("", "--dry-run").exit(t, 2, "add --as")
	if _, err := os.Stat("register.mapping.yaml"); err == nil {
		t.Error("a dry run has saved a mapping")
	}
	bring("", "--yes").exit(t, 2, "add --as")
	write(t, dir, "register.csv", []byte("Location,Latitude,Longitude\nMarket,52.371,4.891\nStation,-52.372,4.892\n"))
	bring("", "--dry-run", "--as", "cameras").exit(t, 0, "2 new", "lies outside NL")

	must(t, os.WriteFile(update.MemoryFile, []byte("{"), 0o600))
	bring("", "--yes", "--as", "cameras").exit(t, 2, "is damaged", "remove it")
}
