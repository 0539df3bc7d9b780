package node

import (
	"slices"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/register/words"
)

func TestAMailAsksToDealOnlyWithDuties(t *testing.T) {
	for _, c := range []struct{ duties, reports bool }{{true, false}, {false, true}, {true, true}} {
		r := &reminder{site: &site{member: &member{whole: &config.Config{}}}, l: words.In("en"), hasDuties: c.duties, hasReports: c.reports}
		if got := r.how(); strings.Contains(got, "deal with") != c.duties || strings.Contains(got, "My desk") != c.reports {
			t.Errorf("a mail with %+v ends with %q", c, got)
		}
	}
}

func TestTheRepeatOfASuspensionIsNeverMailed(t *testing.T) {
	var n reportNews
	n.take([]index.ReportFor{{Report: &index.Report{Key: "not/1", Repeats: []*index.Report{{Key: "dep/1@2"}}}, IsCause: true}})
	if !slices.Equal(n.causes, []string{"not/1"}) || !slices.Equal(n.muted, []string{"dep/1@2"}) {
		t.Errorf("the causes are %q and the muted %q, want the notice and the status", n.causes, n.muted)
	}
}
