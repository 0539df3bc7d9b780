package update

import "hash/crc32"

// editionsOfVersion is how many values of Edition one version of a card can have.
const editionsOfVersion = 10_000

// Edition returns the `version` with which a mapping replaces the card, or 0 if that is not stored. A restore
// makes a card count from an earlier version again, so its last four digits stand for the decisions, and for
// whether they are confirmed. A line that was written before the loss then confirms and replaces nothing else.
func (c *Card) Edition() uint64 {
	if c.Version == 0 {
		return 0
	}
	sum := uint64(crc32.ChecksumIEEE([]byte(c.Mapping))) % (editionsOfVersion / 2) * 2
	return c.Version*editionsOfVersion + sum + uint64(count(!c.IsVouched))
}

// IsReplacedBy reports whether a mapping with this `version` may replace the card. It still may while the
// drafts that it has made are not signed.
func (c *Card) IsReplacedBy(edition uint64) bool {
	return edition >= editionsOfVersion && (edition == c.Edition() || c.IsVouched && c.Offered != nil && edition/editionsOfVersion == c.Offered.Base)
}
