package desk

import (
	"context"
	"crypto/rand"
	"crypto/subtle"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/answers/finding"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/paging"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/desk/frame"
	"github.com/cityproof/cityproof/internal/desk/secretariat"
	"github.com/cityproof/cityproof/internal/desk/start"
	"github.com/cityproof/cityproof/internal/desk/trial"
	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/office/connect"
	"github.com/cityproof/cityproof/internal/office/profile"
	"github.com/cityproof/cityproof/internal/register/words"
)

// Options configure a Desk.
type Options struct {
	// Host is the address that the desk listens on, such as "127.0.0.1:8700".
	Host string
	// Served is nil on the officer's own computer.
	Served *frame.Served
	// Asked is the request that was sent with Served.Invitation before this desk was started, or nil.
	Asked *connect.Asked
	// Folder holds the drafts.
	Folder string
	// Workspace is the zero value if the folder has none. The desk then asks for the node.
	Workspace shorthand.Workspace
	// Movable lets the officer name another folder on that page. Gone says that this one was her
	// folder before.
	Movable, Gone bool

	// Access has the officer's key, and makes connections whose answers are checked against what she trusts.
	Access *connect.Officer
	// Spell returns every field of a colleague's record, in English.
	Spell func(client.Proposed) string
	// Close ends the program, once the request that calls it is answered.
	Close func()
	Now   func() time.Time
}

// Desk is the desk of one officer.
type Desk struct {
	opts      Options
	base      string // "/TOKEN", or "/CITY" behind a gate
	origin    string
	startedAt time.Time
	mux       *http.ServeMux
	// judge is Access.Judge, except where a test has an alliance in memory.
	judge func(ctx context.Context, city string, f func(*finding.Register) error) error

	warnings  sync.Map // the texts that the next page shows
	bookmarks paging.Memory
	foot      frame.FootCache
	trial     atomic.Pointer[trial.Site] // nil until a table was tried
	work      atomic.Pointer[work]       // of the request that holds mu, or nil

	mu       sync.Mutex // held for each request; guards the following, and the files
	language *words.Language
	known    known
	owed     *owed                   // what My desk has last shown, or nil
	book     *rulebook.Book          // the last one that was in force
	isScored bool                    // the city is in an alliance; a lone city's site shows no score
	charges  []*charge               // when the duties were last loaded
	forked   []forkedLog             // the logs in doubt that concern this desk, at that time
	losses   []root.Loss             // that the register had when the duties were last read
	unread   map[string][]error      // what was lacking of other cities' logs when the duties were last read
	isWhole  bool                    // nothing was lacking of any log then
	oversees bool                    // the desk is the secretariat's, at that time
	members  []index.City            // at that time
	names    map[string]finding.Name // of the records that findings are about, by their keys
	checking secretariat.Checking
	shown    secretariat.Shown
	kept     *keptTable
	sheet    *sheet
	decision *decision // that waits for the passphrase, or nil
	cityMap  cityMap
	first    start.Progress
	whole    string // the origin of a log that had all of the folder's receipts
	closed   bool
	own      map[string]string         // for a state of shared files, the one into which this desk has changed it
	final    map[string]bool           // the drafts whose receipts the witnesses have signed
	finished map[string]bool           // see countFinished
	erasures map[string]*erasureResult // by record
	// hasDroppedTables says that an erasure has taken a table that she had brought, and that no page has said so yet.
	hasDroppedTables bool
}

// inOffice calls f with the officer's office. The request's passphrase opens the key.
func (v *visit) inOffice(ctx context.Context, f func(*office.Office) error) error {
	if v.Served.IsColleague() {
		return errColleague
	}
	o, done, err := v.openOffice(ctx)
	if err != nil {
		return v.desk.hinted(err)
	}
	defer done()
	o.Home, o.Allowed = v.desk.folder(), v.R.PostForm["erased"]
	return v.desk.hinted(f(o))
}

// openOffice makes a new connection for a form, so that whatever is signed rests on a check of this moment.
func (v *visit) openOffice(ctx context.Context) (o *office.Office, done func(), err error) {
	access := v.desk.opts.Access
	if !v.Posted() && v.connection != nil {
		o, err = access.OpenAt(v.connection, "")
		return o, func() {}, err
	}
	if o, err = access.Open(ctx, v.R.PostFormValue("passphrase")); err != nil {
		return nil, nil, err
	}
	return o, o.Node.Close, nil
}

