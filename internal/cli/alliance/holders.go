package alliance

import (
	"crypto/ed25519"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/office/membership"
)

// holdersFolders returns where the holders' ids may lie: beside --root, and in the workspace or else here.
func holdersFolders(rootFile string) []string {
	return []string{filepath.Dir(rootFile), filepath.Dir(app.NearestWorkspace("."))}
}

// holdersFolder returns the folder that gets new holders' ids: the one that has some, or else the workspace.
func holdersFolder(rootFile string) string {
	folders := holdersFolders(rootFile)
	for _, folder := range slices.Backward(folders) {
		if _, err := os.Lstat(filepath.Join(folder, membership.HoldersFile)); err == nil {
			return folder
		}
	}
	return folders[len(folders)-1]
}

// knownHolders returns the holders that are on file, and those that the registry tells if in is not nil.
func knownHolders(a *app.App, rootFile string, in *roster.Roster) membership.Holders {
	holders, err := membership.ReadHolders(holdersFolders(rootFile)...)
	if err != nil {
		a.Note("%s", a.Fit("warning: the root keys' holders are not named: "+term.Line(err.Error())))
		holders = membership.Holders{}
	}
	if in != nil {
		holders.Learn(in)
	}
	return holders
}

// SayHolders lists the root keys of a version, if any of their holders is known.
func SayHolders(a *app.App, v *root.Root, holders membership.Holders) {
	if !slices.ContainsFunc(v.Keys, func(key ed25519.PublicKey) bool { return holders.Of(key) != "" }) {
		return
	}
	var rows [][]string
	for _, key := range v.Keys {
		rows = append(rows, []string{"  root key", holders.Name(key)})
	}
	term.Table(a.Out, rows, a.Width())
}

// warnOfKeptKeys says that a witness goes while nobody's root key does.
func warnOfKeptKeys(a *app.App, prev, v *root.Root, holders membership.Holders) {
	var gone []string
	for _, w := range prev.Witnesses {
		if v.Witness(w.Member) == nil {
			gone = append(gone, w.Member)
		}
	}
	var kept []string
	for _, key := range v.Keys {
		if slices.Contains(gone, holders.Of(key)) {
			kept = append(kept, holders.Of(key))
		}
	}
	dropsKey := slices.ContainsFunc(prev.Keys, func(key ed25519.PublicKey) bool { return !membership.HasRootKey(v, key) })
	const advice = " cityproof alliance replace changes a partner with its root key, and --root-key names all keys anew."
	switch {
	case len(kept) > 0:
		a.Note("%s", a.Fit("warning: no longer a witness, but still the holder of a root key: "+strings.Join(kept, ", ")+"."+advice))
	case len(gone) > 0 && !dropsKey:
		a.Note("%s", a.Fit("warning: the root keys stay as they were, so whoever holds one at "+strings.Join(gone, ", ")+" keeps it."+advice))
	}
}

func publicKey(text string) (ed25519.PublicKey, error) {
	key, err := membership.ParsePublicKey(text)
	if err != nil {
		return nil, app.Usage(err, "cityproof keygen FILE --public prints it: 44 characters")
	}
	return key, nil
}
