package erasure

import (
	"errors"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/register/publication"
)

func TestOrderWithoutWordsRepeatsNoNameOfItsOwn(t *testing.T) {
	for _, tc := range []struct{ erased, remaining, reason, repeated string }{
		{"Placed for Odile Varnhagen", "", "Odile Varnhagen asked.", "Odile, Varnhagen"},
		{"Placed for Odile Varnhagen", "", "For varnhagen's sake", "varnhagen"},
		{"Placed for Renée", "", "RENEE asked.", "RENEE"},
		{"Placed for Odile Varnhagen", "Varnhagen Street", "It stood in Varnhagen Street.", ""},
		{"Placed for a resident", "", "A Resident asked.", ""},
		{"The meter of Mrs J. de Wit", "", "The court heard Mrs J.", ""},
		{"At Jan", "", "It ended in January.", ""},
		{"Call 612345678", "", "It had 612345678 in 2016.", "612345678"},
		{"По просьбе Петров", "", "Из-за Петрова.", "Петров"},
		{"بطلب من فاطمة", "بطلب من", "بطلب من فاطمة", "فاطمة"},
		{"山田太郎の依頼", "", "山田太氏のため", "山田太"},
		{"민원인 김철수", "민원인", "민원인 김철수의 요청", "김철수"},
	} {
		erased, remaining := listWithLabel(tc.erased), listWithLabel(tc.remaining)
		erased.Hash[0] = 1
		found := &Found{Revisions: []*Revision{erased}, city: []publication.Published{published(erased.Record), published(remaining.Record)}}
		order := Order{Erase: found.Revisions, Authority: "Clerk", Reason: tc.reason}

		_, err := Plan(found, order, time.Now())
		got := ""
		if repeat, ok := errors.AsType[*RepeatError](err); ok {
			got = repeat.Words
		}
		if got != tc.repeated {
			t.Errorf("the reason %q about %q repeats %q (%v), want %q", tc.reason, tc.erased, got, err, tc.repeated)
		}

		order.Allows = func(string) bool { return true }
		if _, err := Plan(found, order, time.Now()); err != nil {
			t.Errorf("the reason %q is refused although she allows it: %v", tc.reason, err)
		}
	}
}

func TestNobodyAllowsTheWordsThatAnOrderErases(t *testing.T) {
	found, order := searched("Odile Varnhagen", nil, listWithLabel("For Odile Varnhagen"))
	order.Reason = "Varnhagen asked."
	order.Allows = func(string) bool { return true }
	if _, err := Plan(found, order, time.Now()); !errors.As(err, new(*RepeatError)) {
		t.Errorf("Plan = %v, want a RepeatError", err)
	}
}
