package backup

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/node/condition"
	"github.com/cityproof/cityproof/internal/node/rescue"
)

// rootKeyChoice finds the pilot's own root keys among the saved ones. A file with a passphrase does not
// show whose key it holds, so the pilot saves each that it sees, and only a restore or a check can tell.
type rootKeyChoice struct {
	store      *store
	sheet      *Sheet
	newest     *root.Root
	passphrase signingkey.Passphrase
	// dir has the newest copies unpacked.
	dir, scratch string
}

// choose puts an older copy in the place of each root key that is not the pilot's, and says what it
// has done. Where no copy of a key that is needed fits, the newest stays, and is refused later.
func (c rootKeyChoice) choose() (said []string, _ error) {
	for n := 1; c.newest != nil && !c.newest.IsGrown(); n++ {
		name := rescue.RootKeyName(n)
		file := filepath.Join(c.dir, rootKeysDir, name)
		versions, isNeeded := c.store.list.versionsOf(name, c.sheet.recipient()), n <= rescue.RootKeysNeeded(c.newest)
		if len(versions) == 0 || !exists(file) {
			break
		}
		if len(versions) == 1 && isNeeded || c.fits(file) {
			continue
		}
		older, err := c.takeOlder(versions[1:], name, file)
		if err != nil {
			return nil, err
		}
		why := fmt.Sprintf("The %s that was saved at %s is not this pilot's, or was not opened", name, condition.Time(versions[0].Made))
		if older != nil {
			said = append(said, fmt.Sprintf("%s. The one of %s is taken, with the passphrase that it had then.", why, condition.Time(older.Made)))
		} else if !isNeeded {
			said = append(said, fmt.Sprintf("%s. A restore does without it, and names it %s.unused.", why, name))
			if err := os.Rename(file, file+".unused"); err != nil {
				return nil, err
			}
		}
	}
	return said, nil
}

func (c rootKeyChoice) fits(file string) bool {
	key, err := signingkey.ReadFile(file, c.passphrase)
	return err == nil && rescue.IsRootKeyOf(c.newest, key)
}

// takeOlder replaces file from the first of the copies whose key fits, and returns that copy, or nil.
func (c rootKeyChoice) takeOlder(copies []saved, name, file string) (*saved, error) {
	for _, older := range copies {
		dir := filepath.Join(c.scratch, "older-"+older.File)
		err := c.store.unpackKeys([]saved{older}, c.sheet, dir, c.scratch)
		if errors.Is(err, errAltered) || errors.Is(err, fs.ErrNotExist) {
			continue
		}
		if err != nil {
			return nil, err
		}
		if found := filepath.Join(dir, rootKeysDir, name); c.fits(found) {
			return &older, os.Rename(found, file)
		}
	}
	return nil, nil //nolint:nilnil // None fits.
}

// versionsOf returns the copies for a recipient that have a file of root keys, the newest first. It
// leaves out those that repeat the newest.
func (l list) versionsOf(name, recipient string) (versions []saved) {
	for _, c := range slices.Backward(l.Copies) {
		isRepeated := len(versions) > 0 && versions[0].Keys[name] == c.Keys[name]
		if c.Keys[name] != "" && c.Recipient == recipient && !isRepeated {
			versions = append(versions, c)
		}
	}
	return versions
}
