package cli

import (
	"os"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/cli/alliance"
	"github.com/cityproof/cityproof/internal/cli/app"
)

const (
	nodeFlags    = "node grpc trust root "
	signingFlags = "key passphrase-file yes final wait allow-secrets allow-erased "
	ownCity      = "key request, key retire, member change, member leave"
)

// modes lists where flags do nothing. The first row that names a flag gives the reason.
// TestNoFlagIsIgnored finds the rows that are missing.
func modes() []app.Mode {
	return slices.Concat(readingModes(), officeModes(), allianceModes(), sharedModes())
}

func readingModes() []app.Mode {
	glances := func(c *app.Call) bool { return c.Has("once") && !c.Has("state") }
	renewsAlone := func(c *app.Call) bool { return c.App.Session().RenewsAlone(c.Value("root"), c.Value("trust")) }
	return []app.Mode{
		{On: "show", When: app.With("raw"), Idle: "json lang", Why: "--raw prints the body as it was signed"},
		{On: "show", When: func(c *app.Call) bool { return c.Has("attachments") && !c.Has("json") }, Idle: "lang", Why: "--attachments shows no texts"},
		{On: "history", When: app.With("json"), Idle: "lang", Why: "the JSON has the texts in all their languages"},
		{On: "receipt", When: onlyEntries, Idle: "kind", Why: "an entry's number names one record"},
		{On: "receipt renew, final", When: func(c *app.Call) bool { return !renewsAlone(c) }, Idle: "trust", Why: "the alliance's witnesses make these receipts final"},
		{On: "receipt renew, final", When: func(c *app.Call) bool { return renewsAlone(c) && c.Has("node") }, Idle: "workspace", Why: "--node names the log"},
		{On: "audit", When: func(c *app.Call) bool { return !noArgs(c) }, Idle: "workspace", Why: "the command line names what to audit"},
		{On: "watch", When: app.With("test"), Idle: "root node trust state kind word silence amber red every once json", Why: "--test only sends a sample"},
		{On: "watch", When: app.Without("mail"), Idle: "mail-server mail-from mail-login-file", Why: "it goes with --mail"},
		{On: "watch", When: func(c *app.Call) bool { return glances(c) && c.Has("node trust") }, Idle: "silence", Why: "without --state, one look can't tell how long a lone log was silent"},
		{On: "watch", When: glances, Idle: "word", Why: "without --state, one look tells of no records"},
		{On: "watch", When: app.With("once"), Idle: "every", Why: "--once asks only once"},
		{On: "watch", When: app.With("node trust"), Idle: "amber red", Why: "only a log in an alliance has lights"},
		{On: "changes", When: app.With("by"), Idle: "limit lang", Why: "--by counts all changes, and words none"},
		{On: "query", When: app.With("json"), Idle: "csv", Why: "--json chooses the format"},
		{On: "evidence show", When: app.With("node"), Idle: "root", Why: "the proof is taken from --node unchecked; cityproof evidence verify checks it"},
		{On: "rules, rules export", When: app.With("book shipped version"), Idle: "node trust root workspace as-of", Why: "the book is named, so no register is read"},
		{On: "rules, rules export", When: always, Idle: "organisations-file", Why: "the rule book names no organisation"},
		{On: "findings check", When: app.Without("publish"), Idle: signingFlags + "node grpc trust workspace dir told", Why: "it goes with --publish"},
		{On: "alliance report", When: app.With("json"), Idle: "out pdf partial", Why: "--json writes no file"},
	}
}

