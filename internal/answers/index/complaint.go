package index

import (
	"context"
	"encoding/hex"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// addReply writes what a RESPONSE answers. Only a new notice answers all tickets of a record: correcting an old answer must
// not close the complaints that came since.
func (w *writer) addReply(ctx context.Context, r *revision) {
	const insert = "INSERT INTO reply VALUES (?, ?, ?)"
	switch n := r.body.GetNotice(); {
	case n.GetType() != declarationv1.NoticeType_NOTICE_TYPE_RESPONSE || r.Operation == declaration.Withdraw:
	case n.InReplyToTicket != nil:
		w.exec(ctx, insert, r.id, w.log.City, hex.EncodeToString(n.GetInReplyToTicket()))
	case r.Operation == declaration.Publish:
		w.exec(ctx, insert, r.id, w.log.City, w.key(short(n.GetInReplyTo())))
	}
}
