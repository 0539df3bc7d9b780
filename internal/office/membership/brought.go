package membership

import (
	"context"
	"fmt"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/entry"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/audit"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/office/profile"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// broughtPatience is how long an applicant's node may take to show its head, and broughtTimeout its whole log.
const broughtPatience, broughtTimeout = 3 * time.Second, 2 * time.Minute

// FaultOfLog says why the audit of the log that an applicant brings along would be false after this
// admission, and so that of the whole alliance. It is empty for other acts, and if no such fault can be read.
func (p *Paper) FaultOfLog(ctx context.Context, u *profile.Profile) string {
	if p.What.GetKind() != act.Admit {
		return ""
	}
	m := &roster.Member{Member: p.Signed.Member}
	log, err := u.Nodes.Reader(m.Entry.GetHttp() + "/log")
	if err != nil {
		return ""
	}
	asking, cancel := context.WithTimeout(ctx, broughtPatience)
	defer cancel()
	note, _ := log.Checkpoint(asking) // A founder's node serves no log yet.
	head, _ := checkpoint.Unverified(note)
	if head.Size == 0 {
		return ""
	}
	ctx, cancel = context.WithTimeout(ctx, broughtTimeout)
	defer cancel()
	// A restored log has other names than the request, and can't be audited yet. Its signers show all the same.
	for e, err := range tile.NewTree(log, head.Size, head.Root).Entries(ctx, 0) {
		if err != nil {
			return ""
		}
		if id, ok := strangerIn(e, m); ok {
			return fmt.Sprintf("entry %d is signed by the key %s, which the request does not name", e.Index, id)
		}
	}
	trust, err := receipt.TrustIn(m)
	if err != nil || head.Origin != m.Origin() {
		return ""
	}
	report, err := audit.Run(ctx, audit.Options{Trust: trust, Sources: []*client.LogReader{log}, Checkpoint: note})
	if err != nil || report.Verdict != audit.False {
		return ""
	}
	return strings.Join(report.Reasons, "; ")
}

func strangerIn(e tile.Entry, m *roster.Member) (id declaration.KeyID, found bool) {
	parsed, err := entry.Parse(e.Bytes)
	if err != nil || parsed.Kind != entry.Statement {
		return id, false
	}
	for _, s := range parsed.Signed.Envelope.Signatures {
		if key, _ := m.Publisher(s.KeyID, e.Index); key == nil {
			return s.KeyID, true
		}
	}
	return id, false
}
