package app

import (
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/cityproof/cityproof/internal/register/words"
)

// Completions has what the shell offers. A key is a command without the program's name, for its
// arguments, or a flag as in "export --format", or "--lang" for that flag of any other command.
type Completions map[string]cobra.CompletionFunc

// Values offers a fixed list.
func Values[T ~string](values ...T) cobra.CompletionFunc {
	offered := make([]string, len(values))
	for i, v := range values {
		offered[i] = string(v)
	}
	return cobra.FixedCompletions(offered, cobra.ShellCompDirectiveNoFileComp)
}

// Files offers the files with some endings, which have no dot.
func Files(endings ...string) cobra.CompletionFunc {
	return cobra.FixedCompletions(endings, cobra.ShellCompDirectiveFilterFileExt)
}

// Complete gives a program its own completions and those that both programs share, if args are a
// shell's question. Cobra keeps them in a global table, so no other run should pay for them.
func Complete(program *cobra.Command, args []string, own func() Completions) {
	if len(args) == 0 || !strings.HasPrefix(args[0], cobra.ShellCompRequestCmd) {
		return
	}
	all := own()
	all["--lang"] = Values(words.Tags()...)
	all["--language"] = all["--lang"]
	all["--root"] = Files("json")
	all["--trust"] = Files("json")
	all["--key"] = Files("key")
	all["--config"] = Files("yaml")
	all["--dir"] = cobra.FixedCompletions(nil, cobra.ShellCompDirectiveFilterDirs)
	all.apply(program)
}

func (c Completions) apply(cmd *cobra.Command) {
	_, path, _ := strings.Cut(cmd.CommandPath(), " ")
	if offer := c[path]; offer != nil {
		cmd.ValidArgsFunction = offer
	}
	cmd.Flags().VisitAll(func(f *pflag.Flag) {
		offer := c[path+" --"+f.Name]
		if offer == nil {
			offer = c["--"+f.Name]
		}
		if offer != nil {
			_ = cmd.RegisterFlagCompletionFunc(f.Name, offer) // It fails only if the flag has an offer already.
		}
	})
	for _, below := range cmd.Commands() {
		c.apply(below)
	}
}
