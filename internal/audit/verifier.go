package audit

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"slices"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// VerifierFile names the standalone verifier: as a file of every node, and as the title of an attachment of the
// secretariat's Member record. While nodes run different versions, the record attaches the verifier of each.
const VerifierFile = "verifier.html"

// MaxVerifier bounds a node's copy, in bytes. Released programs call a larger one damaged.
const MaxVerifier = 1 << 20

// VerifierCopy is the standalone verifier that a node served.
type VerifierCopy struct {
	From   string `json:"from"`
	SHA256 string `json:"sha256"` // hexadecimal
	Logged bool   `json:"logged"`
}

// noteVerifiers keeps the verifiers of the newest revision of the owner's Member record. body may be nil.
func (r *Report) noteVerifiers(s *declaration.Statement, body *declarationv1.Body) {
	if s.Subject.Kind != declaration.Member || body != nil && body.GetMember().GetId() != s.City {
		return
	}
	r.Verifiers = nil
	for _, a := range body.GetAttachments() {
		if s.Operation != declaration.Withdraw && a.GetTitle() == VerifierFile && len(a.GetSha256()) == sha256.Size {
			list(&r.Verifiers, hex.EncodeToString(a.GetSha256()))
		}
	}
}

// verifiers compares every node's standalone verifier with those in the log of the member that runs the registry
// (T-40). Another file is a problem of that server, and does not change the verdict on the logs (I9).
func (a *allianceAuditor) verifiers(ctx context.Context) {
	for _, m := range a.report.Members {
		if m.ID == a.follower.Root().Terms.Registry.Operator && m.Log != nil {
			a.report.Verifiers = m.Log.Verifiers
		}
	}
	if len(a.report.Verifiers) == 0 {
		return
	}
	allowed := a.nodes("")
	var nodes []string
	for _, m := range a.follower.Roster().Members() {
		if node := m.Entry.GetHttp(); !m.Left && !a.away[node] && (len(a.opts.From) == 0 || slices.Contains(allowed, node)) {
			nodes = append(nodes, node)
		}
	}
	sums, errs := make([]string, len(nodes)), make([]error, len(nodes))
	sideBySide(len(nodes), func(i int) {
		var b []byte
		get, err := a.opts.Open(nodes[i])
		if err == nil {
			b, err = get.Get(ctx, VerifierFile, MaxVerifier)
		}
		sums[i], errs[i] = fmt.Sprintf("%x", sha256.Sum256(b)), err
	})
	for i, node := range nodes {
		if errs[i] != nil {
			a.observe("", node, errs[i])
			continue
		}
		logged := slices.Contains(a.report.Verifiers, sums[i])
		a.report.Observed.Verifiers = append(a.report.Observed.Verifiers, VerifierCopy{node, sums[i], logged})
		if !logged {
			a.observe("", node, fmt.Errorf("%s/%s is not one that the secretariat logged: do not use it; its SHA-256 is %s", node, VerifierFile, sums[i]))
		}
	}
}
