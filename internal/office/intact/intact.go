package intact

import (
	"encoding/json"
	"encoding/pem"
	"errors"
	"fmt"
	"path"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/drafting/update"
	"github.com/cityproof/cityproof/internal/ground/textfile"
	"github.com/cityproof/cityproof/internal/ledger/cardfile"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/ledger/stopfile"
	"github.com/cityproof/cityproof/internal/office/workspace"
	"github.com/cityproof/cityproof/internal/register/card"
	"github.com/cityproof/cityproof/internal/register/stoplist"
)

// ErrDamaged says that the programs can't read a file.
var ErrDamaged = errors.New("is damaged")

// form is what the files must look like whose names match a pattern.
type form struct {
	pattern string
	isWhole func(name string, content []byte) bool
}

// forms are those below a served city's folder, and those below a pilot's. Any other node's folder is like a pilot's node/.
var forms = []form{
	{"people.json", isJSON},
	{"homes/*/invitation.json", isJSON},
	{"homes/*/.config/cityproof/*.json", isJSON},
	{"homes/*/.config/cityproof/*.key", isKey},
	{"workspace/" + update.MemoryFile, isJSON},
	{"workspace/" + workspace.ChoicesFile, isJSON},
	{"workspace/" + workspace.StopListPrefix + "*", isStopList},

	{"node/admission.json", isJSON},
	{"node/root.json", isJSON},
	{"node/root.*.json", isJSON},
	{"node/trust.json", isJSON},
	{"node/keys/*.key", isKey},
	{"node/keys/invitations", isInvitations},
	{"node/registry/keys/*.key", isKey},
	{"node/data-tray*/" + stopfile.TrayPrefix + "*", isStopList},
	{"node/data-tray*/" + cardfile.TrayPrefix + "*/*", isCard},
	{"cities/*/data-tray/" + stopfile.TrayPrefix + "*", isStopList},
	{"cities/*/data-tray/" + cardfile.TrayPrefix + "*/*", isCard},
	{"cities/*/root.json", isJSON},
	{"cities/*/trust.json", isJSON},
	{"cities/*/keys/*.key", isKey},
	{"cities/*/keys/invitations", isInvitations},
	{"secretariat/root*.json", isJSON},
	{"secretariat/" + workspace.StopListPrefix + "*", isStopList},
}

func formOf(name string) *form {
	for i, f := range forms {
		matches, _ := path.Match(f.pattern, name) // The patterns are well formed.
		matchesInNode, _ := path.Match(f.pattern, "node/"+name)
		if matches || matchesInNode {
			return &forms[i]
		}
	}
	return nil
}

// Judges reports whether Check looks at a file. Its name is the path, with slashes, below the folder
// of a pilot, of another node, or of a served city.
func Judges(name string) bool { return formOf(name) != nil }

// Check returns ErrDamaged if the content does not have the form that its name asks for. The error
// calls the file by its place on the disk.
func Check(name, place string, content []byte) error {
	if f := formOf(name); f != nil && !f.isWhole(name, content) {
		return fmt.Errorf("%s %w", place, ErrDamaged)
	}
	return nil
}

func isJSON(_ string, content []byte) bool { return json.Valid(textfile.Trim(content)) }

// isKey also takes a PEM block, which is the form of an encrypted key and of a certificate's.
func isKey(_ string, content []byte) bool {
	content = textfile.Lines(content)
	if block, _ := pem.Decode(content); block != nil {
		return true
	}
	_, err := signingkey.Parse(content)
	return err == nil
}

func isStopList(name string, content []byte) bool {
	_, city, _ := strings.Cut(path.Base(name), stopfile.TrayPrefix) // The name of a folder's copy has that too.
	if strings.Contains(city, ".") {                                // It was set aside, or is being written.
		return true
	}
	_, err := stoplist.Parse(city, content)
	return err == nil
}

func isCard(name string, content []byte) bool {
	city := strings.TrimPrefix(path.Base(path.Dir(name)), cardfile.TrayPrefix)
	_, err := card.ParseStored(city, card.ID(path.Base(name)), content)
	return err == nil
}

// isInvitations wants lines of a word and a time, and after "used" also a key.
func isInvitations(_ string, content []byte) bool {
	for line := range strings.Lines(string(textfile.Decode(content))) {
		fields := strings.Fields(line)
		if len(fields) < 2 || fields[0] == "used" && len(fields) < 3 {
			return false
		}
		if _, err := time.Parse(time.RFC3339Nano, fields[1]); err != nil {
			return false
		}
	}
	return len(content) > 0
}
