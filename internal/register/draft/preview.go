package draft

import (
	"time"

	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/publication"
	"github.com/cityproof/cityproof/internal/register/withholding"
)

// Preview returns the record that Seal would make of a numbered draft for city at now, with
// a placeholder nonce. It lets the publication rules run before signing.
func Preview(d *Draft, city string, now time.Time) publication.Record {
	body := withholding.Preview(d.Body)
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
