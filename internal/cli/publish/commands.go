package publish

import (
	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/cli/app"
)

// Commands returns the commands of this package.
func Commands(a *app.App) []*cobra.Command {
	return []*cobra.Command{
		tryCommand(a),
		deskCommand(a),
		desksCommand(a),
		keygenCommand(a),
		newCommand(a),
		codesCommand(a),
		schemaCommand(a),
		fmtCommand(a),
		validateCommand(a),
		publishCommand(a),
		amendCommand(a),
		withdrawCommand(a),
		reinstateCommand(a),
		approveCommand(a),
		revealCommand(a),
		eraseCommand(a),
		erasuresCommand(a),
		resendCommand(a),
		importCommand(a),
		filingCommand(a),
		observeCommand(a),
	}
}
