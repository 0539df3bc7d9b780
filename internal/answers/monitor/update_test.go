package monitor

import (
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/audit"
	"github.com/cityproof/cityproof/internal/audit/watch"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

func TestRoutineEventsOfAnUpdateAreOne(t *testing.T) {
	update := func(n *world) {
		n.want(audit.True)
		n.say(1, declaration.Amend, 9, "officer-1")
		n.state("dep/1", declaration.Publish, `deployment {name {texts {lang: "en" value: "Rent score"}}}`)
		n.state("dep/2", declaration.Publish, `deployment {name {texts {lang: "en" value: "Bins"}}}`)
		n.state("not/1", declaration.Publish, `nickname: "list-update-0a-1" notice {type: NOTICE_TYPE_CHANGE about: ["use/1", "dep/1"]}`)
		n.state("not/2", declaration.Publish, `nickname: "list-update-0a-2" notice {type: NOTICE_TYPE_CHANGE about: "dep/2"}`)
	}

	n := newWorld(t, false)
	update(n)
	if told := n.want(audit.True, watch.Weakened, watch.Changed); !strings.Contains(told, "2 added, 1 changed") || !strings.Contains(told, "Added: Rent score and 1 more") {
		t.Errorf("the update is told as\n%s", told)
	}

	n = newWorld(t, false)
	n.opts.Kinds = []watch.Kind{watch.Declared}
	update(n)
	n.want(audit.True, watch.Declared, watch.Declared)
}
