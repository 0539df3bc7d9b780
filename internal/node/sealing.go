package node

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/node/folder"
	"github.com/cityproof/cityproof/internal/node/wake"
)

// sealer closes a pilot's logs when cityproof-node grow asks for that, and opens them again after a thaw.
type sealer struct {
	members  *members
	registry *registryRole
	files    folder.Crossing
	closed   sync.Map // the *cityRole of each log that has its last anchor
}

// run follows the files until ctx ends. It returns at once unless the node runs a pilot.
func (s *sealer) run(ctx context.Context) {
	crossing, said := &s.registry.alliance.Crossing, ""
	var warned time.Time
	for ; ctx.Err() == nil && s.registry.alliance.Root().IsPilot(); wake.Wait(ctx, townsPoll, nil) {
		stage := s.files.Stage()
		if stage == folder.Open && crossing.Stage() != folder.Open {
			s.registry.anchored.Store(0) // One more entry makes the abandoned draft invalid.
		}
		crossing.SetStage(stage)
		if stage == folder.Sealed && time.Since(warned) > time.Hour {
			warned = time.Now()
			s.members.logger.Warn("the pilot is sealed, and makes nothing final", slog.String("advice", "cityproof-node grow ends that, with --finish and a restart, or with --thaw"))
		}
		if stage != folder.Closing {
			s.closed.Clear()
			continue
		}
		if err := s.seal(ctx); err != nil && ctx.Err() == nil && err.Error() != said {
			said = err.Error()
			s.members.logger.Warn("the pilot can't be sealed yet", slog.String("why", said))
		}
	}
}

func (s *sealer) seal(ctx context.Context) error {
	r := s.registry
	if !r.local.HasFinal() || !r.keeper.IsAtRest() {
		return errors.New("the registry's last entry is not final, or a stopped key waits for its end")
	}
	if err := s.closeCities(ctx); err != nil {
		return err
	}
	r.rounding.Lock()
	defer r.rounding.Unlock()
	final, err := r.closeLog(ctx, "", r.alliance.Root().Terms.Registry.Operator, r.keeper.Append)
	if err != nil {
		return err
	}
	if err := r.local.FollowOwn(ctx, final); err != nil {
		return err
	}
	r.alliance.Crossing.SetStage(folder.Sealed)
	heads, err := r.alliance.Crossing.Heads()
	if err != nil {
		return err
	}
	seal, err := json.Marshal(folder.Seal{At: r.whole.Now(), Heads: heads})
	if err != nil {
		return err
	}
	return durable.WriteFile(s.files.Seal, seal, 0o644)
}

func (s *sealer) closeCities(ctx context.Context) error {
	var g errgroup.Group
	g.SetLimit(roundsAtOnce)
	for _, m := range s.members.all.All() {
		if c, ok := m.role.(*cityRole); ok && c.alliance == s.registry.alliance {
			g.Go(func() error { return s.closeCity(ctx, c) })
		}
	}
	return g.Wait()
}

func (s *sealer) closeCity(ctx context.Context, c *cityRole) error {
	c.rounding.Lock()
	defer c.rounding.Unlock()
	own := c.local.Entry()
	if _, isClosed := s.closed.Load(c); isClosed || own == nil || own.Left {
		return nil
	}
	_, err := c.closeLog(ctx, c.cfg.City, own.Entry.GetOperator(), func(ctx context.Context, note []byte) error { return c.appendAnchor(ctx, own, note) })
	if err != nil {
		return fmt.Errorf("%s: %w", c.cfg.City, err)
	}
	s.closed.Store(c, nil)
	return nil
}

// closeLog dates all of a log by an anchor, and returns the final head over that. The caller holds rounding.
func (a *allied) closeLog(ctx context.Context, city, operator string, appendNote func(context.Context, []byte) error) ([]byte, error) {
	newest, err := a.beginRound(ctx)
	if err != nil {
		return nil, err
	}
	if _, err := a.finalize(ctx, newest.Note, city, operator); err != nil {
		return nil, err
	}
	if err := a.anchor(ctx, appendNote); err != nil {
		return nil, err
	}
	return a.finalize(ctx, a.publishedNote(), city, operator)
}
