package cli

import (
	"cmp"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/office/profile"
)

// before has a command, and those below it, call prepare before they run. The last to be added comes first.
func before(a *app.App, cmd *cobra.Command, prepare func(*commandLine) error) {
	for _, below := range cmd.Commands() {
		before(a, below, prepare)
	}
	run := cmd.RunE
	if run == nil {
		return
	}
	cmd.RunE = func(called *cobra.Command, args []string) error {
		_, name, _ := strings.Cut(cmd.CommandPath(), " ")
		l := &commandLine{a: a, cmd: called, name: name, args: args}
		if err := prepare(l); err != nil {
			return err
		}
		return run(called, l.args)
	}
}

// takes reports whether the command has a flag of that name for one text.
func (l *commandLine) takes(name string) bool {
	f := l.cmd.Flags().Lookup(name)
	return f != nil && f.Value.Type() == "string"
}

// takeUsedCity lets a command read the lone city that cityproof use has saved, if nothing names another.
// One that signs never gets it: drafts must not go to a city that the user has only read.
func (l *commandLine) takeUsedCity() error {
	if !l.takes("trust") || l.takes("key") || l.flag("node")+l.flag("grpc")+l.flag("trust")+l.flag("root") != "" {
		return nil
	}
	node := l.a.Session().UsedCity()
	if node == "" || l.flag("workspace") != "" || app.NearestWorkspace(".") != "" {
		return nil
	}
	if l.name == "audit" && len(l.args) == 0 {
		l.args = []string{node}
	}
	if !l.takes("node") {
		return nil
	}
	return l.cmd.Flags().Lookup("node").Value.Set(node)
}

// takeSecretariat supplies --root and --key in the workspace that a pilot has made for its secretariat.
// Anybody can send such a folder, so the user's own settings come first, and each use is told.
func (l *commandLine) takeSecretariat() error {
	if !l.takes("root") || l.cmd.Hidden || l.judgesFiles() || l.flag("trust")+l.flag("node") != "" || l.cmd.Flags().Changed("last") {
		return nil
	}
	near := "."
	if l.takes("key") && l.name != "import" && len(l.args) > 0 && exists(l.args[0]) {
		near = l.args[0]
	}
	workspace := cmp.Or(l.flag("workspace"), app.NearestWorkspace(near))
	rootFile := filepath.Join(filepath.Dir(workspace), "root.json")
	keyFile := filepath.Join(filepath.Dir(workspace), "keys", "officer-1.key")
	if workspace == "" || !exists(rootFile) || !exists(keyFile) {
		return nil
	}
	if !l.follows(rootFile) {
		if err := l.supply("root", rootFile, "root.json", "trust.json"); err != nil {
			return err
		}
	}
	return l.supply("key", keyFile, "publisher.key")
}

// judgesFiles reports whether the command checks files, which may have come together with a false root.json.
func (l *commandLine) judgesFiles() bool {
	if l.name == "audit" {
		return slices.ContainsFunc(l.args, exists) || l.cmd.Flags().Changed("from")
	}
	return slices.Contains([]string{"verify", "evidence verify", "complaint check", "alliance sign"}, l.name)
}

// follows reports whether cityproof use has saved a version of the alliance that a root.json names.
func (l *commandLine) follows(rootFile string) bool {
	saved, err := profile.ReadRoot(l.a.Profile().ConfigFile("root.json"))
	if err != nil {
		return false
	}
	named, err := profile.ReadRoot(rootFile)
	return err == nil && named.Terms.Alliance == saved.Terms.Alliance
}

// supply gives a file to an empty flag, unless the user has one of some settings.
func (l *commandLine) supply(flag, file string, settings ...string) error {
	if !l.takes(flag) || l.flag(flag) != "" {
		return nil
	}
	typed := "--" + flag + " " + term.Line(app.ShellWord(file))
	for _, name := range settings {
		if exists(l.a.Profile().ConfigFile(name)) {
			l.a.Note("note: using the %s of your settings. For the secretariat's, add %s", name, typed)
			return nil
		}
	}
	l.a.Note("note: this folder supplies %s", typed)
	return l.cmd.Flags().Lookup(flag).Value.Set(file)
}
