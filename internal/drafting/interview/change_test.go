package interview

import (
	"slices"
	"testing"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// An officer who picks another option in a published record must get past that page, and be led to a question for whatever else it needs.
func TestAnyOtherOptionLeadsSomewhere(t *testing.T) {
	testenv.Variant(t)
	for _, name := range testenv.Pick([]string{"camera"}, []string{"camera", "sensor", "algorithm", "platform", "service"}) {
		city := newCity()
		o := begin(t, city, name)
		o.last = true
		o.publish()
		main := slices.IndexFunc(city.Records, func(r Record) bool { return r.Body.GetDataUse() == nil })
		subject := city.Records[main].Statement.Subject.String()
		for _, p := range change(t, city, subject).Pages() {
			for _, q := range p.Questions {
				for _, option := range q.Options {
					if p.ID != Facts && p.ID != "what" {
						change(t, city, subject).pick(name, p.ID, q, option)
					}
				}
			}
		}
	}
}

func (o *officer) pick(name, page string, q *Question, option *Option) {
	form := Form{q.Name: {option.Value}}
	for _, then := range option.Then {
		form[then.Name] = o.invent(then)
	}
	if mistake := o.say(page, form)[q.Name]; mistake != nil {
		o.Errorf("%s, %s = %s: %s", name, q.Name, option.Value, mistake)
	}
	if o.last = true; len(o.Signed()) > 0 {
		o.finish()
	}
	for _, p := range o.blocking() {
		if page, asked := o.Where(p); asked == nil || page.ID == DetailsID(p.Record) {
			o.Errorf("%s, %s = %s: no question mends %s: %s", name, q.Name, option.Value, p.Field, p.Text)
		}
	}
}
