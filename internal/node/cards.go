package node

import (
	"crypto/ed25519"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"slices"
	"sync"
	"time"

	"github.com/cityproof/cityproof/internal/ledger/cardfile"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/register/card"
)

const (
	// maxUploads is how many cards of one city may be on their way at once. Together they have at
	// most maxUploadBytes. Beyond either, the upload that has rested longest is dropped.
	maxUploads     = 16
	maxUploadBytes = 2 * card.MaxSealed
	// uploadPatience is how long the pages of a card wait for the next one.
	uploadPatience = 5 * time.Minute
)

// errBadCard means that a request has a card, or a page of one, that the tray can't take.
var errBadCard = errors.New("the tray can't take this card")

// cardShelf is the part of a city's tray that keeps the cards of its tables. It takes any whole card
// that an officer sends, because she may put back one whose key is retired. Readers judge the keys.
type cardShelf struct {
	dir    cardfile.Dir
	now    func() time.Time
	logger *slog.Logger

	mu      sync.Mutex    // guards uploads, and is held while dir is used
	uploads []*cardUpload // the one that has rested longest comes first
}

// cardUpload holds the first pages of a card. They stay in memory, so a cut-off upload leaves no file.
type cardUpload struct {
	id       card.ID
	digest   string
	data     []byte
	lastPage time.Time
}

func newCardShelf(m config.Member, now func() time.Time, logger *slog.Logger) *cardShelf {
	return &cardShelf{dir: cardfile.InTray(m.Tray, m.City), now: now, logger: logger}
}

// serve answers a card.Request with a card.Page.
func (s *cardShelf) serve(asked json.RawMessage, officers []ed25519.PublicKey) (json.RawMessage, error) {
	var req card.Request
	err := json.Unmarshal(asked, &req)
	if err != nil {
		return nil, fmt.Errorf("%w: %w", errBadCard, err)
	}

	s.mu.Lock()
	defer s.mu.Unlock()

	var page card.Page
	switch {
	case req.Write != nil:
		page, err = s.write(req.Write)
	case req.Read != nil:
		page, err = s.read(req.Read)
	default:
		page.Officers = officers
		page.Cards, err = s.list()
	}
	if err != nil {
		return nil, err
	}
	return json.Marshal(page)
}

// list reads each card to its end, so that damage is found while a folder still has a copy.
func (s *cardShelf) list() (all []card.Listed, _ error) {
	s.dir.RemoveLeftovers()
	ids, err := s.dir.IDs()
	if err != nil {
		return nil, err
	}

	for _, id := range ids {
		stored, err := s.dir.Read(id)
		if damage, ok := errors.AsType[*card.DamagedError](err); ok {
			s.logger.Error("a card is damaged; the next import from an officer's folder that has a copy mends it", slog.String("file", s.dir.File(id)))
			all = append(all, card.Listed{ID: id, Version: damage.Version})
			continue
		}
		if err != nil {
			return nil, err
		}
		all = append(all, card.Listed{
			ID: id, Version: stored.Version, Digest: stored.Digest(), Size: len(stored.Bytes()), IsRestored: stored.Mark != card.Current,
		})
	}
	return all, nil
}

// whole returns a card, or nil if it is missing or damaged.
func (s *cardShelf) whole(id card.ID) (*card.Sealed, error) {
	if !id.IsValid() {
		return nil, fmt.Errorf("%w: its id is not valid", errBadCard)
	}

	stored, err := s.dir.Read(id)
	if errors.Is(err, fs.ErrNotExist) || errors.As(err, new(*card.DamagedError)) {
		return nil, nil
	}
	return stored.Sealed, err
}

func (s *cardShelf) read(part *card.Part) (card.Page, error) {
	held, err := s.whole(part.ID)
	if err != nil || held == nil || held.Digest() != part.Digest {
		return card.Page{IsChanged: true}, err
	}

	raw := held.Bytes()
	if part.Offset < 0 || part.Offset >= len(raw) {
		return card.Page{}, fmt.Errorf("%w: it has no such page", errBadCard)
	}
	return card.Page{Data: raw[part.Offset:min(part.Offset+card.ReadPageSize, len(raw))]}, nil
}

// write takes a page, and replaces the card if that was the last.
func (s *cardShelf) write(w *card.Write) (card.Page, error) {
	raw, err := s.addPage(w)
	if err != nil || len(raw) < w.Size {
		return card.Page{}, err
	}
	sealed, err := card.Parse(s.dir.City, w.ID, raw)
	if err != nil {
		return card.Page{}, fmt.Errorf("%w: %w", errBadCard, err)
	}

	held, err := s.whole(w.ID)
	if err != nil {
		return card.Page{}, err
	}
	isExpected := held == nil && w.Replaces == "" || held != nil && held.Digest() == w.Replaces && sealed.Follows(&held.Head)
	if !isExpected {
		return card.Page{IsChanged: true}, nil
	}
	if fits, err := s.hasRoomFor(sealed); err != nil || !fits {
		return card.Page{IsFull: true}, err
	}

	stored := card.Stored{Sealed: sealed, Mark: card.Current}
	if w.IsRestored {
		stored.Mark = card.Restored
	}
	return card.Page{}, s.dir.Write(stored)
}

// addPage returns all that has arrived of a card, and keeps it unless it is complete.
func (s *cardShelf) addPage(w *card.Write) ([]byte, error) {
	upload := &cardUpload{id: w.ID, digest: w.Digest}
	if i := slices.IndexFunc(s.uploads, func(u *cardUpload) bool { return u.id == w.ID && u.digest == w.Digest }); i >= 0 {
		upload = s.uploads[i]
		s.uploads = slices.Delete(s.uploads, i, i+1)
	}

	switch {
	case w.Offset < 0 || w.Offset > len(upload.data):
		return nil, fmt.Errorf("%w: its earlier pages are missing", errBadCard)
	case len(w.Data) == 0 || w.Size > card.MaxSealed || w.Offset+len(w.Data) > w.Size:
		return nil, fmt.Errorf("%w: it has no such page", errBadCard)
	}

	// A page may come twice: two folders can put the same card back at once.
	if known := len(upload.data) - w.Offset; known < len(w.Data) {
		upload.data = append(upload.data, w.Data[known:]...)
	}
	if len(upload.data) < w.Size {
		upload.lastPage = s.now()
		s.uploads = append(s.uploads, upload)
		s.dropExcessUploads()
	}
	return upload.data, nil
}

func (s *cardShelf) dropExcessUploads() {
	size := 0
	for _, u := range s.uploads {
		size += len(u.data)
	}

	for len(s.uploads) > maxUploads || size > maxUploadBytes {
		size -= len(s.uploads[0].data)
		s.uploads = slices.Delete(s.uploads, 0, 1)
	}
}

// sweep drops the uploads that were cut off.
func (s *cardShelf) sweep() {
	s.mu.Lock()
	defer s.mu.Unlock()

	s.uploads = slices.DeleteFunc(s.uploads, func(u *cardUpload) bool { return s.now().Sub(u.lastPage) > uploadPatience })
}

// hasRoomFor reports whether the city stays within its bounds if a card takes its table's place.
func (s *cardShelf) hasRoomFor(sealed *card.Sealed) (bool, error) {
	ids, err := s.dir.IDs()
	if err != nil {
		return false, err
	}

	var usage card.Usage
	fits := usage.Add(sealed)
	for _, id := range slices.DeleteFunc(ids, func(id card.ID) bool { return id == sealed.ID() }) {
		other, err := s.whole(id)
		if err != nil {
			return false, err
		}
		if other != nil {
			fits = usage.Add(other)
		}
	}
	return fits, nil
}
