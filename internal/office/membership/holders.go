package membership

import (
	"crypto/ed25519"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"strings"

	registryv1 "github.com/cityproof/cityproof/api/cityproof/registry/v1"
	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/ground/textfile"
	"github.com/cityproof/cityproof/internal/ground/userfile"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// rootKeyPrefix begins the reason of a request to join that carries a root key. The reason is signed
// with the rest, and released programs refuse an act with any new field.
const rootKeyPrefix = "Root key: "

// RootKeyReason returns the reason with which a request to join carries a public root key.
func RootKeyReason(key ed25519.PublicKey) string { return rootKeyPrefix + keyText(key) }

// RootKeyOf returns the root key that a request to join carries, or nil. It verifies no signature.
func RootKeyOf(request *registryv1.Act) ed25519.PublicKey {
	text, carries := strings.CutPrefix(request.GetReason(), rootKeyPrefix)
	if !carries || request.GetKind() != act.Admit {
		return nil
	}
	key, _ := ParsePublicKey(text) // Any other reason is only words.
	return key
}

// ParsePublicKey reads an Ed25519 key as cityproof keygen prints it.
func ParsePublicKey(text string) (ed25519.PublicKey, error) {
	key, err := base64.StdEncoding.Strict().DecodeString(text)
	if err == nil {
		err = checkpoint.CheckEd25519Key(key)
	}
	if err != nil {
		return nil, fmt.Errorf("%q is not a public key: %w", text, err)
	}
	return key, nil
}

func keyText(key ed25519.PublicKey) string { return base64.StdEncoding.EncodeToString(key) }

// Holders has the id of the member that holds a root key, by that key in base64. root.json does not
// say it, so it is a note for people, and no verdict rests on it.
type Holders map[string]string

// HoldersFile is the name of the Holders in the secretariat's folder.
const HoldersFile = "root-holders.json"

const maxHoldersFile = 1 << 20

// ReadHolders reads the HoldersFile of each folder that has one. A later folder overrides an earlier one.
func ReadHolders(folders ...string) (Holders, error) {
	all := Holders{}
	for _, folder := range folders {
		file := filepath.Join(folder, HoldersFile)
		if _, err := os.Lstat(file); errors.Is(err, fs.ErrPermission) { // The folder can't be entered, as /root after runuser.
			continue
		}
		text, err := userfile.ReadText(file, maxHoldersFile)
		if errors.Is(err, fs.ErrNotExist) {
			continue
		}
		if err != nil {
			return nil, err
		}
		var some Holders
		if err := json.Unmarshal(textfile.Trim(text), &some); err != nil {
			return nil, fmt.Errorf("reading %s: %w", file, err)
		}
		for _, id := range some {
			if err := declaration.CheckMemberID(id); err != nil {
				return nil, fmt.Errorf("reading %s: %w", file, err)
			}
		}
		maps.Copy(all, some)
	}
	return all, nil
}

// Save adds the holders to a folder's HoldersFile.
func (h Holders) Save(folder string) error {
	all, err := ReadHolders(folder)
	if err != nil {
		return err
	}
	maps.Copy(all, h)
	text, err := json.MarshalIndent(all, "", "  ")
	if err != nil {
		return err
	}
	return durable.WriteFile(filepath.Join(folder, HoldersFile), append(text, '\n'), 0o644)
}

// Of returns the id of a key's holder, or "".
func (h Holders) Of(key ed25519.PublicKey) string { return h[keyText(key)] }

// Set notes who holds a key.
func (h Holders) Set(key ed25519.PublicKey, id string) { h[keyText(key)] = id }

// In returns the holders of a version's keys.
func (h Holders) In(v *root.Root) Holders {
	some := Holders{}
	for _, key := range v.Keys {
		if id := h.Of(key); id != "" {
			some.Set(key, id)
		}
	}
	return some
}

// Name is KeyName with the holder, if that is known.
func (h Holders) Name(key ed25519.PublicKey) string {
	if id := h.Of(key); id != "" {
		return KeyName(key) + " of " + id
	}
	return KeyName(key)
}

// Learn adds the keys that today's witnesses have brought, where their admission is still their last
// act. A key that has a holder keeps it, and one that two of them claim gets none.
func (h Holders) Learn(r *roster.Roster) {
	claims := map[string][]string{}
	for _, w := range r.Root().Witnesses {
		if m := r.Member(w.Member); m != nil && RootKeyOf(m.Act) != nil {
			text := keyText(RootKeyOf(m.Act))
			claims[text] = append(claims[text], m.ID())
		}
	}
	for text, ids := range claims {
		if len(ids) == 1 && h[text] == "" {
			h[text] = ids[0]
		}
	}
}
