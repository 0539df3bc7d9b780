package finding

import (
	"time"

	"github.com/cityproof/cityproof/internal/answers/contact"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/local"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/audit/client"
)

// Register is the verified register, with what it takes to judge it. All fields but Invited are required.
type Register struct {
	Index *index.Index
	Judge *rulebook.Judge
	// Logs are those that the index was built from. Their gaps say what it may lack.
	Logs *local.Logs
	// Open reaches a member's node.
	Open func(url string) (client.Getter, error)
	Now  func() time.Time
	// Invited has what the secretariat knows from its invitations, by city. Only letters use it.
	Invited map[string]contact.Invitation
}

// Today returns the day in UTC, as YYYY-MM-DD.
func (r *Register) Today() string { return r.Now().UTC().Format(time.DateOnly) }

// Yesterday returns the last day that is over.
func (r *Register) Yesterday() string { return rulebook.AddDays(r.Today(), -1) }
