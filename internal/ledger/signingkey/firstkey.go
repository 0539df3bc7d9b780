package signingkey

import (
	"encoding/hex"
	"errors"
	"io/fs"
)

// firstKeyFile names the log key that a new state directory was made with.
const firstKeyFile = "firstkey"

// ErrOtherKeys means that older keys were put beside a new state directory, as after reinstalling a lost machine.
var ErrOtherKeys = errors.New("the state directory was made for other log keys, so what these keys have signed is not known here, and signing could make a second history. " +
	"In an alliance, remove this state directory and start the node: it asks the witnesses. A lone city must begin another log (cityproof-node init in another folder). " +
	"Only if these keys have never signed anything, say so: cityproof-node adopt --config FILE --yes-the-other-copy-is-destroyed")

// MadeFor records the Ed25519 log key that was generated with this directory. No other key may sign the first head.
func (s *State) MadeFor(key *Key) error {
	return replace(s.root, firstKeyFile, []byte(firstKeyText(key)))
}

func firstKeyText(key *Key) string { return hex.EncodeToString(key.Public()) + "\n" }

// checkFirstKey makes the directory foreign if nothing is signed yet and it was made for another key. After that,
// lastsigned tells which keys belong to it.
func (s *State) checkFirstKey(key *Key) error {
	if s.foreign != nil || s.Last() != nil {
		return nil
	}
	b, err := s.root.ReadFile(firstKeyFile)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err == nil && string(b) != firstKeyText(key) {
		s.foreign = ErrOtherKeys
	}
	return err
}

// forgetFirstKey lets any key sign the first head. It reports whether that changed anything.
func (s *State) forgetFirstKey() (bool, error) {
	if s.last != nil {
		return false, nil
	}
	err := s.root.Remove(firstKeyFile)
	if errors.Is(err, fs.ErrNotExist) {
		return false, nil
	}
	return true, errors.Join(err, s.syncFile("."))
}
