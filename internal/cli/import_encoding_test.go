package cli_test

import (
	"context"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/cli"
	"github.com/cityproof/cityproof/internal/cli/app"
)

// latvianSystems is in cp1257. In cp1252 its first name reads Vçju.
const latvianSystems = "Name,Description\nV\xe7ju counter,Counts bicycles.\nBin forecast,Predicts full bins.\n"

func TestTheCardKeepsTheEncoding(t *testing.T) {
	f := startFolders(t)
	f.job(latvianSystems).exit(t, 2, "not in UTF-8", "--encoding cp1252     Vçju", "--encoding cp1257     Vēju")
	f.wantRecords(0)
	f.job(latvianSystems, "--encoding", "cp1257").exit(t, 0)
	f.ask("show", "dep/1").exit(t, 0, "Vēju counter")

	f.away()
	f.bareJob(strings.Replace(latvianSystems, "\xe7", "ē", 1)).exit(t, 0, "Nothing to publish")
	f.bareJob(latvianSystems+"Za\xef\xe2 gate,Opens.\n").exit(t, 0, "1 new, 0 changed")
	f.ask("show", "dep/3").exit(t, 0, "Zaļā gate")

	if r := f.bareJob(latvianSystems, "--encoding", "cp1252", "--dry-run"); !strings.Contains(r.out, "Vçju") {
		t.Errorf("the flag does not overrule the card:\n%s%s", r.out, r.err)
	}
}

func TestATerminalOffersTheCountrysCodePage(t *testing.T) {
	dir := t.TempDir()
	t.Chdir(dir)
	write(t, dir, "cityproof.yaml", []byte("city: lv-testford\nlanguage: en\ncountry: LV\naccountable: The city\n"))
	write(t, dir, "list.csv", []byte(latvianSystems))
	types := func(typed, out string) ran {
		return runProgram(t, func(ctx context.Context, a *app.App, args []string) int {
			a.In, a.Terminal = strings.NewReader(typed), true
			return cli.Main(ctx, a, args)
		}, "import", "table", "list.csv", "--out", out)
	}

	types("", "ended").exit(t, 2, "--encoding cp1257")
	types("\n", "drafts").exit(t, 0, "press Enter for cp1257")
	for file, want := range map[string]string{"drafts/list.drafts.jsonl": "Vēju counter", "drafts/list.mapping.yaml": "encoding: cp1257"} {
		if got := string(read(t, file)); !strings.Contains(got, want) {
			t.Errorf("%s lacks %q:\n%s", file, want, got)
		}
	}
}

func TestAnObserverNamesTheEncodingOnce(t *testing.T) {
	dir := t.TempDir()
	t.Chdir(dir)
	write(t, dir, "list.csv", []byte(latvianSystems))
	add := []string{"observe", "add", "table", "list.csv", "--name", "The Paper", "--contact", "data@paper.example", "--country", "LV", "--licence", "CC0-1.0"}

	run(t, add...).exit(t, 2, "nothing was added", "--encoding cp1257     Vēju")
	run(t, append(add, "--encoding", "cp1257")...).exit(t, 0)
	run(t, "observe", "try", "--json").exit(t, 0)

	write(t, dir, "list.mapping.yaml", []byte(strings.Replace(string(read(t, "list.mapping.yaml")), "encoding: cp1257\n", "", 1)))
	if r := run(t, "observe", "try"); r.code == 0 || !strings.Contains(r.out+r.err, "--encoding cp1257") {
		t.Errorf("a mapping without the name exits with %d:\n%s%s", r.code, r.out, r.err)
	}
}
