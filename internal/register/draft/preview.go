package draft

import (
	"time"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/publication"
	"github.com/cityproof/cityproof/internal/register/withholding"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// Preview returns the record that Seal would make of a numbered draft for city at now, with
// a placeholder nonce. It lets the publication rules run before signing.
func Preview(d *Draft, city string, now time.Time) publication.Record {
	return preview(d, withholding.Preview(d.Body), city, now)
}

// Peek is like Preview, but may share the draft's memory. Neither change nor keep the result.
func Peek(d *Draft, city string, now time.Time) publication.Record {
	if len(d.Body.GetWithheld()) > 0 {
		return Preview(d, city, now)
	}
	return preview(d, shallowCopy(d.Body), city, now)
}

// shallowCopy returns a body that can get a nonce of its own.
func shallowCopy(body *declarationv1.Body) *declarationv1.Body {
	out := &declarationv1.Body{}
	for field, value := range body.ProtoReflect().Range {
		out.ProtoReflect().Set(field, value)
	}
	out.ProtoReflect().SetUnknown(body.ProtoReflect().GetUnknown())
	return out
}

func preview(d *Draft, body *declarationv1.Body, city string, now time.Time) publication.Record {
	body.Nonce = make([]byte, 16)
	st := &declaration.Statement{
		City: city, Subject: d.Subject, Revision: 1, Operation: d.Operation,
		EffectiveOn: d.EffectiveOn, DeclaredAt: now.UTC().Truncate(time.Second), Provenance: d.Provenance,
	}
	if st.EffectiveOn == (declaration.Date{}) {
		st.EffectiveOn = declaration.DateOf(now)
	}
	if st.Provenance == "" {
		st.Provenance = declaration.CityOwn
	}
	return publication.Record{Statement: st, Body: body}
}

// Check runs the node's rules on numbered drafts, as one batch that follows the records of live. It
// returns the preview and the results of each draft. Its errors are those of live.
func Check(drafts []*Draft, live publication.Live, city string, now time.Time) ([]publication.Record, [][]publication.Result, error) {
	records, results, err := CheckLive(drafts, live, city, now)
	for i, r := range records {
		results[i] = append(publication.CheckRecord(r, now), results[i]...)
	}
	return records, results, err
}

// CheckLive is Check without the rules that need only the record.
func CheckLive(drafts []*Draft, live publication.Live, city string, now time.Time) ([]publication.Record, [][]publication.Result, error) {
	records := make([]publication.Record, len(drafts))
	for i, d := range drafts {
		records[i] = Preview(d, city, now)
		last, err := live.Newest(d.Subject)
		if err != nil {
			return nil, nil, err
		}
		if last != nil && d.Operation != declaration.Publish {
			records[i].Statement.Revision, records[i].Statement.Previous = last.Head.Revision+1, last.Head.Leaf
		}
	}
	results, err := publication.CheckLive(records, make([]proof.Hash, len(records)), live)
	if err != nil {
		return nil, nil, err
	}
	return records, results, nil
}
