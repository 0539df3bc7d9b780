package web

import (
	"testing"
	"testing/synctest"
	"time"
)

func TestOneSlowPageGoesOnWithoutItsTurn(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		place, freed := make(chan struct{}, 1), make(chan string, 9)
		page := func(name string) *allowance { return &allowance{place: place, endTurn: func() { freed <- name }} }
		one, two := page("one"), page("two")
		slow, stopOne := one.limit(t.Context())
		defer stopOne()
		time.Sleep(time.Second)
		refused, stopTwo := two.limit(t.Context())
		defer stopTwo()
		time.Sleep(timeout + time.Second)
		if slow.Err() != nil || refused.Err() == nil || <-freed != "one" {
			t.Fatalf("the first page has %v and the second %v, want only the first to go on", slow.Err(), refused.Err())
		}
		time.Sleep(slowTimeout)
		if slow.Err() == nil {
			t.Error("the slow page has no limit")
		}
		one.end()
		two.end()
		if len(freed) != 1 || two.extend() || !page("three").extend() {
			t.Error("a turn or the place was not freed exactly once")
		}
	})
}
