package node

import (
	"context"
	"crypto/ed25519"
	"log/slog"
	"sync"
	"sync/atomic"

	ledgerv1 "github.com/cityproof/cityproof/api/cityproof/ledger/v1"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/federation"
	"github.com/cityproof/cityproof/internal/node/folder"
	"github.com/cityproof/cityproof/internal/peers/loglist"
	"github.com/cityproof/cityproof/internal/peers/witness"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// site is what a city shows to the public and to its officers, in an alliance or alone: its pages,
// its API, its tray and its witness. A registry has none.
type site struct {
	*member
	role     siteRole
	alliance *federation.Alliance // nil for a lone log

	logKeys    [][]string // the log's current vkeys, and the next ones if there are any
	trust      *folder.TrustFile
	complaints *complaints
	index      *index.Index // shared by the sites of one alliance
	judge      *rulebook.Judge
	applicant  applicantSource               // only of a pilot's city
	remindTo   atomic.Pointer[config.Remind] // A new invitation may change it.

	witness        *witness.Witness   // nil without its key or its heads
	outsideWitness *witness.Witness   // likewise
	mirrorKey      *checkpoint.Signer // nil if there is none
	listed         *loglist.Set       // nil unless the witness reads public lists
}

// siteRole is what a site asks of its role, which is loneRole or cityRole.
type siteRole interface {
	// publisherAt is role.publisher for a log of this size. It never asks another node.
	publisherAt(id declaration.KeyID, index, size uint64) (ed25519.PublicKey, bool)
	// publishers returns the keys that may sign the next entry.
	publishers() []ed25519.PublicKey
	// earlier returns the logs from which this one goes on.
	earlier() []*ledgerv1.EarlierLog
	// provable returns a city's log, or nil if this node does not have it.
	provable(ctx context.Context, city string) *provableLog

	// mayCosign returns an error while the city's witness must sign nothing.
	mayCosign() error
	// inAlliance reports whether an origin is, was or may be that of a log of the city's alliance.
	inAlliance(origin string) bool
}

// newSite reads the city's trust.json, and checks that it is for this log.
func newSite(m *member) (*site, error) {
	logKeys, err := folder.VKeys(m.cfg)
	if err != nil {
		return nil, err
	}
	trust, err := folder.OpenTrust(m.cfg.Trust, m.origin, logKeys...)
	if err != nil {
		return nil, err
	}
	s := &site{member: m, logKeys: logKeys, trust: trust}
	s.complaints = newComplaints(s, m.whole.Now, m.logger)
	return s, nil
}

// hasLeft reports whether the city's membership has ended.
func (s *site) hasLeft() bool {
	if s.alliance == nil {
		return false
	}
	m := s.alliance.Known().Member(s.cfg.City)
	return m != nil && m.Left
}

// setRemind says where the city's reminders go from now on.
func (s *site) setRemind(to config.Remind) {
	cfg := s.cfg
	cfg.Remind = to
	s.outbox.Serve(cfg)
	s.remindTo.Store(&to)
	s.complaints.news.Tell()
}

// run does the site's background work until ctx ends.
func (s *site) run(ctx context.Context) {
	var g sync.WaitGroup
	g.Go(func() { s.complaints.run(ctx) })
	g.Go(func() { s.remind(ctx) })
	if s.listed != nil {
		g.Go(func() { s.listed.Run(ctx) })
	}
	g.Wait()
}

// reload reads trust.json again, and looks for a day of complaints to list.
func (s *site) reload() {
	s.complaints.wake.Tell()
	s.complaints.news.Tell()
	if err := s.trust.Reload(); err != nil {
		s.logger.Error("reading trust again; the old one stays in force", slog.String("origin", s.origin), slog.Any("err", err))
		return
	}
	s.logger.Info("trust read again", slog.String("origin", s.origin))
}
