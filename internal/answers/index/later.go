package index

import (
	"cmp"
	"context"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// eraseLater obeys Log.Later, once the log is read to its end.
func (w *writer) eraseLater(ctx context.Context) {
	if w.log.Roster == nil {
		return
	}
	for _, e := range client.ValidLater(w.log.Later, w.log.Roster.Member(w.log.City), w.Size) {
		if e.Notice.Index >= perCity {
			continue
		}
		id, s := w.id(e.Notice.Index), e.Notice.Statement
		if w.eraseBy(ctx, id, &e.Erasure) {
			w.exec(ctx, "REPLACE INTO later_notice VALUES (?, ?, ?, ?)", id, w.key(s.Subject.String()), dayOf(s.DeclaredAt.Unix()), e.Receipt)
		}
	}
}

// laterNotice returns the notice that has erased a record with ErasedLater. Its dates are the town's own word.
func (v *View) laterNotice(ctx context.Context, id int64) (*Record, error) {
	r, err := receipt.Parse(value[[]byte](ctx, v.conn, "SELECT receipt FROM later_notice WHERE id = ?", id))
	if err != nil {
		return nil, cmp.Or(v.err, errDamaged)
	}
	signed, err := declaration.ParseSigned(r.Statement)
	if err != nil {
		return nil, errDamaged
	}
	s := signed.Statement
	body, _, err := s.ReadBody(r.Body)
	if err != nil {
		return nil, errDamaged
	}
	return &Record{
		ID: id, City: s.City, Subject: s.Subject, Revision: s.Revision, Operation: s.Operation, Provenance: s.Provenance,
		Name: nameOf(body), BodyState: Held, Body: body, LoggedAt: s.DeclaredAt, KnownAt: s.DeclaredAt, KnownOn: dayOf(s.DeclaredAt.Unix()),
	}, nil
}

// LaterErasures returns the receipts of those erasures in a city's Log.Later that have removed a text.
func (v *View) LaterErasures(ctx context.Context, city string) ([][]byte, error) {
	receipts := list[[]byte](ctx, v.conn, "SELECT receipt FROM city c JOIN later_notice n ON n.id"+cityIDs+" WHERE c.city = ? ORDER BY n.id", city)
	return receipts, v.err
}
