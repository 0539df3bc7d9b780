package web

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"log/slog"
	"net/http"
	"strconv"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/evidence"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/alliance/ticket"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/paging"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/serve/crowd"
	"github.com/cityproof/cityproof/internal/serve/describe"
	"github.com/cityproof/cityproof/internal/serve/duties"
	"github.com/cityproof/cityproof/internal/serve/listing"
	"github.com/cityproof/cityproof/internal/serve/look"
	"github.com/cityproof/cityproof/internal/serve/manners"
	"github.com/cityproof/cityproof/internal/serve/priority"
	"github.com/cityproof/cityproof/internal/tlog/policy"
)

// timeout bounds the waiting of one request, and then its queries, unless the site is patient. See also allowance.
const timeout = 10 * time.Second

// gateShare is the longest that a page holds a place at the node's gate, where mirrors wait too.
const gateShare = 50 * time.Millisecond

// Options configure a Site.
type Options struct {
	// Base is the path under which the site stands: empty, or like "/town".
	Base string
	// URL is the site's public address, including Base. Feeds and printed pages use it; the
	// request's Host header is never trusted.
	URL string
	// City is the member whose site this is. Its records also answer at /r/dep/17.
	City string
	// Host is the site of the pilot that serves this one beside many others, or nil. They share its
	// bounds, and search engines are sent there for all that is not about City.
	Host *Site
	// Root returns the alliance's newest founding file. It is nil for a lone city.
	Root func() *root.Root
	// Policy names the outside witnesses of a lone city. It may be nil.
	Policy *policy.Policy
	// Losses are those that a lone city has declared.
	Losses []root.Loss
	// Desks is the address at which desks are served for City, or empty.
	Desks string
	// Complain takes a complaint about one of City's records, or returns an error of package ticket. If it is nil, the pages
	// have no form.
	Complain func(*http.Request, ticket.Submission) (*ticket.Complaint, error)
	// HoldsComplaint reports whether a tray of this node has the text of a ticket about a record. It may be nil.
	HoldsComplaint func(record, ticket string) bool
	// Roster returns the alliance's members with their keys. It is nil for a lone city.
	Roster func() *roster.Roster
	// Fork returns a verified proof that the log with an origin signed two histories, or nil. The function may be nil.
	Fork func(origin string) *evidence.Finding
	// Attachments gives the tables of signed scorecards, and the further columns of lists of places. It may be nil.
	Attachments duties.Attachments
	// Mirrors is that of describe.Register.
	Mirrors func(origin string, attachment [sha256.Size]byte) bool
	// Judge is the index's judge, if somebody runs its Keep. Today's pages then show the duties
	// without waiting for the rules.
	Judge *rulebook.Judge
	// Streets returns what lies under the places on a map at this moment. It may be nil.
	Streets func() Streets
	// Look is how the city that serves the site wants it to look, and who may embed its pages.
	Look look.Look
	// Help adds the manual at /help. A static copy must not set it.
	Help bool
	// Trial is nil unless the records are only tried out.
	Trial *Trial
	// DaysToPlay returns how many days of its story the demo has yet to play after a day, or 0. It may be nil.
	DaysToPlay func(day string) int
	// StagedFork is the member whose log the demo forks, and empty on any other site.
	StagedFork string
	// Patient makes pages wait for the rules as long as they take. A site that strangers can reach must not set it.
	Patient bool
	// Gate is the node's gate for readers. It may be nil.
	Gate   *priority.Gate
	Now    func() time.Time
	Logger *slog.Logger
}

// Site is the public site of one index.
type Site struct {
	index    *index.Index
	judge    *rulebook.Judge
	opts     Options
	archived bool // see Archive
	// archivedMarks keeps what loadMarks has found, by city and rule. An archive has a page for each mark, of one day.
	archivedMarks map[[2]string][]rulebook.Mark
	routes        []route
	lookFiles     lookFiles
	licences      *licences
	*bounds
}

// bounds limit the memory and the work of a site, or of all sites of a pilot.
type bounds struct {
	responses cache
	bookmarks paging.Memory
	turns     *priority.Gate // bounds the pages that are being made
	exporting chan struct{}  // has an element while a list is written as a file
	slow      chan struct{}  // has an element while a page outlasts the usual limits
	downloads chan struct{}  // has an element for each download under way
	writing   chan struct{}  // has an element while a download holds a view
}

// New returns the site of an index.
func New(x *index.Index, opts Options) *Site {
	if opts.Now == nil {
		opts.Now = time.Now
	}
	opts.Gate = cmp.Or(opts.Gate, priority.New())
	opts.Logger = cmp.Or(opts.Logger, slog.New(slog.DiscardHandler))
	var judging rulebook.Options
	if !opts.Patient {
		judging.Limit = JudgingLimit
	}
	judge := cmp.Or(opts.Judge, rulebook.New(x, judging))
	shared := &bounds{
		turns: priority.New(), exporting: make(chan struct{}, 1), slow: make(chan struct{}, 1),
		downloads: make(chan struct{}, maxDownloads), writing: make(chan struct{}, 1),
	}
	stated := &licences{}
	if opts.Host != nil {
		shared, stated = opts.Host.bounds, opts.Host.licences
	}
	stated.add(opts.Look)
	return &Site{
		index: x, judge: judge, opts: opts, routes: append(routes(), opts.Trial.routes()...), lookFiles: newLookFiles(opts.Look),
		bounds: shared, licences: stated,
	}
}

