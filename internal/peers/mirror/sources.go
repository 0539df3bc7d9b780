package mirror

import (
	"context"
	"errors"
	"fmt"
)

var (
	// errLacks says that a source does not have all files of its entries. Another one may.
	errLacks = errors.New("it lacks bodies or attachments that its entries commit to")
	// errUnfinished says that there is more than the sources could give in their turns. It says nothing against the log.
	errUnfinished = errors.New("copy incomplete; the next try resumes here")
)

// follow takes a log from its sources, the best first. Each has a turn, and goes on where the one before it ended.
//
// In the first round a source is skipped as soon as it lacks a file, so it delays the others once and not for every
// file. The second round accepts incomplete data.
func follow(ctx context.Context, f follower) error {
	var errs []error
	unfinished := false
	for _, f.whole = range []bool{true, false} {
		errs = nil
		for _, src := range f.known.Sources {
			f.src, f.came = f.bounds.limit(src, f.head.Origin), false
			err := f.run(ctx)
			var limit *LimitError
			if err == nil || errors.As(err, &limit) {
				return err
			}
			errs = append(errs, fmt.Errorf("%s: %w", src, err))
			if ctx.Err() != nil {
				return fmt.Errorf("mirroring %s: %w", f.head.Origin, errors.Join(errs...))
			}
			unfinished = unfinished || f.came && f.src.watch.late()
		}
	}
	switch {
	case unfinished:
		errs = append(errs, errUnfinished)
	case len(errs) == 0:
		errs = append(errs, errors.New("no place is known that serves it"))
	}
	return fmt.Errorf("mirroring %s: %w", f.head.Origin, errors.Join(errs...))
}
