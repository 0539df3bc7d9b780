package mirror_test

import (
	"bytes"
	"errors"
	"io"
	"math/rand/v2"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/peers/mirror"
	"github.com/cityproof/cityproof/internal/peers/witness"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// grown is what the copy has taken of the log so far.
func (w *world) grown(from, to uint64) (bytes int64) {
	for i := from; i < to; i++ {
		bytes += int64(len(w.log.Entries[i]))
	}
	return bytes
}

// T-45: a city that logs more in a day than a mirror is ready to take is not cosigned until the next day.
func TestT45DailyBudgetStopsOneLogForTheDay(t *testing.T) {
	w := newWorld(t)
	w.log.Declare(1000, "officer-1")
	all := w.grown(0, 1000)
	for _, f := range w.log.Files {
		all += int64(len(f))
	}
	w.limits = mirror.Limits{DailyBytes: all / 3}
	w.close()
	w.open()
	note, _ := w.log.Checkpoint(t.Context())
	for day := 1; day <= 4; day++ {
		before, _ := w.copied().Head()
		_, err := w.mirror.AddCheckpoint(t.Context(), (&witness.Request{Note: note}).Format())
		held, _ := w.copied().Head()
		if day == 4 {
			if err != nil || held != 1000 || w.cosigned() != 1000 || w.mirror.State().Stopped != 0 {
				t.Fatalf("on day %d it holds %d, cosigned %d: %v, %+v", day, held, w.cosigned(), err, w.mirror.State())
			}
			break
		}
		var limit *mirror.LimitError
		var refused *witness.RefusedError
		if !errors.As(err, &limit) || !errors.As(err, &refused) || refused.Status != http.StatusServiceUnavailable || !strings.Contains(err.Error(), "daily_bytes_per_log") || w.cosigned() != 0 {
			t.Fatalf("on day %d: %v", day, err)
		}
		if took := w.grown(before, held); took > all/3 || held == before {
			t.Errorf("on day %d it took %d entries with %d bytes", day, held-before, took)
		}
		for range 3 { // it does not go on, and does not say so again and again
			if err := w.follow(); !errors.As(err, &limit) {
				t.Errorf("on day %d: %v", day, err)
			}
		}
		if now, _ := w.copied().Head(); now != held || w.mirror.State().Stopped != 1 || w.mirror.Stopped(w.city.Origin) == "" {
			t.Errorf("on day %d it went on from %d to %d: %+v", day, held, now, w.mirror.State())
		}
		w.close()
		w.open() // a restart gives no new budget
		if err := w.follow(); !errors.As(err, &limit) {
			t.Errorf("after a restart: %v", err)
		}
		w.now = w.now.Add(24 * time.Hour)
	}
	if n := strings.Count(w.logged.String(), "neither mirrored further"); n > 6 {
		t.Errorf("it was said %d times in three days with a restart each", n)
	}
}

// T-45: junk of two bytes an entry takes some twenty times that on the disk, and its log is charged for it.
func TestT45DayCountsWhatTheDiskHolds(t *testing.T) {
	w := newWorld(t)
	w.junk(30_000, 2)
	w.mustFollow()
	charged, err := w.copied().Grown(uint64(w.now.Unix()) / (24 * 60 * 60))
	if err != nil {
		t.Fatal(err)
	}
	w.close()
	w.open() // what was in memory alone is in a table then
	if own, _ := w.copied().DiskUsed(); charged < own || own == 0 {
		t.Errorf("the day is charged with %d bytes, the disk holds %d", charged, own)
	}
}

// An entry that is larger than the budget does not stop a log for ever.
func TestT45SmallestBudgetTakesAnEntryADay(t *testing.T) {
	w := newWorld(t)
	w.log.Declare(3, "officer-1")
	w.limits = mirror.Limits{DailyBytes: 1}
	w.close()
	w.open()
	for day := range 3 {
		err := w.follow()
		if held, _ := w.copied().Head(); held != uint64(day)+1 || (err == nil) != (day == 2) {
			t.Errorf("after %d days: %d entries, %v", day+1, held, err)
		}
		w.now = w.now.Add(24 * time.Hour)
	}
}

func TestT45FullDiskStopsACopy(t *testing.T) {
	w := newWorld(t)
	w.log.Declare(10, "officer-1")
	w.mustFollow()
	w.log.Declare(10, "officer-1")
	w.limits = mirror.Limits{DiskBytes: 1}
	w.close()
	w.open()
	var limit *mirror.LimitError
	if err := w.follow(); !errors.As(err, &limit) || !strings.Contains(err.Error(), "max_disk_bytes") || w.cosigned() != 10 {
		t.Errorf("Follow = %v, cosigned %d", err, w.cosigned())
	}
	w.limits = mirror.Limits{DiskBytes: 1 << 40}
	w.close()
	w.open()
	w.mustFollow()
}

// junk appends entries that mean nothing, of a size.
func (w *world) junk(n, size int) {
	random := rand.NewChaCha8([32]byte{byte(len(w.log.Entries))})
	for range n {
		b := make([]byte, size)
		_, _ = random.Read(b)
		w.log.Append(b)
	}
}

// T-45: a city that logs junk as long as it is taken keeps no other log from being mirrored and cosigned.
func TestT45NoLogFillsTheDiskForOthers(t *testing.T) {
	w := newWorld(t)
	w.limits = mirror.Limits{DiskBytes: 64 << 20}
	w.close()
	w.open()
	// The junk comes in whole bundles. A growing one is stored again each time, and its old versions would fill this
	// small disk until the next compaction.
	const bundle, size = tile.FullWidth, 7_000
	var limit *mirror.LimitError
	for taken := 0; !errors.As(w.follow(), &limit); taken++ {
		if taken > 30 {
			t.Fatal("it takes junk for ever")
		}
		w.junk(bundle, size)
	}
	if !strings.Contains(w.mirror.Stopped(w.city.Origin), "max_disk_bytes") {
		t.Errorf("Stopped = %q", w.mirror.Stopped(w.city.Origin))
	}
	other := newWorld(t)
	other.log = alliancetest.NewLog(t, other.others[2])
	w.places = map[string][]mirror.Source{other.log.City.Origin: {&source{Log: other.log}}}
	for range 3 {
		other.junk(bundle, size)
		if err := w.mirror.Follow(t.Context(), other.log.City.Origin); err != nil {
			t.Fatalf("another log: %v", err)
		}
	}
}

// T-45: in half a year in which a twelfth of the logs takes all that it gets, the others go on as before, however much they have; and if all
// did so, the disk would not be full.
func TestT45NoLogsTogetherStopTheOthers(t *testing.T) {
	const disk, step, days = 1 << 40, 4 << 20, 180
	for _, logs := range []int64{4, 12, 100, 1000} {
		for _, greedy := range []int64{(logs + 11) / 12, logs} {
			held, all := make([]int64, logs), int64(0) // the first is the registry, the greedy ones come last
			for i := range logs - greedy {
				held[i] = disk / 4 / logs
				all += held[i]
			}
			// grow lets a copy grow in a day by what it wants, and returns by how much it did.
			grow := func(i, want int64) (grown int64) {
				for grown < want {
					more := min(step, want-grown, mirror.Allowance(disk, held[i], all, int(logs), int(i))-grown)
					if more <= 0 {
						break
					}
					held[i], all, grown = held[i]+more, all+more, grown+more
				}
				return grown
			}
			for day := range days {
				for i := logs - greedy; i < logs; i++ {
					grow(i, disk)
				}
				for i := range logs - greedy {
					if want := disk / 1000 / logs; grow(i, want) < want {
						t.Fatalf("on day %d log %d of %d is stopped by %d others; all take %d of %d bytes", day, i, logs, greedy, all, int64(disk))
					}
				}
			}
			if all >= disk {
				t.Errorf("%d logs, %d of them greedy, fill the disk", logs, greedy)
			}
		}
	}
}

// The secretariat admits invented members in waves, and each takes all that it gets.
func TestT45NewcomersStopNoEarlierLog(t *testing.T) {
	const disk, step, daily = 100 << 30, 32 << 20, 100 << 10
	held, all := []int64{13 << 20, 13 << 20, 60 << 20, 60 << 20}, int64(146<<20)
	honest := len(held)
	for day := range 365 {
		held = append(held, make([]int64, map[int]int{0: 25, 2: 1000, 100: 5000}[day])...)
		for i := range held {
			want := int64(4 << 30)
			if i < honest {
				want = daily
			}
			var grown int64
			for more := int64(1); more > 0 && grown < want; {
				more = max(0, min(step, want-grown, mirror.Allowance(disk, held[i], all, len(held), i)-grown))
				held[i], all, grown = held[i]+more, all+more, grown+more
			}
			if i < honest && grown < want || all > disk {
				t.Fatalf("on day %d log %d grows by %d bytes; all take %d of %d", day, i, grown, all, int64(disk))
			}
		}
	}
}

// However much is fetched, on average it is no more than the limit.
func TestFetchingKeepsItsRate(t *testing.T) {
	w := newWorld(t)
	w.log.Declare(256, "officer-1")
	size := w.grown(0, 256)
	synctest.Test(t, func(t *testing.T) {
		src := mirror.Throttled(&source{Log: w.log}, size/4) // a bundle in four seconds
		begun := time.Now()
		for range 10 {
			if _, err := src.Bundle(t.Context(), 0, 256); err != nil {
				t.Fatal(err)
			}
		}
		if took := time.Since(begun); took < 34*time.Second || took > 40*time.Second {
			t.Errorf("ten bundles of four seconds each took %v", took)
		}
	})
}

// babbler is a node that answers everything with bytes that mean nothing.
type babbler struct{ sent atomic.Int64 }

func (s *babbler) RoundTrip(r *http.Request) (*http.Response, error) {
	b := bytes.Repeat([]byte{0xff}, 16_000_000)
	return &http.Response{StatusCode: http.StatusOK, Request: r, Header: http.Header{}, ContentLength: -1, Body: io.NopCloser(io.TeeReader(bytes.NewReader(b), s))}, nil
}

// Write counts the bytes that were read.
func (s *babbler) Write(b []byte) (int, error) {
	s.sent.Add(int64(len(b)))
	return len(b), nil
}

// T-45: what can't be parsed is paid for with the limit of bytes per second, too.
func TestT45RubbishIsNotFree(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t)
		w.limits = mirror.Limits{BytesPerSecond: 1 << 20}
		w.close()
		w.open()
		w.log.Declare(256, "officer-1")
		node := &babbler{}
		web, err := client.NewWeb("http://127.0.0.1:41000", client.HTTPOptions{Transport: mirror.Metered(node), Tries: 1})
		if err != nil {
			t.Fatal(err)
		}
		w.sources = []mirror.Source{client.NewLogReader(web)}
		note, _ := w.log.Checkpoint(t.Context())
		begun, before := time.Now(), int64(0)
		for range 5 {
			before = node.sent.Load()
			if _, err := w.mirror.AddCheckpoint(t.Context(), (&witness.Request{Note: note}).Format()); err == nil {
				t.Fatal("rubbish was taken")
			}
		}
		if took := time.Since(begun); before == 0 || took.Seconds() < float64(before>>20)-1 {
			t.Errorf("with a limit of 1 MiB/s it read %d MiB in %v", before>>20, took)
		}
	})
}

