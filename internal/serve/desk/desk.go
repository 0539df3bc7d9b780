package desk

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"crypto/subtle"
	"errors"
	"net/http"
	"strings"
	"sync"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/ticket"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/interview"
	"github.com/cityproof/cityproof/internal/register/shorthand"
	"github.com/cityproof/cityproof/internal/register/words"
)

// Office is the desk's way to the city's node and to the officer's key.
type Office interface {
	// Records returns the city's id and the newest revision of each of its records, the oldest first.
	Records(ctx context.Context) (city string, records []interview.Record, err error)
	// Attachment returns a published attachment. The caller checks its hash.
	Attachment(ctx context.Context, sum [sha256.Size]byte) ([]byte, error)
	// Duties returns the city's marks of today, and the rule book that gave them. It also lets read see the register.
	Duties(ctx context.Context, city string, read func(*index.View, []rulebook.Mark) error) ([]rulebook.Mark, *rulebook.Book, error)
	// Judge calls f with the verified register. It fails if a city is given whose log can't be read in full.
	Judge(ctx context.Context, city string, f func(*index.Index, *rulebook.Judge) error) error
	// Letters returns the complaints in the node's tray.
	Letters(ctx context.Context, passphrase string) ([]ticket.Letter, error)
	// Publish signs the drafts that were shown for a file, and saves the receipts beside it. It reports whether the witnesses
	// have signed them. If shown is nil, it signs nothing, and sends what was signed before.
	Publish(ctx context.Context, file string, content []byte, shown []*draft.Draft, passphrase string) (final bool, err error)
	// IsHeld reports whether the node has kept a file's batch for a second signature.
	IsHeld(file string) bool
	// FollowHeld returns nil if that batch is in the log by now, and otherwise ErrWaiting or ErrReturned. With takeBack it first
	// takes the batch out of the tray.
	FollowHeld(ctx context.Context, file string, takeBack bool, passphrase string) error
	// Waiting returns the colleagues' batches that lack a second signature.
	Waiting(ctx context.Context, passphrase string) ([]Batch, error)
	// Approve signs and publishes one of them, or takes it out of the tray.
	Approve(ctx context.Context, id string, reject bool, passphrase string) error
	// Locked reports whether the key needs a passphrase. It returns an error if the key can't be read, or is not the city's.
	Locked() (bool, error)
}

// ErrPassphrase is what an Office returns for a wrong passphrase.
var ErrPassphrase = errors.New("the passphrase does not open the key")

// ErrWaiting is what Office.Publish returns if a second officer must sign.
var ErrWaiting = errors.New("it waits for a second signature")

// ErrReturned says that a batch has left the tray unpublished. Its file is a draft again.
var ErrReturned = errors.New("it got no second signature")

// Options configure a Desk.
type Options struct {
	// Host is the address that the desk listens on, such as "127.0.0.1:8700".
	Host string
	// Folder holds the drafts.
	Folder    string
	Workspace shorthand.Workspace
	Office    Office
	// Joiner is set in place of Workspace for an officer whose city asks to join.
	Joiner Joiner
	Now    func() time.Time
}

// Desk is the desk of one officer.
type Desk struct {
	opts Options
	base string // "/TOKEN"
	mux  *http.ServeMux

	mu       sync.Mutex // held for each request; guards the following, and the files
	language *words.Language
	known    known
	book     *rulebook.Book // the last one that was in force
	charges  []*charge      // when the duties were last loaded
	forked   []index.City   // the logs in doubt that concern this desk, at that time
	oversees bool           // the desk is the secretariat's, at that time
	kept     *keptTable
	sheet    *sheet
	joining  joinPage
	final    map[string]bool // the drafts whose receipts the witnesses have signed
}

// known is what the node last said.
type known struct {
	city    string
	records []interview.Record
	at      time.Time
	err     error
}

// New returns a desk with a new token.
func New(opts Options) *Desk {
	if opts.Now == nil {
		opts.Now = time.Now
	}
	d := &Desk{opts: opts, base: "/" + strings.ToLower(rand.Text()), mux: http.NewServeMux(), book: rulebook.Shipped(), final: map[string]bool{}}
	for pattern, page := range routes() {
		d.mux.HandleFunc(pattern, func(w http.ResponseWriter, r *http.Request) { d.serve(w, r, page) })
	}
	d.mux.HandleFunc("GET /static/{name}", serveStatic)
	return d
}

