package node

import (
	"context"
	"log/slog"

	"github.com/cityproof/cityproof/internal/ledger"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// ruling says whether an erasure notice counts. The door may have accepted a key that the registry had just ended, so
// in an alliance that is known only once the notice is final.
func (m *member) ruling(notice *declaration.Envelope, index uint64) ledger.Ruling {
	if m.alliance == nil {
		return ledger.Valid
	}
	final := m.witnessed.Load() // Read it first: the roster is then no older.
	if m.alliance.roster().Root() == nil {
		return ledger.Undecided
	}
	own := m.own()
	if own == nil {
		return ledger.Valid
	}
	for _, s := range notice.Signatures {
		key, ok := own.Publisher(s.KeyID, index)
		switch {
		case key == nil || own.Pending(s.KeyID):
			return ledger.Undecided
		case !ok:
			return ledger.Void
		}
	}
	if index < final || own.Left || own.InDoubt() { // Nothing of a frozen log becomes final.
		return ledger.Valid
	}
	return ledger.Undecided
}

// finishErasures carries out the erasures that have waited for a ruling.
func (m *member) finishErasures(ctx context.Context) {
	if err := m.ledger.FinishErasures(ctx); err != nil && ctx.Err() == nil {
		m.alliance.logger.Warn("a body can't be erased now", slog.Any("err", err))
	}
}
