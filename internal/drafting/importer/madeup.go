package importer

import (
	"strings"

	"github.com/cityproof/cityproof/internal/register/table"
)

// This file tells what a made-up source id betrays. Anybody can import guesses until one gives the same digest.

// IsMadeOf reports whether a made-up source id is the digest of no more than an organisation, a name,
// and the id that it shows. Otherwise it may be that of any cell of its row.
func IsMadeOf(sourceID, organisation, name string) bool {
	at := strings.LastIndex(sourceID, "#")
	id, isTables := strings.CutPrefix(sourceID[:max(at, 0)], Table+":")
	return isTables && sourceID[at+1:] == digest(table.Key(organisation), id, table.Key(name))
}

// HasDigest reports whether a nickname has a digest of a source id, as that of a name in another script has.
func HasDigest(nickname, sourceID string) bool {
	return strings.Contains(nickname, digest(strings.TrimPrefix(sourceID, Table+":"))[:6])
}
