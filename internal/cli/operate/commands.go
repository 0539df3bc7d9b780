package operate

import (
	"context"
	"errors"
	"io/fs"
	"path/filepath"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/help"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/register/table"
)

// Main runs cityproof-node with args, which exclude the program's name, and returns the exit
// code. extra holds commands from packages that this one may not import.
func Main(ctx context.Context, a *app.App, args []string, extra ...*cobra.Command) int {
	cmd := &cobra.Command{
		Use:   "cityproof-node",
		Short: "One city's node: publishes signed declarations in a log that anybody can check",
		Long: `cityproof-node runs one city's node, which publishes signed declarations in a
log that anybody can check.` + app.AboutManual,
		Example: `  cityproof-node demo --once
  cityproof-node init --city xx-test --url http://localhost:8080 --dir node
  cityproof-node run --config node/node.yaml`,
	}
	cmd.SetHelpCommand(help.Command(a))
	cmd.AddCommand(runCommand(a), checkCommand(a), initCommand(a), keysCommand(a), publisherCommand(a),
		fsckCommand(a), backupCommand(), checkBackupsCommand(a), restoreCommand(a), adoptCommand(a), moveStoreCommand(a), witnessesCommand(a), hostCommand(a))
	cmd.AddCommand(pilotCommand(a), leavePilotCommand(a), movePilotCommand(a), inviteCommand(a), testAlertsCommand(a))
	cmd.AddCommand(followCommand(a), vouchCommand(a), growCommand(a), recoverHostCommand(a))
	cmd.AddCommand(setBackupCommand(a), statusCommand(a))
	cmd.AddCommand(extra...)
	a.ListCommands(cmd)
	app.Complete(cmd, args, completions)
	return a.Execute(ctx, cmd, args, explain, modes()...)
}

// modes lists where flags do nothing.
func modes() []app.Mode {
	return []app.Mode{
		{On: "init", When: app.Without("join"), Idle: "no-start yes fingerprint", Why: "it goes with --join"},
		{On: "init", When: app.With("registry"), Idle: "yes fingerprint", Why: "the registry's own node fetches no root.json"},
		{On: "init", When: app.With("fingerprint"), Idle: "yes", Why: "root.json must have the --fingerprint"},
		{On: "init", When: app.With("join alliance registry"), Idle: "publisher", Why: "in an alliance the registry says who may publish, whatever trust.json lists"},
		{On: "pilot", When: app.With("plain"), Idle: "passphrase-file", Why: "--plain makes keys without a passphrase"},
		{On: "follow", When: app.Without("name"), Idle: "plain passphrase-file", Why: "it goes with --name"},
		{On: "follow", When: app.With("plain"), Idle: "passphrase-file", Why: "--plain makes keys without a passphrase"},
		{On: "follow", When: app.With("fingerprint"), Idle: "yes", Why: "root.json must have the --fingerprint"},
		{On: "vouch", When: app.Without("key"), Idle: "passphrase-file", Why: "it goes with --key"},
		{On: "grow", When: app.Without("check"), Idle: "json", Why: "it goes with --check"},
		{On: "grow", When: app.With("check finish thaw"), Idle: "out passphrase-file yes", Why: "nothing is drafted"},
		{On: "grow", When: app.With("finish thaw"), Idle: "grpc root-key secretariat-key", Why: "nothing is drafted"},
		{On: "restore", When: app.Without("after-loss dir"), Idle: "url passphrase-file json", Why: "it goes with --after-loss"},
		{On: "restore", When: app.Without("dir"), Idle: "sheet desks-of root-keys logs-from", Why: "it goes with --dir"},
		{On: "restore", When: app.With("dir"), Idle: "config city take-unsigned", Why: "--dir restores all that the backup has, with its settings"},
		{On: "pilot", When: app.Without("backup"), Idle: "sheet", Why: "it goes with --backup"},
		{On: "restore", When: app.With("after-loss"), Idle: "city take-unsigned", Why: "--after-loss restores all that the backup has"},
		{On: "invite", When: app.Without("remind table"), Idle: "lang", Why: "it goes with --remind or --table"},
		{On: "host", When: app.Without("remind"), Idle: "lang", Why: "it goes with --remind"},
		{On: "witnesses", When: app.Without("request"), Idle: "contact list", Why: "it goes with --request"},
	}
}

// completions lists the values that a shell offers.
func completions() app.Completions {
	return app.Completions{
		"move-store --to": app.Values("trillian", "embedded"),
		"invite --table":  app.Files(table.Endings()...),
	}
}

// explain returns the exit code and the hint for an error.
func explain(err error) (code int, hint string) {
	if errors.As(err, new(*office.Error)) {
		return app.Explain(err)
	}
	if missing, ok := errors.AsType[*fs.PathError](err); ok && errors.Is(err, fs.ErrNotExist) && filepath.Base(missing.Path) == "node.yaml" {
		return app.ExitFalse, "name the node's node.yaml with --config; a pilot's is DIR/node/node.yaml. cityproof-node init makes a new node, and cityproof-node pilot a new pilot"
	}
	return app.ExitFalse, ""
}

// configFlag adds --config, which most commands need.
func configFlag(cmd *cobra.Command) *string {
	return cmd.Flags().String("config", "node.yaml", "configuration `file`")
}
