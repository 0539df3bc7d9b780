// A page of the desk with all details of a large record has more than the default 1,000 fields.
//go:debug multipartmaxparts=20000

package main

import (
	"os"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/cli"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/launch"
)

func main() {
	bringCertificates()
	cobra.MousetrapHelpText = "" // Cobra would otherwise refuse to be started by Windows' Explorer.
	a := app.Process()
	ctx, stop := a.WatchInterrupts()
	code := cli.Run(ctx, a, launch.Observe(a.Terminal))
	stop()
	os.Exit(code)
}
