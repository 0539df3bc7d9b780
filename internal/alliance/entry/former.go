package entry

import (
	"crypto/sha256"
	"encoding/json"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/evidence"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// FormerEvidenceType is the payload type in which the first release logged evidence.
const FormerEvidenceType = "application/vnd.cityproof.evidence.v1+json"

// IsFormer reports whether an envelope is of a kind that only alliances of the first release wrote.
// Each of their nodes wrote the evidence that it knew into its own log, and the secretariat's log
// held their acts. Such an entry belongs to no record and has no effect, so its signatures are not
// checked. But it is no damage, and its city has broken no rule.
//
// Today's acts have the same payload type, and still do not belong in a city's log. They name their
// alliance by its origin, where the former ones have a hash.
func IsFormer(e *declaration.Envelope) bool {
	if e.PayloadType != FormerEvidenceType && e.PayloadType != act.PayloadType {
		return false
	}
	var payload struct {
		Evidence []byte `json:"evidence"`
		Alliance []byte `json:"alliance"`
	}
	if json.Unmarshal(e.Payload, &payload) != nil {
		return false
	}
	if e.PayloadType == act.PayloadType {
		return len(payload.Alliance) == sha256.Size
	}
	_, err := evidence.Parse(payload.Evidence)
	return err == nil
}