// T-45: a member whose node sends rubbish, as much as it is asked for, makes no other log wait.
func TestT45RubbishDelaysNoOtherLog(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t)
		w.limits = mirror.Limits{BytesPerSecond: 1 << 20}
		w.close()
		w.open()
		w.log.Declare(256, "officer-1")
		sent, rubbish := new(atomic.Int64), make([]byte, 60_000)
		w.sources = []mirror.Source{&source{Log: w.log, bundle: func(entries [][]byte) [][]byte {
			for i := range entries {
				entries[i] = rubbish
				sent.Add(int64(len(rubbish)))
			}
			return entries
		}}}
		busan := alliancetest.NewLog(t, w.others[2])
		busan.Declare(3, "officer-1")
		w.places = map[string][]mirror.Source{busan.City.Origin: {&source{Log: busan}}}
		done := make(chan error)
		go func() { done <- w.follow() }()
		synctest.Wait() // it waits until it may ask for more
		if n := sent.Load(); n < 10<<20 {
			t.Fatalf("it took %d bytes of rubbish", n)
		}
		begun := time.Now()
		if err := w.mirror.Follow(t.Context(), busan.City.Origin); err != nil {
			t.Fatal(err)
		}
		if waited := time.Since(begun); waited > 100*time.Millisecond {
			t.Errorf("another log waited %v", waited)
		}
		if err := <-done; err == nil {
			t.Error("rubbish was taken")
		}
	})
}