// hinted adds the way out to err. Visit.TroubleOf words a remedy, and any other way out is a line in English.
func (d *Desk) hinted(err error) error {
	if err == nil {
		return nil
	}
	advised := d.opts.Access.Advise(err)
	if advised.Remedy == "" && advised.Hint != "" {
		advised.Err = fmt.Errorf("%w\nfor you or your operator: %s", err, advised.Hint)
	}
	return advised
}

// New returns a desk with a new token.
func New(opts Options) *Desk {
	if opts.Now == nil {
		opts.Now = time.Now
	}
	d := &Desk{opts: opts, base: "/" + strings.ToLower(rand.Text()), mux: http.NewServeMux(), book: rulebook.Shipped(), final: map[string]bool{}}
	d.startedAt = opts.Now()
	d.judge = opts.Access.Judge
	d.first = start.Progress{Folder: opts.Folder, Movable: opts.Movable, Gone: opts.Gone, Earlier: opts.Asked}
	d.origin, d.own = "http://"+opts.Host, map[string]string{}
	if s := opts.Served; s != nil {
		d.origin, d.base = s.Origin, "/"+s.City
	}
	for pattern, to := range routes() {
		d.mux.HandleFunc(pattern, func(w http.ResponseWriter, r *http.Request) { d.serve(w, r, to) })
	}
	for pattern, handler := range d.assets() {
		d.mux.Handle(pattern, handler)
	}
	return d
}

// URL returns the address of the first page. Whoever knows it can use the desk.
func (d *Desk) URL() string { return d.origin + d.base + "/" }

// ServeHTTP answers the desk's own pages, and refuses every other sender.
func (d *Desk) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	token, want := r.URL.Path[:min(len(r.URL.Path), len(d.base)+1)], d.base+"/"
	if s := d.opts.Served; s != nil {
		token, want = r.Header.Get(frame.TokenHeader), s.Token
	}
	if !frame.Guard(w, r, d.origin) || subtle.ConstantTimeCompare([]byte(token), []byte(want)) != 1 {
		http.Error(w, words.Match(r.Header.Get("Accept-Language")).Text("desk.forbidden"), http.StatusForbidden)
		return
	}
	if site := d.trial.Load(); site != nil && strings.HasPrefix(r.URL.Path, d.base+"/trial/") {
		site.ServeHTTP(w, r)
		return
	}
	http.StripPrefix(d.base, d.mux).ServeHTTP(w, r)
}

func (d *Desk) serve(w http.ResponseWriter, r *http.Request, to route) {
	var uploads map[string]upload
	var err error
	if r.Method == http.MethodPost {
		defer frame.AnswerEarly(w, r)()
		uploads, err = readForm(w, r)
	}
	if d.showWork(w, r) {
		return
	}

	d.mu.Lock()
	defer d.mu.Unlock()
	v := d.newVisit(w, r, uploads)
	defer v.beginWork()()
	page := to.page
	if err == nil && v.Served != nil {
		err = admitServed(v, to.who)
	}
	if v.NeedsSetup() && r.PathValue("tag") == "" && r.URL.Path != "/close" && !v.isTrying() {
		page = ofStart((*start.Visit).First)
	}
	if d.sheet != nil && d.sheet.IsTrial && !v.NeedsSetup() { // It was read without the workspace.
		d.sheet = nil
	}
	if err == nil {
		defer recountDrafts(v)()
		defer d.forgetErased() // Signing reads the log too.
		defer d.keepSheet()
		err = unlessOvertaken(v, page)
	}
	if err != nil {
		v.fail(err)
	}
}

// Warn has the next page show a warning. It may be called at any time.
func (d *Desk) Warn(w profile.Warning) { d.warnings.Store(w.Text, nil) }

func (d *Desk) takeWarnings() (texts []string) {
	for text := range d.warnings.Range {
		d.warnings.Delete(text)
		texts = append(texts, words.Capital(text.(string)))
	}
	slices.Sort(texts)
	return texts
}
