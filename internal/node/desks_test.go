package node

import (
	"errors"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/node/condition"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/testkit/conditiontest"
)

type endingGate struct{ Desks }

func (endingGate) Trouble() error { return errors.New("mkdir /tmp/gate1: no such file or directory") }

func TestAGateThatKeepsEndingNamesTheRestart(t *testing.T) {
	d := &desksTrial{node: &node{cfg: &config.Config{}, opts: Options{Desks: endingGate{}}}}
	var server condition.Server
	found, _ := conditiontest.Look(func(r *condition.Report) { d.report(r, server) })
	if len(found) != 1 || !strings.Contains(found[0].Text, server.Restart()) {
		t.Errorf("the conditions are %+v, want one that names the restart", found)
	}
}
