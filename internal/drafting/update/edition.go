package update

import "hash/crc32"

// editionsOfVersion is how many values of Edition one version of a card can have.
const editionsOfVersion = 10_000

// Edition returns the `version` with which a mapping replaces the card, or 0 if that is not stored. A restore
// makes a card count from an earlier version again, so its last four digits stand for the decisions, and for
// whether they are confirmed. A line that was written before the loss then confirms and replaces nothing else.
func (k *Card) Edition() uint64 {
	if k.Version == 0 {
		return 0
	}
	sum := uint64(crc32.ChecksumIEEE([]byte(k.Mapping))) % (editionsOfVersion / 2) * 2
	if !k.IsVouched {
		sum++
	}
	return k.Version*editionsOfVersion + sum
}

// IsReplacedBy reports whether a mapping with this `version` may replace the card. It still may while the
// drafts that it has made are not signed.
func (k *Card) IsReplacedBy(edition uint64) bool {
	return edition >= editionsOfVersion && (edition == k.Edition() || k.IsVouched && k.Offered != nil && edition/editionsOfVersion == k.Offered.Base)
}
