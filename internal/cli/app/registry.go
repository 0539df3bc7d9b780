package app

import (
	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/cityproof/cityproof/internal/alliance/logtime"
)

// Thresholds holds the flags that set how long a log may be silent before it shows amber or red.
type Thresholds struct{ logtime.Thresholds }

// Flags adds the flags to cmd.
func (t *Thresholds) Flags(cmd *cobra.Command) {
	cmd.Flags().DurationVar(&t.Amber, "amber", logtime.Default.Amber, "show a log amber after this much silence; unless this is given, a log that anchors twice a day has 14h")
	t.Quiet = logtime.Default.Quiet
	amber := cmd.Flags().Lookup("amber")
	amber.Value = amberFlag{amber.Value, t}
	cmd.Flags().DurationVar(&t.Red, "red", logtime.Default.Red, "show a log red after this much silence")
}

// amberFlag makes a given --amber hold for quiet logs too.
type amberFlag struct {
	pflag.Value
	of *Thresholds
}

// Set implements pflag.Value.
func (f amberFlag) Set(text string) error {
	f.of.Quiet = 0
	return f.Value.Set(text)
}
