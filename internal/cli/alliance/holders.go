package alliance

import (
	"crypto/ed25519"
	"os"
	"path/filepath"
	"slices"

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

func publicKey(text string) (ed25519.PublicKey, error) {
	key, err := membership.ParsePublicKey(text)
	if err != nil {
		return nil, app.Usage(err, "cityproof keygen FILE --public prints it: 44 characters")
	}
	return key, nil
}
