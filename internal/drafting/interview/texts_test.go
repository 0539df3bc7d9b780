package interview

import (
	"slices"
	"testing"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// In every kind of record, each text on the page of texts can be corrected alone. The batch can then
// be signed, and its corrections have the new words.
func TestEachTextOfEachCaseCanBeCorrected(t *testing.T) {
	testenv.Variant(t)
	for _, name := range Cases() {
		city := newCity()
		if name == "assessment" || name == "notice" { // These are about a system.
			city = cityWithCameras(t)
		}
		first := len(city.Records)
		begin(t, city, name).publish()
		subject := city.Records[first].Statement.Subject.String()
		const reason = "body.reason"
		if o := change(t, city, subject); o.say(Texts, Form{reason: {"A typo."}})[reason] == nil || len(o.Signed()) > 0 {
			t.Errorf("%s: the page takes a reason for no change:\n%s", name, o.Format())
		}
		for _, q := range change(t, city, subject).Page(Texts).Questions {
			if q.Name == reason {
				continue
			}
			o := change(t, city, subject)
			text := o.Answer(q)[0] + "s"
			if mistakes := o.say(Texts, Form{q.Name: {text}, reason: {"A typo."}}); len(mistakes)+len(o.blocking()) > 0 {
				t.Errorf("%s, %s: %v %v", name, q.Name, mistakes, o.blocking())
			}
			if !slices.ContainsFunc(o.Corrections(), func(c Correction) bool { return c.New == text }) {
				t.Errorf("%s, %s: the corrections are %v for\n%s", name, q.Name, o.Corrections(), o.Format())
			}
		}
	}
}