// A source invents an entry that is larger than the rest of the day's limit.
func TestInventedEntryClosesNoLog(t *testing.T) {
	w := newWorld(t)
	w.close()
	w.limits = mirror.Limits{DailyBytes: 20000}
	w.open()
	w.log.Declare(1, "officer-1")
	w.mustFollow()
	w.log.Declare(1, "officer-1")
	liar := &source{Log: w.log, bundle: func(entries [][]byte) [][]byte { return append(entries[:1], make([]byte, 30000)) }}
	w.sources = append([]mirror.Source{liar}, w.sources...)
	if err := w.follow(); err != nil || w.cosigned() != 2 {
		t.Errorf("the mirror has signed size %d, want 2: %v", w.cosigned(), err)
	}
}

// Only the entries of the registry before are free of the daily limit.
func TestInheritedEntriesAreProven(t *testing.T) {
	w := newWorld(t)
	w.close()
	w.limits = mirror.Limits{DailyBytes: 100 << 10}
	w.open()
	junk := w.log.GoOn(w.city, 0)
	addFiles(junk, 10, 60<<10)
	addFiles(w.log, 10, 50<<10)
	w.inherited.Size, w.inherited.Root = w.log.Head()
	honest := w.sources
	w.sources = []mirror.Source{&source{Log: junk}}
	err := w.follow()
	if held, _ := w.copied().Head(); err == nil || held > 0 {
		t.Errorf("the copy has %d entries of another history: %v", held, err)
	}
	w.sources = honest
	if err := w.follow(); err != nil || w.cosigned() != 10 {
		t.Errorf("the mirror has signed size %d, want 10: %v", w.cosigned(), err)
	}
}
