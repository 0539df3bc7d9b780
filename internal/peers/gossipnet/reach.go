package gossipnet

import (
	"google.golang.org/grpc/connectivity"
	"google.golang.org/grpc/status"
)

// Reach says whether a peer's port answers.
type Reach struct {
	// Failures counts the last tries in a row that left no connection. A refused call is an answer.
	Failures int
	// Cause is that of the last failure.
	Cause string
}

// Reach returns the outcome of the last exchanges with a peer. isTried is false before the first.
func (e *Engine) Reach(id string) (_ Reach, isTried bool) {
	value, isTried := e.reach.Load(id)
	reach, _ := value.(Reach)
	return reach, isTried
}

// noteReach must not be called twice at once for one peer.
func (e *Engine) noteReach(id string, err error) {
	var reach Reach
	if err != nil && !e.isConnected(id) {
		before, _ := e.Reach(id)
		reach = Reach{before.Failures + 1, status.Convert(err).Message()}
	}
	e.reach.Store(id, reach)
}

func (e *Engine) isConnected(id string) bool {
	e.mu.Lock()
	defer e.mu.Unlock()
	c := e.conns[id]
	return c != nil && c.GetState() == connectivity.Ready
}