func officeModes() []app.Mode {
	inAlliance := func(c *app.Call) bool { return c.App.Profile().UsesAlliance(c.Value("root"), c.Value("trust")) }
	return []app.Mode{
		{On: "keygen", When: func(c *app.Call) bool { return c.Has("public") && namesFile(c) }, Idle: "role label algorithm plain", Why: "the key exists already, and stays as it is"},
		{On: "keygen", When: func(c *app.Call) bool { return c.Has("plain") && !namesFile(c) }, Idle: "passphrase-file", Why: "with --plain the key is NOT encrypted"},
		{On: "new", When: app.Without("from"), Idle: nodeFlags, Why: "it goes with --from"},
		{On: "new", When: always, Idle: "grpc", Why: "the record is read over HTTP"},
		{On: "new", When: inAlliance, Idle: "node trust", Why: "the record is read from the alliance"},
		{On: "validate", When: app.With("rules"), Idle: "expand workspace", Why: "--rules only lists the rules"},
		{On: "withdraw, reinstate", When: namesFile, Idle: "reason", Why: "the reason in the file is published"},
		{On: "approve", When: noArgs, Idle: "yes reject allow-erased", Why: "without a batch's id, the tray is only listed"},
		{On: "approve", When: app.With("reject"), Idle: "yes", Why: "--reject asks nothing"},
		{On: "approve", When: app.With("reject"), Idle: "allow-erased", Why: "--reject publishes nothing"},
		{On: "erase", When: app.With("forget"), Idle: "ground authority citation reason emergency with-notices again all-revisions table dir final wait allow-secrets allow-erased", Why: "--forget erases and publishes nothing"},
		{On: "erase", When: app.Without("column"), Idle: "table", Why: "it goes with --column"},
		{On: "erase", When: func(c *app.Call) bool { return noArgs(c) && c.Has("forget") }, Idle: "yes", Why: "without a record or an id, the stop list is only shown"},
		{On: "complaint tray, complaint erase", When: always, Idle: "grpc", Why: "the tray is reached over HTTP"},
		{On: "import", When: noArgs, Why: "without a format and a file, the formats are only listed",
			Idle: nodeFlags + signingFlags + "workspace out only as mapping encoding retrieved by-city by-others force dry-run reason withdraw withdraw-missing keep confirm same add-words complete"},
		{On: "import", When: app.With("dry-run"), Idle: "yes final wait allow-secrets", Why: "--dry-run signs and publishes nothing"},
		{On: "filing", When: noArgs, Idle: nodeFlags + "workspace lang year drafts force", Why: "without a kind, the kinds are only listed"},
		{On: "filing", When: app.Without("out"), Idle: "force", Why: "it goes with --out"},
		{On: "observe run", When: always, Idle: "allow-secrets allow-erased", Why: "an observer copies what a register has published"},
		{On: "observe try", After: true, When: unused("node"), Idle: nodeFlags, Why: "there was nothing published to compare with, so no node was asked"},
	}
}

func allianceModes() []app.Mode {
	version := func(c *app.Call) int64 { return alliance.VersionIn(c.Args[0]) }
	return []app.Mode{
		{On: "join-request", When: app.Without("config"), Idle: "city alliance", Why: "the invitation's node names the city and the alliance"},
		{On: "join-request", When: app.With("config"), Idle: "yes", Why: "with --config nothing is asked"},
		{On: ownCity, When: app.With("city config"), Idle: "workspace", Why: "the command line names the city"},
		{On: ownCity, After: true, When: func(c *app.Call) bool { return !exists(c.Value("out")) }, Idle: "out", Why: "enough keys have signed, so nothing is left to pass on"},
		{On: "alliance next-root", When: app.With("heads-of"), Idle: "heads", Why: "--heads-of chooses the logs"},
		{On: "alliance replace", When: app.Without("key"), Idle: "yes", Why: "without --key nothing is signed"},
		{On: "alliance sign", When: func(c *app.Call) bool { return !alliance.IsReplacement(c.Args[0]) }, Idle: "leaving", Why: "this file replaces no partner"},
		{On: "alliance sign", When: always, Idle: "reason", Why: "a signature can't add to what the file says"},
		{On: "alliance sign", When: func(c *app.Call) bool { return version(c) < 2 }, Idle: "root", Why: "only a later version of root.json is compared with it"},
		{On: "alliance sign", When: func(c *app.Call) bool { return version(c) > 0 }, Idle: "accept-end", Why: "this file moves no city's log"},
	}
}

// sharedModes hold for every command that has these flags.
func sharedModes() []app.Mode {
	return []app.Mode{
		{When: func(c *app.Call) bool { return c.Value("final") == "false" && c.Path != "erase" }, Idle: "wait", Why: "it goes with --final"},
		{After: true, When: func(c *app.Call) bool { return c.Has("final") && !c.Used("final") }, Idle: "final wait",
			Why: "nothing was published; cityproof receipt renew makes earlier receipts final"},
		{After: true, When: func(c *app.Call) bool { return c.Path != "alliance sign" && !c.Used("root") }, Idle: "root", // That command reads it itself.
			Why: "nothing was checked against this file"},
		{After: true, When: unused("trust"), Idle: "trust", Why: "nothing was checked against this file"},
		{After: true, When: unused("passphrase-file"), Idle: "passphrase-file", Why: "no encrypted key was opened or made"},
		{After: true, When: unused("plain"), Idle: "plain", Why: "no key was made"},
	}
}

func always(*app.Call) bool { return true }

func noArgs(c *app.Call) bool { return len(c.Args) == 0 }

func namesFile(c *app.Call) bool { return !noArgs(c) && exists(c.Args[0]) }

func onlyEntries(c *app.Call) bool {
	return !noArgs(c) && strings.Trim(strings.Join(c.Args, ""), "0123456789") == ""
}

func unused(flag string) func(*app.Call) bool { return func(c *app.Call) bool { return !c.Used(flag) } }

func exists(file string) bool {
	_, err := os.Stat(file)
	return err == nil
}
