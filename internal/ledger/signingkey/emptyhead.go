package signingkey

import (
	"errors"

	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// ForgetEmptyHead lets a log that has signed no entry begin again under another origin. Every tree
// extends the empty one, so no later head can contradict it (I2). It refuses any other log.
func (s *State) ForgetEmptyHead() error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.last == nil {
		return nil
	}
	head, err := checkpoint.Unverified(s.last)
	if err != nil {
		return err
	}
	if head.Size > 0 {
		return errors.New("the log has signed entries")
	}
	if err := s.root.Remove(lastFile); err != nil {
		return err
	}
	s.last = nil
	return s.syncFile(".")
}
