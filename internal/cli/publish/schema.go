package publish

import (
	"bytes"
	"os"
	"path/filepath"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/drafting/shorthand"
)

// schemaLine tells an editor where the schema of a file is.
const schemaLine = "# yaml-language-server: $schema=./" + shorthand.SchemaFile + "\n"

func schemaCommand(a *app.App) *cobra.Command {
	return &cobra.Command{
		Use:   "schema",
		Short: "Print the JSON Schema of declaration files, for editors",
		Long: `Prints a JSON Schema with which an editor completes and checks a file while you
type. cityproof new CASE FILE sets this up. For another file, save the schema
beside it and begin the file with this line:

  ` + schemaLine,
		Example: "  cityproof schema > " + shorthand.SchemaFile,
		Args:    cobra.NoArgs,
		RunE: func(*cobra.Command, []string) error {
			schema, err := shorthand.Schema()
			if err == nil {
				_, err = a.Out.Write(schema)
			}
			return err
		},
	}
}

// writeSchemaBeside writes the schema into the folder of file, unless it is there and current.
func writeSchemaBeside(file string) error {
	schema, err := shorthand.Schema()
	if err != nil {
		return err
	}
	path := filepath.Join(filepath.Dir(file), shorthand.SchemaFile)
	if old, err := os.ReadFile(path); err == nil && bytes.Equal(old, schema) {
		return nil
	}
	return app.WriteFile(path, schema)
}
