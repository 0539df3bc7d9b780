package cli_test

import (
	"errors"
	"io"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/authority"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// A receipt is renewed from whoever has a copy of the log: when its head became final, when all witnesses were replaced, and when
// the city's node is gone.
func TestReceiptIsRenewedByTheWitnessesOfToday(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	w := newWorld(t)
	w.do("use", w.url+"/jp-minato", "--yes").exit(t, 0)
	log := w.logs["kanaalstad.example/log"]
	file := w.receipt(log)
	verify := func(code int, want ...string) {
		t.Helper()
		w.do("verify", file).exit(t, code, want...)
	}

	verify(3, "COULD NOT TELL", "cityproof receipt renew")
	w.do("receipt", "renew", file, "--node", w.url+"/nl-kanaalstad").exit(t, 0, "jp-minato", "saw this very log")
	verify(0, "TRUE", "dep/3 of nl-kanaalstad")

	var others []*alliancetest.City
	for _, id := range []string{"kr-busan", "fr-lyon", "es-ribera", "ca-riviere"} {
		c := w.city(id)
		w.mu.Lock()
		w.Admit(c)
		w.mu.Unlock()
		others = append(others, c)
	}
	w.mu.Lock()
	w.Next(func(d *root.Draft) { alliancetest.SetWitnesses(d, others...) })
	w.mu.Unlock()
	verify(0, "TRUE") // by the version that is known here
	log.Declare(40, "officer-2")
	w.away["nl-kanaalstad"] = true
	w.do("alliance", "status").exit(t, 0, "version 3")
	verify(3, "cityproof receipt renew")
	w.do("receipt", "renew", file).exit(t, 0, "kr-busan")
	verify(0, "TRUE")

	w.away["es-ribera"], w.away["fr-lyon"] = true, true
	w.do("alliance", "status").exit(t, 3, "nothing can become final")
	w.away["kr-busan"], w.away["ca-riviere"] = true, true
	w.do("receipt", "renew", file).exit(t, 3, "renewed, but by a head that may not be the newest")
	verify(0, "TRUE")
	for id := range w.Cities {
		w.away[id] = true
	}
	w.away["registry"] = true
	w.do("receipt", "renew", file).exit(t, 3, "none of the 4 witnesses answers", "cityproof use HOST")
	verify(0, "TRUE")
}

// publish --final waits for a node that still shows a head by the witnesses of before.
func TestRenewalWaitsForTheNewWitnesses(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	log := w.logs["kanaalstad.example/log"]
	file := w.receipt(log)
	stale, asked := w.final(log, w.Now), 0
	var others []*alliancetest.City
	for _, id := range []string{"kr-busan", "fr-lyon", "es-ribera", "ca-riviere"} {
		others = append(others, w.city(id))
		w.Admit(others[len(others)-1])
	}
	w.Next(func(d *root.Draft) { alliancetest.SetWitnesses(d, others...) })
	w.lie = func(string, string) *client.Final {
		if asked++; asked <= 2 {
			return stale
		}
		return nil
	}
	a := &app.App{Out: io.Discard, Err: io.Discard, Now: time.Now}
	places := []string{w.url + "/nl-kanaalstad"}
	if _, err := a.Session().Renew(t.Context(), w.Root, places, 0, []string{file}); !errors.Is(err, authority.ErrCouldNotTell) {
		t.Fatalf("without waiting: %v, want that it could not be told", err)
	}
	must(t, a.SayRenewed(a.Session().Renew(t.Context(), w.Root, places, time.Minute, []string{file})))
}

// receipt declares, and writes the receipt of before the head is final.
func (w *world) receipt(log *alliancetest.Log) (file string) {
	w.t.Helper()
	body := log.Declare(3, "officer-1")
	size, _ := log.Head()
	path, err := tile.InclusionProof(w.t.Context(), log, size-1, size)
	must(w.t, err)
	note, err := log.Checkpoint(w.t.Context())
	must(w.t, err)
	b, err := receipt.New(log.Entries[size-1], log.Files[body], size-1, path, note).Format()
	must(w.t, err)
	return write(w.t, w.dir, "plaza.receipt", b)
}

// A node that is asked for one city's log answers with another's head, and the other way round: each is genuine.
func TestHeadOfAnotherCitysLogIsNoAnswer(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.do("use", w.url+"/jp-minato", "--yes").exit(t, 0)
	ours, theirs := w.logs["kanaalstad.example/log"], w.logs["minato.example/log"]
	file := w.receipt(ours)
	theirs.Declare(9, "officer-1")
	lies, everybody := 0, true
	w.lie = func(node, path string) *client.Final {
		swapped := map[string]*alliancetest.Log{client.FinalPath(ours.City.Origin): theirs, client.FinalPath(theirs.City.Origin): ours}[path]
		if swapped == nil || !everybody && node != "jp-minato" || lies == 100 {
			return nil
		}
		lies++
		return w.final(swapped, w.Now)
	}
	w.do("receipt", "renew", file).exit(t, 3, "it is of minato.example/log", "the receipt is unchanged")
	if lies != len(w.Root.Witnesses) {
		t.Errorf("%d witnesses were asked %d times", len(w.Root.Witnesses), lies)
	}
	w.mu.Lock()
	everybody = false
	w.mu.Unlock()
	w.do("receipt", "renew", file, "--node", w.url+"/jp-minato").exit(t, 0, "saw this very log") // the next place was asked

	w.mu.Lock()
	w.away["ke-mwambao"] = true // so that the others are waited for
	w.lie = func(node, path string) *client.Final {
		switch {
		case path != client.FinalPath(ours.City.Origin):
			return nil
		case node == "jp-minato":
			return w.final(theirs, w.Now)
		}
		return w.final(ours, w.Now.Add(-72*time.Hour))
	}
	w.mu.Unlock()
	w.do("alliance", "status").exit(t, 0, "the log of nl-kanaalstad: RED, silent")
}

// A log that went on elsewhere does not live because its last head from before is shown for the new one.
func TestHeadOfBeforeAMoveIsNoAnswer(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.do("use", w.url+"/jp-minato", "--yes").exit(t, 0)
	before := w.logs["kanaalstad.example/log"]
	next := before.City.Renew(t, "kanaalstad.example/log-2", map[string]string{"log": "log 2"})
	w.mu.Lock()
	w.Do(next, act.Move, "root 1", "root 2", "root 3", "log 2")
	w.lie = func(_, path string) *client.Final {
		if path != client.FinalPath(next.Origin) {
			return nil
		}
		return w.final(before, w.Now)
	}
	w.logs[next.Origin] = before.GoOn(next, 0)
	w.mu.Unlock()
	w.do("alliance", "status").exit(t, 0, "the log of nl-kanaalstad: could not tell")
}

func TestVerifyNoticesTwoHistories(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.do("use", w.url+"/jp-minato", "--yes").exit(t, 0)
	city := w.logs[origin].City
	var files []string
	for _, first := range []string{"officer-1", "officer-2"} { // These witnesses sign whatever they are shown.
		log := alliancetest.NewLog(t, city)
		log.Declare(1, first)
		w.mu.Lock()
		w.logs[origin] = log
		w.mu.Unlock()
		file := w.receipt(log)
		w.do("receipt", "renew", file).exit(t, 0)
		files = append(files, write(t, w.dir, first+".receipt", read(t, file)))
	}
	w.do("verify", files[0], files[0]).exit(t, 0)
	w.do("verify", files[0], files[1]).exit(t, 1, "signed two histories")
}

func TestRenewalWaitsUntilTheReceiptIsFinal(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	w.do("use", w.url+"/jp-minato", "--yes").exit(t, 0)
	log := w.logs["kanaalstad.example/log"]
	early := w.final(log, w.Now)
	file := w.receipt(log)
	asked := 0
	w.lie = func(_, path string) *client.Final {
		if path != client.FinalPath(log.City.Origin) {
			return nil
		}
		if asked++; asked <= 10 { // Two rounds of the city's node and its four witnesses.
			return early
		}
		return nil
	}
	renew := []string{"receipt", "renew", file, "--node", w.url + "/nl-kanaalstad"}
	w.do(append(renew, "--wait", "0s")...).exit(t, 3, "too few witnesses have signed", "the receipt is unchanged", "cityproof alliance status")
	w.do(append(renew, "--wait", "1m")...).exit(t, 0, "Final")
	w.do("verify", file).exit(t, 0, "TRUE", "yes witness")
}
