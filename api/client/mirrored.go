package client

import (
	"context"
	"errors"
	"sync/atomic"

	"github.com/cityproof/cityproof/internal/audit/client"
)

// mirrored gets a log's files from its node, or else from a mirror. It stays with the place that
// answered last, so that a node which is away is waited for only once.
type mirrored struct {
	log  *Log
	last atomic.Int64 // an index of places
}

func (m *mirrored) places() []string {
	l := m.log
	urls := []string{l.files.String()}
	if l.registry != nil {
		for _, node := range client.NodesFor(l.registry.Root(), l.opts.Node)[1:] {
			urls = append(urls, client.MirrorURL(node, l.trust.Origin))
		}
	}
	return urls
}

// String names the place that answered last.
func (m *mirrored) String() string { return m.places()[m.last.Load()] }

// Get implements client.Getter. Wrong bytes and erasures are answers, which no mirror may cover up.
func (m *mirrored) Get(ctx context.Context, path string, limit int) (file []byte, failures error) {
	places, first := m.places(), int(m.last.Load())
	for i := range places {
		at := (first + i) % len(places)
		web, err := m.log.nodes.Web(places[at])
		if err == nil {
			file, err = web.Get(ctx, path, limit)
		}
		if err == nil || errors.As(err, new(*client.DamagedError)) || errors.As(err, new(*client.GoneError)) {
			m.last.Store(int64(at))
			return file, err
		}
		failures = errors.Join(failures, err)
	}
	return nil, failures
}
