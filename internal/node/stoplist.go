package node

import (
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"sync"

	"github.com/cityproof/cityproof/internal/ledger/stopfile"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/register/stoplist"
)

// stopList is the part of a city's tray through which its officers' folders exchange the stop list.
// The node searches nothing with it, because it can't know a namesake. Its door only compares digests.
type stopList struct {
	file   stopfile.File
	logger *slog.Logger
	mu     sync.Mutex // held while the file is used
}

// errBadEntry means that a request has an entry that no list may hold.
var errBadEntry = errors.New("the stop list can't take this")

func newStopList(m config.Member, logger *slog.Logger) *stopList {
	return &stopList{file: stopfile.InTray(m.Tray, m.City), logger: logger}
}

// serve answers a stoplist.Request with a stoplist.Page.
func (s *stopList) serve(asked json.RawMessage) (json.RawMessage, error) {
	var req stoplist.Request
	if err := json.Unmarshal(asked, &req); err != nil {
		return nil, fmt.Errorf("%w: %w", errBadEntry, err)
	}
	page, err := s.answer(&req)
	if err != nil {
		return nil, err
	}
	return json.Marshal(page)
}

func (s *stopList) answer(req *stoplist.Request) (*stoplist.Page, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if err := s.change(req); err != nil {
		return nil, err
	}
	list, err := s.file.Read()
	page := &stoplist.Page{Digest: list.Digest(), IsDamaged: errors.Is(err, stoplist.ErrDamaged)}
	if page.IsDamaged {
		s.logger.Error("the stop list is damaged; the next publication from an officer's folder that has it mends it", slog.String("file", s.file.Path))
	} else if err != nil {
		return nil, err
	}
	if req.Add != nil || req.Mend || req.Digest == page.Digest {
		return page, nil
	}
	page.Entries = slices.DeleteFunc(list.All(), func(e stoplist.Entry) bool { return e.ID <= req.After })
	if len(page.Entries) > stoplist.PageSize {
		page.Entries = page.Entries[:stoplist.PageSize]
		page.Next = page.Entries[stoplist.PageSize-1].ID
	}
	return page, nil
}

func (s *stopList) change(req *stoplist.Request) error {
	for _, e := range req.Add {
		if err := e.Check(); err != nil {
			return fmt.Errorf("%w: %w", errBadEntry, err)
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
