package app

import (
	"fmt"
	"os"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/register/table"
)

// ReadTable reads a table's file of at most limit bytes, unless a GIS has its last edits in another.
func ReadTable(file string, limit int64) ([]byte, error) {
	sizeOf := func(name string) int64 {
		info, err := os.Stat(name)
		if err != nil {
			return 0
		}
		return info.Size()
	}
	if table.IsOpen(file, sizeOf) {
		return nil, Usage(table.ErrOpen, table.KeepEdits)
	}
	return ReadLimited(file, limit)
}

// EncodingFlag adds --encoding to a command that reads a table.
func EncodingFlag(cmd *cobra.Command, name *string) {
	cmd.Flags().StringVar(name, "encoding", "", "`name` of the table's encoding, such as cp1252, if it is not UTF-8")
}

// EncodingHint lists the offers for a file whose encoding has no name, each as its flag.
func EncodingHint(offers []table.Reading) string {
	hint := "add the flag that shows the file's words rightly:"
	for _, offer := range offers {
		hint += fmt.Sprintf("\n  --encoding %-9s  %s", offer.Value, term.Line(offer.Example))
	}
	return hint + "\nIf none shows them all rightly, save the file again as UTF-8"
}