// ServeHTTP answers a request whose path begins with Options.Base.
func (s *Site) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	v, err := s.newVisit(r.URL, r.Header.Get("Accept-Language"))
	if v.isComplaintsPage() {
		manners.KeepFromOtherSites(w) // It takes complaints, and looks tickets up.
	}
	complains := r.Method == http.MethodPost && s.Takes(r)
	if complains && err == nil {
		s.complain(w, r, v).send(w, r)
		return
	}
	if r.Method != http.MethodGet && r.Method != http.MethodHead && !complains {
		if v.route == nil && !asksForHelp(v) {
			http.NotFound(w, r)
			return
		}
		w.Header().Set("Allow", "GET, HEAD")
		http.Error(w, "the pages can only be read", http.StatusMethodNotAllowed)
		return
	}
	if file := v.asset(); file != nil {
		file.send(w, r)
		return
	}
	if asksForHelp(v) {
		answerHelp(v, r).send(w, r)
		return
	}
	if long, ok := v.longAddress(); ok {
		http.Redirect(w, r, long, http.StatusFound) //nolint:gosec,nolintlint // It is a path of this site. gosec reports this only on some runs.
		return
	}
	if v.negotiated {
		w.Header().Add("Vary", "Accept-Language")
	}
	if v.format == ".atom" {
		w.Header().Add("Vary", "Sec-Fetch-Dest")
		v.clicked = r.Header.Get("Sec-Fetch-Dest") == "document"
	}
	if v.Unlisted() {
		w.Header().Set("X-Robots-Tag", "noindex")
	}
	manners.Report(w, v.unknown)
	if out := s.answer(r.Context(), v, r.RemoteAddr, err); out != nil {
		out.send(w, r)
		return
	}
	v, _ = s.newVisit(r.URL, r.Header.Get("Accept-Language")) // The first has been used, and had no error.
	s.download(w, r, v)
}

// Takes implements manners.Methods.
func (s *Site) Takes(r *http.Request) bool {
	v := &visit{Reader: &describe.Reader{}, site: s}
	v.locate(strings.TrimPrefix(r.URL.EscapedPath(), s.opts.Base), "")
	if r.Method == http.MethodPost {
		return v.isComplaintsPage() && s.opts.Complain != nil
	}
	return v.isKnownPath() || asksForHelp(v)
}

func (v *visit) isComplaintsPage() bool {
	return v.route != nil && v.route.pattern == complaintsPattern && v.format == ""
}

// answer waits for the reader's turn and makes the response. invalid is the error in the request, if any.
// It returns nil if the answer is a download, for which a turn is too short.
func (s *Site) answer(ctx context.Context, v *visit, from string, invalid error) *response {
	release, err := s.admit(ctx, from, v.isLongFile())
	if err != nil {
		return v.busy()
	}
	v.allowance = &allowance{place: s.slow, endTurn: release}
	defer v.allowance.end()
	if !s.opts.Patient {
		var cancel context.CancelFunc
		ctx, cancel = v.allowance.limit(ctx)
		defer cancel()
	}
	if invalid != nil {
		return v.failure(ctx, invalid)
	}
	streets := s.streets()
	key := strings.Join([]string{
		s.opts.City, v.Day, v.Fingerprint(), streets.File, streets.Attribution, v.format,
		strconv.FormatBool(v.clicked), strconv.FormatBool(v.framed), v.Here(), v.bookmark,
	}, " ")
	var out *response
	if len(v.unknown) > 0 {
		// Its notice must reach no other reader, and made-up names must not push pages out of the cache.
		out, err = v.respond(ctx)
	} else {
		out, err = s.responses.get(s.index.Version(), key, func() (*response, error) { return v.respond(ctx) })
	}
	if errors.Is(err, listing.ErrLong) {
		return nil
	}
	if err != nil {
		return v.failure(ctx, err)
	}
	return out
}

// admit waits for a turn among the site's readers, and then among all of the node's. So slow pages delay only other
// pages. Long files (see isLongFile) are made one at a time.
func (s *Site) admit(ctx context.Context, from string, file bool) (release func(), err error) {
	if !s.opts.Patient {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, timeout)
		defer cancel()
	}
	endFile := func() {}
	if file {
		select {
		case s.exporting <- struct{}{}:
			endFile = func() { <-s.exporting }
		case <-ctx.Done():
			return nil, ctx.Err()
		}
	}
	lane := priority.Lane{From: crowd.Network(from), Route: "pages"}
	endTurn, err := s.turns.Read(ctx, lane)
	if err != nil {
		endFile()
		return nil, err
	}
	leave, err := s.opts.Gate.Read(ctx, lane)
	if err != nil {
		endTurn()
		endFile()
		return nil, err
	}
	timer := time.AfterFunc(gateShare, leave)
	return func() {
		timer.Stop()
		leave()
		endTurn()
		endFile()
	}, nil
}
