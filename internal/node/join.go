package node

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"sync"
	"time"

	"google.golang.org/protobuf/encoding/protojson"

	registryv1 "github.com/cityproof/cityproof/api/cityproof/registry/v1"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/ground/longlock"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/federation"
	"github.com/cityproof/cityproof/internal/node/folder"
	"github.com/cityproof/cityproof/internal/node/joining"
	"github.com/cityproof/cityproof/internal/node/reply"
	"github.com/cityproof/cityproof/internal/office/membership"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// applicant signs its city's request to join, for an officer who has the invitation.
type applicant struct {
	node     *joining.Node
	join     string
	isShared bool                 // it runs in its host's process
	alliance *federation.Alliance // nil before it is founded
	now      func() time.Time
	stated   client.JoiningTerms // without the duties

	mu          *longlock.Mutex // held from judging an invitation until its use is noted
	invitations joining.Invitations
}

func openApplicant(cfg *config.Config, m config.Member, a *federation.Alliance) (*applicant, error) {
	n, err := joining.Open(cfg, m, func(file string) (*signingkey.Key, error) {
		return signingkey.ReadFile(file, folder.Passphrase(m.Keys))
	})
	if err != nil {
		return nil, err
	}
	return &applicant{
		node: n, join: m.Join, isShared: m.Folder != "", alliance: a, now: cfg.Now,
		stated: joining.StatedTerms(cfg, m), invitations: joining.InvitationsOf(n, m),
	}, nil
}

// Invitation returns what the operator gives to the officer who asks to join.
func Invitation(cfg *config.Config, m config.Member) (string, error) {
	p, err := openApplicant(cfg, m, nil)
	if err != nil {
		return "", err
	}
	newest, err := p.invitations.Newest()
	return newest.String(), err
}

// routeJoin adds POST /api/v1/join and /api/v1/invitation for a city that is to join an alliance.
func routeJoin(mux *http.ServeMux, cfg *config.Config, m config.Member, a *federation.Alliance) error {
	if m.Join == "" {
		return nil
	}
	open := applicantOf(cfg, m, a)
	if m.Folder == "" { // A pilot has checked its city's keys.
		if _, err := open(); err != nil {
			return err
		}
	}
	mux.Handle("POST "+m.BasePath+"/api/v1/join", open.handle((*applicant).ServeHTTP))
	mux.Handle("POST "+m.BasePath+"/api/v1/invitation", open.handle((*applicant).describe))
	return nil
}

// applicantSource gives the applicant for one request.
type applicantSource func() (*applicant, error)

// applicantOf reads the keys of a pilot's city each time, because those of all would be a quarter of its heap.
func applicantOf(cfg *config.Config, m config.Member, a *federation.Alliance) applicantSource {
	judging := new(longlock.Mutex)
	open := func() (*applicant, error) {
		p, err := openApplicant(cfg, m, a)
		if err != nil {
			return nil, err
		}
		p.mu = judging
		if m.Folder != "" { // A new invitation may have named another language.
			if saved, err := cfg.ReadCity(m.Folder); err == nil {
				p.stated.Language = saved.Remind.Language
			}
		}
		return p, nil
	}
	if m.Folder == "" || m.Keys.PassphraseFile != "" { // Strangers must not cause the work of decrypting.
		return sync.OnceValues(open)
	}
	return open
}

func (open applicantSource) handle(serve func(*applicant, http.ResponseWriter, *http.Request)) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		p, err := open()
		if err != nil {
			http.Error(w, "the node can't read the city's keys; its operator runs cityproof-node check", http.StatusInternalServerError)
			return
		}
		serve(p, w, r)
	})
}

