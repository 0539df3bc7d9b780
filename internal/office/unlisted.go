package office

import (
	"errors"
	"strings"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// UnlistedKeyHint says what to do about an entry whose signer the trust file does not list.
const UnlistedKeyHint = "an entry is signed by a key that your trust.json does not list. If the city has added an officer " +
	"since you got that file, get a newer trust.json through a channel that you trust, and try again"

// AdviseTrust returns err with UnlistedKeyHint if that is why a node's answer does not verify. It
// returns other errors as they are.
func AdviseTrust(err error) error {
	if !errors.As(err, new(*client.UnverifiedError)) || !isUnlistedKey(err) {
		return err
	}
	return Refusal.With(CompareTrust, err, UnlistedKeyHint+". Anything that you sent may have arrived. If the city is in an alliance, use --root instead")
}

// isUnlistedKey reports whether err says that an entry's signer is not among the trusted keys. A
// key that is known to have ended does not count, because no newer trust file would help.
func isUnlistedKey(err error) bool {
	return errors.Is(err, declaration.ErrUnknownKey) && strings.Contains(err.Error(), declaration.ErrUnknownKey.Error())
}
