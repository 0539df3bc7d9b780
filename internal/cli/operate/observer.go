package operate

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/folder"
)

const observerRecord = `# This says that the member is no city. Change the language if the name is not English.
# Once it is admitted, its officer runs in this folder:
#   %s
member: %s
kind: observer
name: %q
languages: [en]
`

const publishObserverRecord = "cityproof publish member.yaml --root root.json --key ../officer-1.key"

// leaveObserverRecord writes all that the officer of an alliance's new partner needs to say that it is no city.
// A request to join can't say that, and only the partners of the crossing are exempt without it.
func leaveObserverRecord(a *app.App, dir, name string, own config.Member) error {
	newest, err := folder.NewestRoot(own)
	if err != nil || newest.IsPilot() {
		return err
	}
	dir = filepath.Join(dir, "observer")
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return err
	}
	if err := folder.WriteRoot(filepath.Join(dir, "root.json"), newest); err != nil {
		return err
	}
	country, _, _ := strings.Cut(own.City, "-")
	workspace := fmt.Appendf(nil, "city: %s\nnode: %q\ncountry: %q\nlanguage: en\n", own.City, own.URL, strings.ToUpper(country))
	if err := app.WriteFile(filepath.Join(dir, shorthand.WorkspaceFile), workspace); err != nil {
		return err
	}
	if err := app.WriteFile(filepath.Join(dir, "member.yaml"), fmt.Appendf(nil, observerRecord, publishObserverRecord, own.City, name)); err != nil {
		return err
	}
	a.Say("%s", a.Fit("The rules will take "+own.City+" for a city. If it is none, your officer runs this in "+dir+" once it is admitted, or in a copy of that folder with her own --key:"))
	a.Say("  %s", publishObserverRecord)
	return nil
}