func (p *applicant) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	var in client.Application
	wish := &registryv1.Member{}
	err := json.NewDecoder(http.MaxBytesReader(w, r.Body, declaration.MaxEntry)).Decode(&in)
	if errors.As(err, new(*http.MaxBytesError)) {
		http.Error(w, fmt.Sprintf("the request has more than %d bytes", declaration.MaxEntry), http.StatusForbidden)
		return
	}
	if err != nil {
		in.Code = ""
	}
	unreadable := protojson.Unmarshal(in.Entry, wish)
	p.mu.Lock()
	defer p.mu.Unlock()
	issued, ok := p.open(w, in.Code, wish)
	if !ok {
		return
	}
	if p.alliance != nil && p.alliance.Crossing.Stage() != folder.Open { // The invitation stays unused.
		http.Error(w, client.InviteSealed, http.StatusConflict)
		return
	}
	origin, url, err := p.registry()
	if err = cmp.Or(err, unreadable); err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
		return
	}
	request, err := p.node.Request(origin, wish, p.now())
	if err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
		return
	}
	if err := p.invitations.Use(issued, joining.Bearer(wish)); err != nil {
		http.Error(w, unreadInvitations, http.StatusInternalServerError)
		return
	}
	reply.Private(w, client.Countersigned{Request: request.Format(), Registry: url})
}

// open returns the invitation with a code if an entry's officer may use it, and else answers why not.
func (p *applicant) open(w http.ResponseWriter, code string, e *registryv1.Member) (joining.Issued, bool) {
	issued, state, err := p.judge(code, joining.Bearer(e))
	if err != nil {
		http.Error(w, unreadInvitations, http.StatusInternalServerError)
		return issued, false
	}
	if state != client.InvitationOpen {
		status := http.StatusForbidden
		if state == client.InvitationAdmitted {
			status = http.StatusConflict
		}
		refusal := &membership.ClosedError{State: state, City: p.node.City, Pilot: p.isPilot(), Restored: p.mayHaveEnded(state)}
		http.Error(w, refusal.Error()+"; "+refusal.Hint(), status)
	}
	return issued, state == client.InvitationOpen
}

func (p *applicant) isPilot() bool { return p.alliance != nil && p.alliance.Root().IsPilot() }

// mayHaveEnded reports whether a code that the node does not know may be one from before a restore.
func (p *applicant) mayHaveEnded(state client.InvitationState) bool {
	return state == client.InvitationUnknown && p.isShared && wasRestored(p.alliance)
}

// unreadInvitations tells a stranger no path. The operator's command gives the cause.
const unreadInvitations = "the node can't read or write its file of invitations; its operator runs cityproof-node keys, and checks the file's owner"

// judge says whether the officer with a key may use a code.
func (p *applicant) judge(code, bearer string) (joining.Issued, client.InvitationState, error) {
	issued, state, err := p.invitations.Find(code, bearer, p.now())
	if state != client.InvitationUnknown && p.alliance != nil && p.alliance.Roster().Member(p.node.City) != nil {
		state = client.InvitationAdmitted
	}
	return issued, state, err
}

// describe tells the holder of an invitation whether it is good, who hosts the city, and what it takes on.
func (p *applicant) describe(w http.ResponseWriter, r *http.Request) {
	var in client.InvitationQuestion
	if err := json.NewDecoder(http.MaxBytesReader(w, r.Body, 1<<10)).Decode(&in); err != nil {
		http.Error(w, "want JSON with the invitation's code", http.StatusBadRequest)
		return
	}
	_, state, err := p.judge(in.Code, "")
	if err != nil {
		http.Error(w, unreadInvitations, http.StatusInternalServerError)
		return
	}
	out := client.Invited{State: state, Pilot: p.isPilot(), Shared: p.isShared && !p.isPilot(), Restored: p.mayHaveEnded(state)}
	if state != client.InvitationUnknown {
		out.City, out.Host = p.node.City, p.node.Host
	}
	if out.Host != "" && p.alliance != nil {
		if host := p.alliance.Roster().Member(out.Host); host != nil {
			out.HostName = host.Entry.GetName()
		}
	}
	if in.Terms && (state == client.InvitationOpen || state == client.InvitationUsed) {
		terms := p.stated
		if p.alliance != nil {
			// A faulty book must not keep a city out. The officer is then told to ask for the duties.
			terms.Duties, _ = joining.Duties(r.Context(), p.alliance.Roster(), p.now())
		}
		out.Terms = &terms
	}
	reply.Private(w, out)
}

// registry returns the alliance's origin and the address of its registry.
func (p *applicant) registry() (origin, url string, err error) {
	if p.alliance != nil {
		t := &p.alliance.Root().Terms
		return t.Alliance, t.Registry.URL, nil
	}
	m := config.Member{URL: strings.TrimSuffix(p.join, "/") + "/registry"}
	origin, err = m.Origin()
	return origin, m.URL, err
}
