package node

import (
	"bytes"
	"context"
	"crypto/ed25519"
	"encoding/json"
	"errors"
	"io"
	"log/slog"
	"net/http"
	"path/filepath"

	registryv1 "github.com/cityproof/cityproof/api/cityproof/registry/v1"
	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/ground/longlock"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/node/folder"
	"github.com/cityproof/cityproof/internal/node/hosting"
	"github.com/cityproof/cityproof/internal/node/joining"
	"github.com/cityproof/cityproof/internal/node/keeper"
	"github.com/cityproof/cityproof/internal/node/reply"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// inviter adds cities to a pilot for its secretariat, and admits the officers who bring their
// invitations.
type inviter struct {
	*site  // the secretariat's
	keeper *keeper.Keeper
	// serve has the node serve a folder as it is now.
	serve func(dir string) error
	sites func() []*site

	mu longlock.Mutex // held while an invitation is made, or a city is admitted by one
}

// routeInvitations adds a pilot's POST /api/v1/invite and /api/v1/invitees. ctx is the node's.
func (n *node) routeInvitations(ctx context.Context, mux *http.ServeMux) {
	own := n.members.all.All()
	registry, ok := own[1].role.(*registryRole)
	if !ok {
		return
	}
	n.inviter = &inviter{site: own[0].site, keeper: registry.keeper, sites: n.members.sites.All, serve: func(dir string) error { return n.towns.serve(ctx, dir) }}
	mux.HandleFunc("POST "+own[0].cfg.BasePath+"/api/v1/invite", n.inviter.invite)
	mux.HandleFunc("POST "+own[0].cfg.BasePath+"/api/v1/invitees", n.inviter.list)
}

// routeAdmission adds a city's POST /api/v1/admission.
func (v *inviter) routeAdmission(mux *http.ServeMux, s *site) {
	mux.Handle("POST "+s.cfg.BasePath+"/api/v1/admission", s.applicant.handle(v.admit))
}

func (v *inviter) invite(w http.ResponseWriter, r *http.Request) {
	req, err := v.verifyRequest(http.MaxBytesReader(w, r.Body, 4<<10))
	if err != nil {
		http.Error(w, "only the secretariat may add a city: "+err.Error(), http.StatusForbidden)
		return
	}
	v.mu.Lock()
	defer v.mu.Unlock()
	if req.City == v.cfg.City || v.keeper.HasMember(req.City) {
		http.Error(w, client.InviteTaken, http.StatusUnprocessableEntity)
		return
	}
	if err := v.checkRoom(req.City); err != nil {
		v.fail(w, err)
		return
	}
	issued, err := hosting.Invite(v.whole, req)
	if err != nil {
		v.fail(w, err)
		return
	}
	// The link is good all the same. The operator is told, and the folder is tried again.
	_ = v.serve(filepath.Join(v.whole.Cities, req.City))
	req.Language = issued.Language
	v.mail(req, issued.String())
	v.logger.Info("a city is invited", slog.String("city", req.City))
	reply.Private(w, client.Link{
		City: req.City, URL: issued.URL, Invitation: issued.String(), Expires: issued.Expires, Fingerprint: v.alliance.Root().ID.String(),
	})
}

// verifyRequest reads a request that was just signed with a key for admissions, or by the node or an officer of
// the secretariat.
func (v *inviter) verifyRequest(body io.Reader) (req client.InviteRequest, err error) {
	b, err := io.ReadAll(body)
	if err != nil {
		return req, err
	}
	e, err := declaration.ParseEnvelope(b)
	if err != nil || e.PayloadType != client.InviteType || json.Unmarshal(e.Payload, &req) != nil || req.Log != v.origin {
		return req, errors.New("this is no signed request for this pilot")
	}
	if v.whole.Now().Sub(req.At).Abs() > traySkew {
		return req, errors.New("the request's time is more than 5 minutes from the node's")
	}
	return req, e.Verify(func(id declaration.KeyID) (ed25519.PublicKey, bool) {
		for _, key := range v.alliance.Root().Terms.Secretariat.Keys {
			if declaration.KeyIDOf(key) == id {
				return key, true
			}
		}
		if own := v.alliance.Known().Member(v.cfg.City); own != nil && declaration.KeyIDOf(own.Entry.GetNodeKey()) == id {
			return own.Entry.GetNodeKey(), true
		}
		size, _ := v.log.Head()
		return v.role.publisherAt(id, size, size)
	})
}

// admit adds the secretariat's signatures to a request, and enters it. They never leave the node
// otherwise, so a replaced invitation leaves nothing behind that could still be entered.
func (v *inviter) admit(p *applicant, w http.ResponseWriter, r *http.Request) {
	if !p.isPilot() { // Two people admit.
		http.Error(w, "the pilot has become an alliance since this request was made: begin again, with a new invitation if this one is refused", http.StatusUnprocessableEntity)
		return
	}
	var in client.Admission
	unread := json.NewDecoder(http.MaxBytesReader(w, r.Body, 2*declaration.MaxEntry)).Decode(&in)
	request, err := act.Parse(in.Request)
	if unread != nil || err != nil || !isInvited(request, p.node) {
		http.Error(w, "an invitation admits only the invited city, as a city, and at the pilot's addresses", http.StatusUnprocessableEntity)
		return
	}
	v.mu.Lock()
	defer v.mu.Unlock()
	if _, ok := p.open(w, in.Code, request.Member.Entry); !ok {
		return
	}
	for _, file := range hosting.AdmissionKeys(v.whole) {
		key, err := signingkey.ReadFile(file, folder.Passphrase(v.cfg.Keys))
		if err == nil {
			request, err = request.Countersign(key.Signer())
		}
		if err != nil {
			v.fail(w, err)
			return
		}
	}
	v.keeper.Enter(w, r, request.Format())
}

// isInvited reports whether an act asks for what an invitation grants. The registry demands a
// signature by the node key in it, and that key signs only what joining.Node.Request has written.
func isInvited(request *act.Act, n *joining.Node) bool {
	if request.Kind() != act.Admit {
		return false
	}
	e := request.Member.Entry
	return bytes.Equal(e.GetNodeKey(), n.Keys[0].Public()) && e.GetKind() == registryv1.MemberKind_MEMBER_KIND_CITY &&
		e.GetHttp() == n.URL && e.GetGrpc() == n.GRPC
}

func (v *inviter) fail(w http.ResponseWriter, err error) {
	if refused, ok := errors.AsType[*client.RefusedError](err); ok {
		http.Error(w, refused.Reason, http.StatusUnprocessableEntity)
		return
	}
	v.logger.Error("adding a city", slog.Any("err", err))
	http.Error(w, "the pilot can't add the city; its log says why", http.StatusInternalServerError)
}
