package check

import (
	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/cli/app"
)

// Commands returns the commands of this package. An audit of an alliance as of a day ends with scorer.
func Commands(a *app.App, scorer Scorer) []*cobra.Command {
	return []*cobra.Command{
		showCommand(a),
		historyCommand(a),
		verifyCommand(a),
		receiptCommand(a),
		auditCommand(a, scorer),
		watchCommand(a),
		searchCommand(a),
		changesCommand(a),
		diffCommand(a),
		queryCommand(a),
		exportCommand(a),
		dossierCommand(a),
		archiveCommand(a),
		evidenceCommand(a),
	}
}
