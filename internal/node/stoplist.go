package node

import (
	"errors"
	"log/slog"
	"path/filepath"
	"slices"
	"sync"

	"github.com/cityproof/cityproof/internal/alliance/ticket"
	"github.com/cityproof/cityproof/internal/ledger/stopfile"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/register/stoplist"
)

// stopList is the part of a city's tray through which its officers' folders exchange the stop list.
// The node only keeps it, and checks nothing against it.
type stopList struct {
	file   stopfile.File
	logger *slog.Logger
	mu     sync.Mutex // held while the file is used
}

// errBadEntry means that a request has an entry that no list may hold.
var errBadEntry = errors.New("the stop list can't take this")

func newStopList(m config.Member, logger *slog.Logger) *stopList {
	return &stopList{file: stopfile.File{Path: filepath.Join(m.Tray, "stop-list-"+m.City), City: m.City}, logger: logger}
}

func (s *stopList) answer(req *ticket.StopRequest) (*ticket.StopPage, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if err := s.change(req); err != nil {
		return nil, err
	}
	list, err := s.file.Read()
	page := &ticket.StopPage{Digest: list.Digest(), IsDamaged: errors.Is(err, stoplist.ErrDamaged)}
	if page.IsDamaged {
		s.logger.Error("the stop list is damaged; the next publication from an officer's folder that has it mends it", slog.String("file", s.file.Path))
	} else if err != nil {
		return nil, err
	}
	if req.Add != nil || req.Mend || req.Digest == page.Digest {
		return page, nil
	}
	page.Entries = slices.DeleteFunc(list.All(), func(e stoplist.Entry) bool { return e.ID <= req.After })
	if len(page.Entries) > ticket.StopPageSize {
		page.Entries = page.Entries[:ticket.StopPageSize]
		page.Next = page.Entries[ticket.StopPageSize-1].ID
	}
	return page, nil
}

func (s *stopList) change(req *ticket.StopRequest) error {
	for _, e := range req.Add {
		if err := e.Check(); err != nil {
			return errors.Join(errBadEntry, err)
		}
	}
	if req.Add != nil {
		if err := s.file.Merge(req.Add); err != nil {
			return err
		}
	}
	if req.Mend {
		return s.file.Mend()
	}
	return nil
}
