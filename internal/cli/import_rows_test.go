package cli_test

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/cli"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/testkit/towntest"
)

func TestImportAsksAboutRowsInATerminal(t *testing.T) {
	c, dir := startTown(t), t.TempDir()
	t.Chdir(dir)
	write(t, dir, "cityproof.yaml", []byte("city: "+owner+"\nlanguage: en\ncountry: NL\naccountable: The city\n"))
	as := []string{"--key", write(t, dir, "officer.key", towntest.KeyFile(towntest.Officer())), "--node", c.url, "--trust", c.trust}
	const rows = "Name,Van,Jegyzet\nBins,I,Plans rounds.\nGate,I,Uses face recognition.\nSiren,N,Wails.\n"
	write(t, dir, "list.csv", []byte(rows))
	types := func(typed string, args ...string) ran {
		return runProgram(t, func(ctx context.Context, a *app.App, args []string) int {
			a.In, a.Terminal = strings.NewReader(typed), true
			return cli.Main(ctx, a, args)
		}, args...)
	}
	run(t, "import", "table", "list.csv", "--out", "unseen", "--json").exit(t, 0, `"question": "have"`, `"column": "Van"`)
	types("y\ny\ny\nn\n", append([]string{"publish", "unseen"}, as...)...).exit(t, 1, "has or plans", "nothing was published")

	types("\ny\ny\n1\n7\n1\n2\ny\n", "import", "table", "list.csv", "--out", "drafts").exit(t, 0, "I (2), N (1)", "2 of 3")
	types("y\n", append([]string{"publish", "drafts"}, as...)...).exit(t, 0, "2 records")
	c.ask("show", "dep/2", "--json").exit(t, 0, "FaceRecognition", "Jegyzet")

	again := append([]string{"import", "table", "list.csv", "--update"}, as...)
	write(t, dir, "list.csv", []byte(rows+"Ferry,T,Sails.\n"))
	run(t, append(again, "--yes")...).exit(t, 2, "has no answer for a value", "Nothing to publish")
	types("all\n1\ny\n", again...).exit(t, 0, "T (1)", "1 new, 0 changed", "In the log")

	write(t, dir, "uses.csv", []byte("Processing activity,Purpose,Personal data\nDoors,Opens by face recognition.,Yes\n"))
	types("y\ny\ny\ny\n", "import", "table", "uses.csv", "--out", "uses").exit(t, 0)
	reviewed(t, func(args ...string) ran { return run(t, args...) }, append([]string{"publish", "uses", "--yes"}, as...)...).exit(t, 0)
	c.ask("show", "dep/4", "--json").exit(t, 0, "Doors", "FaceRecognition")
}

func TestImportAsksAboutColumnsInOneList(t *testing.T) {
	c, dir := startTown(t), t.TempDir()
	t.Chdir(dir)
	write(t, dir, "cityproof.yaml", []byte("city: "+owner+"\nlanguage: en\ncountry: NL\naccountable: The city\n"))
	write(t, dir, "uses.csv", []byte("Processing activity,Purpose,Former recipients,Xq,Yq\nPayroll,Wages,Advertisers,Monthly,Blue drawer\n"))
	key := write(t, dir, "officer.key", towntest.KeyFile(towntest.Officer()))
	types := func(typed string) ran {
		return runProgram(t, func(ctx context.Context, a *app.App, args []string) int {
			a.In, a.Terminal = strings.NewReader(typed), true
			return cli.Main(ctx, a, args)
		}, "import", "table", "uses.csv", "--update", "--key", key, "--node", c.url, "--trust", c.trust)
	}
	types("y\ny\ny\n1 text\n\ny\n").exit(t, 0, `1  "Xq" (private): Monthly`, `3  "Former recipients" (recipients, unsure)`, "In the log")
	shown := c.ask("show", "use/1", "--json")
	shown.exit(t, 0, "Monthly", "Advertisers")
	if strings.Contains(shown.out, "Blue drawer") {
		t.Errorf("Enter publishes an undecided column: %s", shown.out)
	}
	if again := types(""); strings.Contains(fmt.Sprint(again), "Which of these") {
		t.Errorf("an unchanged table gets a question: %+v", again)
	}
}
