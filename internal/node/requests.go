package node

import (
	"errors"
	"io"
	"io/fs"
	"log/slog"
	"net/http"
	"net/netip"
	"sync"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/ledger/tray"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/serve/crowd"
)

// Limits of the requests that wait at a registry's node.
const (
	maxRequests       = 1000
	requestsKept      = 90 * 24 * time.Hour
	requestsPerSender = 30 // a day
)

// requests keeps acts that need more signatures, so that signers carry no files. It lists nothing: only an act's number
// finds it. The node never connects to an address in such an act.
type requests struct {
	box *tray.Box
	// check returns nil for an act that lacks nothing but signatures, and the version of root.json that numbers a new one.
	check  func(*act.Act) (root.Hash, error)
	logger *slog.Logger

	mu      sync.Mutex // guards the following
	today   time.Time
	senders map[netip.Prefix]int
}

func newRequests(m config.Member, now func() time.Time, check func(*act.Act) (root.Hash, error), logger *slog.Logger) *requests {
	return &requests{box: &tray.Box{Dir: m.Tray, Most: maxRequests, Kept: requestsKept, Now: now}, check: check, logger: logger}
}

func (q *requests) routes(mux *http.ServeMux, base string) {
	mux.Handle("GET "+base+"/requests/{number}", crowd.AtMost(4, http.HandlerFunc(q.get)))
	mux.Handle("POST "+base+"/requests/{number}", crowd.AtMost(4, http.HandlerFunc(q.put)))
}

func (q *requests) get(w http.ResponseWriter, r *http.Request) {
	file, err := q.box.Get(r.PathValue("number"))
	if errors.Is(err, fs.ErrNotExist) {
		http.Error(w, "no request has this number", http.StatusNotFound)
		return
	}
	if err != nil {
		q.fail(w, err)
		return
	}
	privateHeaders(w)
	_, _ = w.Write(file) //nolint:gosec // JSON, sent with nosniff
}

func (q *requests) put(w http.ResponseWriter, r *http.Request) {
	_ = http.NewResponseController(w).SetReadDeadline(time.Now().Add(submitTimeout))
	file, err := io.ReadAll(http.MaxBytesReader(w, r.Body, declaration.MaxEntry))
	if err != nil {
		http.Error(w, "the file was cut, or is too large", http.StatusBadRequest)
		return
	}
	if !q.may(crowd.Sender(r)) {
		http.Error(w, "your network has sent too many requests today", http.StatusTooManyRequests)
		return
	}
	number := r.PathValue("number")
	a, err := q.accept(number, file)
	if err != nil {
		http.Error(w, err.Error(), http.StatusUnprocessableEntity)
		return
	}
	// Anybody who knows the number can send the act again, so a copy with fewer signatures must change nothing.
	err = q.box.Put(number, file, func(old []byte) bool {
		held, err := act.Parse(old)
		return err != nil || held.Hash() == a.Hash() && len(held.Envelope.Signatures) < len(a.Envelope.Signatures)
	})
	if err != nil {
		q.fail(w, err)
		return
	}
	writePrivate(w, struct{}{})
}

// accept checks an act and its number. An act that is here already keeps its number under later versions of root.json.
func (q *requests) accept(number string, file []byte) (*act.Act, error) {
	a, err := act.Parse(file)
	if err != nil {
		return nil, err
	}
	rootID, err := q.check(a)
	if err != nil || string(a.Number(rootID)) == number {
		return a, err
	}
	if old, err := q.box.Get(number); err == nil {
		if held, err := act.Parse(old); err == nil && held.Hash() == a.Hash() {
			return a, nil
		}
	}
	return nil, errors.New("the request was made for another root.json than this alliance's newest")
}

// may counts a request, and reports whether its sender is within the day's limit.
func (q *requests) may(from netip.Prefix) bool {
	const maxSenders = 100_000
	q.mu.Lock()
	defer q.mu.Unlock()
	if day := q.box.Now().UTC().Truncate(24 * time.Hour); !day.Equal(q.today) || len(q.senders) >= maxSenders {
		q.today, q.senders = day, map[netip.Prefix]int{}
	}
	q.senders[from]++
	return q.senders[from] <= requestsPerSender
}

func (q *requests) fail(w http.ResponseWriter, err error) {
	q.logger.Error("keeping requests", slog.Any("err", err))
	http.Error(w, "internal error: see the node's log", http.StatusInternalServerError)
}

// checkRequest implements requests.check with the registry's rules.
func (k *keeper) checkRequest(a *act.Act) (root.Hash, error) {
	_, _, err := k.door.Roster().Entry(a.Format())
	if errors.Is(err, roster.ErrTooFew) {
		err = nil
	}
	return k.alliance.follower.Root().ID, err
}
