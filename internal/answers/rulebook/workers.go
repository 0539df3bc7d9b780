package rulebook

import (
	"context"
	"sync"

	"github.com/cityproof/cityproof/internal/answers/index"
)

// entriesPerWorker is about how many entries are judged in the time in which a session plans its rules.
const entriesPerWorker = 1000

// judgeSideBySide shares the members that are due among Options.Workers sessions, if there is enough
// work for them. It returns no error: whom it has not judged is still due, and meets that error again.
func (j *Judge) judgeSideBySide(ctx context.Context, h *hearing) {
	due, entries := j.due(h, false), uint64(0)
	queue := make(chan string, len(due))
	for _, c := range due {
		queue <- c.ID
		entries += c.Size
	}
	close(queue)
	workers := min(cap(j.turn), len(due), int(min(entries/entriesPerWorker, maxWorkers)))
	if workers < 2 {
		return
	}
	var mu sync.Mutex // guards done, and orders the calls of Progress
	var done uint64
	progress := func(_, _ uint64) {
		mu.Lock()
		defer mu.Unlock()
		done++
		j.opts.Progress(done, uint64(len(due)))
	}
	var all sync.WaitGroup
	for range workers {
		all.Go(func() {
			_ = j.session(ctx, ctx, h.Day, func(s *index.Session, now *hearing) error {
				for city := range queue {
					if err := j.judgeDue(ctx, ctx, s, now.only([]string{city}), false, progress); err != nil {
						return err
					}
				}
				return nil
			})
		})
	}
	all.Wait()
}

// maxWorkers bounds the memory of the sessions on a machine with many processors.
const maxWorkers = 8
