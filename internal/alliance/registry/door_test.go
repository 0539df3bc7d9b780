package registry_test

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"
	"testing"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/registry"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// ownLog is a registry's log on its own node.
type ownLog struct {
	mu        sync.Mutex // guards Log
	log       *alliancetest.Log
	appending func() // called before an entry is in; nil: nothing
}

func (l *ownLog) Checkpoint(ctx context.Context) ([]byte, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if len(l.log.Entries) == 0 {
		return nil, nil
	}
	return l.log.Checkpoint(ctx)
}

func (l *ownLog) Bundle(ctx context.Context, index uint64, width int) ([][]byte, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.log.Bundle(ctx, index, width)
}

func (l *ownLog) File(ctx context.Context, sum [32]byte) ([]byte, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.log.File(ctx, sum)
}

// Append leaves it open whether the entry is in where the caller goes away, as a ledger does.
func (l *ownLog) Append(ctx context.Context, entry, file []byte) (uint64, error) {
	if l.appending != nil {
		l.appending()
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	l.log.Append(entry, file)
	return uint64(len(l.log.Entries) - 1), ctx.Err()
}

// door is the door of a registry that has what an alliance has.
func door(t *testing.T, a *alliancetest.Alliance) (*registry.Door, *ownLog) {
	t.Helper()
	log := &ownLog{log: a.Registry.GoOn(a.Registry.City, a.Roster.Size())}
	d := registry.NewDoor(log, &roster.Roster{})
	if err := d.Update(t.Context()); err != nil {
		t.Fatal(err)
	}
	return d, log
}

// admit is the act that admits a city.
func admit(t *testing.T, r *roster.Roster, id string) []byte {
	t.Helper()
	c := alliancetest.NewCity(t, id)
	return c.Act(t, r, act.Admit, append(c.AllKeys(), alliancetest.Secretariat()...)...).Format()
}

// valid replays all of a log.
func valid(t *testing.T, a *alliancetest.Alliance, log *alliancetest.Log) *roster.Roster {
	t.Helper()
	f := newFollower(t, a.Root)
	size, hash := log.Head()
	mustFollow(t, f, log, a.Signed(log.City, size, hash))
	return f.Roster()
}

func TestDoorFoundsARegistry(t *testing.T) {
	a := newAlliance(t)
	log := &ownLog{log: alliancetest.NewLog(t, a.Registry.City)}
	d := registry.NewDoor(log, &roster.Roster{})
	if err := d.Update(t.Context()); err != nil {
		t.Fatal(err)
	}
	for i := range a.Registry.Entries {
		if index, err := d.Submit(t.Context(), a.Registry.FileOf(i)); err != nil || index != uint64(i) {
			t.Fatalf("Submit = %d, %v, want %d", index, err, i)
		}
	}
	if got, want := d.Roster().TreeRoot(), a.Roster.TreeRoot(); got != want {
		t.Errorf("the registry has the root %v, want %v", got, want)
	}
	valid(t, a, log.log)
}

func TestDoorRefusesWhatBreaksARule(t *testing.T) {
	a := newAlliance(t)
	a.Admit(alliancetest.NewCity(t, "fr-lyon"))
	d, log := door(t, a)
	lyon, sevilla := a.Cities["fr-lyon"], alliancetest.NewCity(t, "es-sevilla")
	for name, c := range map[string]struct {
		file []byte
		want string
	}{
		"the same again":         {a.Registry.FileOf(len(a.Registry.Entries) - 1), "was used before"},
		"one signature of two":   {sevilla.Act(t, a.Roster, act.Admit, append(sevilla.AllKeys(), alliancetest.Named("secretariat 1")...)...).Format(), "too few"},
		"nobody leaves alone":    {lyon.Act(t, a.Roster, act.Leave, lyon.Keys("officer-1")...).Format(), "too few"},
		"version 1 of root.json": {a.Registry.FileOf(0), "version 1 follows version 1"},
		"no act":                 {[]byte("{}"), ""},
		"nothing":                {nil, ""},
		"an anchor of nothing":   {a.Signed(a.Registry.City, 2, proof.LeafHash(nil)), "which does not match this registry"},
		"an end of nothing":      {a.Signed(lyon, 7, proof.LeafHash(nil)), ""},
	} {
		_, judged := d.Check(c.file)
		_, err := d.Submit(t.Context(), c.file)
		for what, err := range map[string]error{"Check": judged, "Submit": err} {
			var refused *registry.RefusedError
			if !errors.As(err, &refused) || !strings.Contains(err.Error(), c.want) {
				t.Errorf("%s: %s = %v, want it refused: %q", name, what, err, c.want)
			}
		}
	}
	if got, want := uint64(len(log.log.Entries)), a.Roster.Size(); got != want {
		t.Errorf("the registry has %d entries, want %d as before", got, want)
	}
}

// Of many that submit at once each has its effect, and none twice; what comes out keeps the rules.
func TestManySubmitAtOnce(t *testing.T) {
	testenv.Variant(t)
	a := newAlliance(t)
	d, log := door(t, a)
	var g sync.WaitGroup
	answers := make(chan error, 100)
	for i := range 6 {
		file := admit(t, a.Roster, fmt.Sprintf("fr-%c%c%c", 'a'+i, 'k'+i, 'q'+i))
		for range 3 {
			g.Go(func() {
				_, err := d.Submit(t.Context(), file)
				answers <- err
			})
		}
	}
	g.Wait()
	close(answers)
	taken, refused := 0, 0
	for err := range answers {
		var no *registry.RefusedError
		switch {
		case err == nil:
			taken++
		case errors.As(err, &no):
			refused++
		default:
			t.Error(err)
		}
	}
	if taken != 6 || refused != 12 {
		t.Errorf("%d were taken and %d refused, want 6 and 12", taken, refused)
	}
	if r := valid(t, a, log.log); r.Size() != a.Roster.Size()+6 || r.TreeRoot() != d.Roster().TreeRoot() {
		t.Errorf("the registry has size %d, want %d", r.Size(), a.Roster.Size()+6)
	}
}

// T-27: while an entry is being written, what breaks a rule is refused at once, and who asks is told.
func TestT27RefusalsWaitForNobody(t *testing.T) {
	a := newAlliance(t)
	d, log := door(t, a)
	writing, release := make(chan struct{}), make(chan struct{})
	log.appending = func() { close(writing); <-release }
	done := make(chan error)
	go func() {
		_, err := d.Submit(t.Context(), admit(t, a.Roster, "fr-lyon"))
		done <- err
	}()
	<-writing
	var refused *registry.RefusedError
	if _, err := d.Submit(t.Context(), []byte("{}")); !errors.As(err, &refused) {
		t.Errorf("Submit = %v, want it refused", err)
	}
	if event, err := d.Check(admit(t, a.Roster, "es-sevilla")); err != nil || event.Member != "es-sevilla" {
		t.Errorf("Check = %+v, %v", event, err)
	}
	close(release)
	if err := <-done; err != nil {
		t.Error(err)
	}
}

// Who goes away while an entry is written changes nothing: the next one is judged with it.
func TestSubmitterWhoGoesAway(t *testing.T) {
	a := newAlliance(t)
	d, log := door(t, a)
	ctx, cancel := context.WithCancel(t.Context())
	log.appending = cancel
	if _, err := d.Submit(ctx, admit(t, a.Roster, "fr-lyon")); err != nil {
		t.Errorf("Submit = %v, want it to end what it began", err)
	}
	if _, err := d.Submit(t.Context(), admit(t, a.Roster, "es-sevilla")); err != nil {
		t.Error(err)
	}
	if r := valid(t, a, log.log); r.Member("fr-lyon") == nil || r.Member("es-sevilla") == nil {
		t.Error("a member is missing")
	}
}