func routes() map[string]func(*visit) error {
	return map[string]func(*visit) error{
		"GET /{$}":                     (*visit).home,
		"GET /records":                 (*visit).records,
		"GET /language/{tag}":          (*visit).switchLanguage,
		"/complaints":                  (*visit).complaints,
		"/waiting":                     (*visit).waiting,
		"GET /late":                    (*visit).lateMembers,
		"/late/{city}":                 (*visit).lateMember,
		"/bring":                       (*visit).bring,
		"/columns":                     (*visit).columns,
		"/new/{case}":                  (*visit).begin,
		"GET /change/{kind}/{number}":  (*visit).change,
		"GET /drafts/{name}":           (*visit).resume,
		"/drafts/{name}/ask/{page}":    (*visit).ask,
		"/drafts/{name}/table":         (*visit).table,
		"/drafts/{name}/check":         (*visit).check,
		"GET /drafts/{name}/done":      (*visit).done,
		"GET /drafts/{name}/file":      (*visit).download,
		"POST /drafts/{name}/discard":  (*visit).discard,
		"POST /drafts/{name}/withdraw": (*visit).withdraw,
		"/":                            (*visit).notFound,
	}
}

// URL returns the address of the first page. Whoever knows it can use the desk.
func (d *Desk) URL() string { return "http://" + d.opts.Host + d.base + "/" }

// policy is the Content-Security-Policy. ServeHTTP appends the origin of the map's tiles.
const policy = "default-src 'none'; script-src 'self'; style-src 'self'; font-src 'self'; connect-src 'self'; " +
	"form-action 'self'; frame-ancestors 'none'; base-uri 'none'; img-src 'self' "

// ServeHTTP answers the desk's own pages, and refuses every other sender.
func (d *Desk) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	h := w.Header()
	_, tiles := d.tiles()
	h.Set("Content-Security-Policy", policy+tiles.String())
	h.Set("X-Content-Type-Options", "nosniff")
	h.Set("Referrer-Policy", "same-origin")
	h.Set("Cross-Origin-Resource-Policy", "same-origin")
	h.Set("Cross-Origin-Opener-Policy", "same-origin")
	h.Set("Cache-Control", "no-store")
	prefix := r.URL.Path[:min(len(r.URL.Path), len(d.base)+1)]
	reads := r.Method == http.MethodGet || r.Method == http.MethodHead
	if r.Host != d.opts.Host || subtle.ConstantTimeCompare([]byte(prefix), []byte(d.base+"/")) != 1 ||
		!reads && (r.Method != http.MethodPost || r.Header.Get("Origin") != "http://"+d.opts.Host) {
		http.Error(w, words.Match(r.Header.Get("Accept-Language")).Text("desk.forbidden"), http.StatusForbidden)
		return
	}
	http.StripPrefix(d.base, d.mux).ServeHTTP(w, r)
}

func (d *Desk) serve(w http.ResponseWriter, r *http.Request, page func(*visit) error) {
	var uploads map[string]upload
	var err error
	if r.Method == http.MethodPost {
		// A file that is too large is answered before it has arrived.
		_ = http.NewResponseController(w).EnableFullDuplex() // Without it, the connection is closed instead.
		uploads, err = readForm(w, r)
		defer passOver(w, r)
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	v := &visit{Language: d.language, desk: d, w: w, r: r, uploads: uploads, fetched: map[[sha256.Size]byte][]byte{}}
	if v.Language == nil {
		v.Language = words.Match(r.Header.Get("Accept-Language"))
	}
	if v.NeedsSetup() && r.PathValue("tag") == "" {
		page = (*visit).join
	}
	if err == nil {
		err = page(v)
	}
	if err != nil {
		v.fail(err)
	}
}

// Ages at which the city's records are read again.
const (
	whileWriting = 2 * time.Minute
	atOnce       = 0
)

// city returns the city's records as the node told them at most age ago. If the node does not answer, it returns the last
// ones that it knows, so that the officer can go on writing.
func (v *visit) city(age time.Duration) *interview.City {
	d := v.desk
	if k := &d.known; k.at.IsZero() || time.Since(k.at) >= age {
		const patience = 30 * time.Second
		ctx, cancel := context.WithTimeout(v.r.Context(), patience)
		defer cancel()
		city, records, err := d.opts.Office.Records(ctx)
		if k.at, k.err = time.Now(), err; err == nil {
			k.city, k.records = city, records
		}
	}
	ws := d.opts.Workspace
	if ws.City == "" {
		ws.City = d.known.city
	}
	return &interview.City{Workspace: ws, Now: d.opts.Now(), Records: d.known.records, Attachment: v.attachment}
}

// attachment returns a published attachment. One page compares a list of places several times.
func (v *visit) attachment(sum [sha256.Size]byte) ([]byte, error) {
	if content, ok := v.fetched[sum]; ok {
		return content, nil
	}
	const patience = 30 * time.Second
	ctx, cancel := context.WithTimeout(v.r.Context(), patience)
	defer cancel()
	content, err := v.desk.opts.Office.Attachment(ctx, sum)
	if err == nil {
		v.fetched[sum] = content
	}
	return content, err
}
