package alliance

import (
	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/cli/app"
)

// Commands returns the commands of this package. more are added to "cityproof alliance".
func Commands(a *app.App, more ...*cobra.Command) []*cobra.Command {
	return []*cobra.Command{
		useCommand(a),
		keyCommand(a),
		joinRequestCommand(a),
		memberCommand(a),
		allianceCommand(a, more),
	}
}
