package node

import (
	"crypto/sha256"
	"io/fs"
	"log/slog"
	"net/http"
	"strings"

	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/serve/look"
	"github.com/cityproof/cityproof/internal/serve/manners"
	"github.com/cityproof/cityproof/internal/serve/web"
)

// pages returns a city's public pages.
func (n *node) pages(s *site, streets func() web.Streets) *web.Site {
	opts := web.Options{URL: strings.TrimSuffix(s.cfg.URL, "/"), City: s.cfg.City, Gate: n.gate, Now: n.cfg.Now, Logger: n.opts.Logger}
	opts.Complain, opts.Policy = s.complaints.take, s.trust.Policy()
	opts.HoldsComplaint = n.holdsComplaint
	if s.alliance == nil {
		opts.Losses = s.trust.Current().Losses("")
	}
	opts.Base, opts.Judge, opts.Desks = publicPath(s.cfg), s.judge, n.cfg.Desks
	opts.Streets, opts.DaysToPlay = streets, n.cfg.DaysBehind
	opts.Help, opts.StagedFork = true, n.cfg.StagedFork
	opts.Attachments, opts.Mirrors = s.attachmentOf, s.mirrorsAttachment
	opts.Look = n.openLook(s)
	if s.alliance != nil {
		opts.Root = s.alliance.Root
		opts.Roster = s.alliance.Roster
		opts.Fork = s.alliance.ProofAgainst
	}
	if s.cfg.Folder != "" {
		opts.Host = n.home
	}
	pages := web.New(s.index, opts)
	if n.home == nil {
		n.home = pages
	}
	return pages
}

// mountPages returns the handler of a city's pages, for requests below its base path.
func mountPages(pages *web.Site, m config.Member) http.Handler {
	public := publicPath(m)
	serve := http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		pages.ServeHTTP(w, rebased(r, m.BasePath, public))
	})
	return manners.WithMethods(serve, func(r *http.Request) bool {
		return pages.Takes(rebased(r, m.BasePath, public))
	})
}

// openLook returns a city's look. A town of a pilot inherits the links of the pilot's own site.
func (n *node) openLook(s *site) look.Look {
	own, err := look.Open(s.cfg.City, s.cfg.Look)
	if err != nil { // A picture must not keep the log from being served.
		s.logger.Error("the pages have no logo", slog.String("city", s.cfg.City), slog.Any("err", err))
	}
	return n.cfg.Inherit(s.cfg, own)
}

// attachmentOf reads a file from this node's copy of a member's log.
func (s *site) attachmentOf(member string, sum [sha256.Size]byte) ([]byte, error) {
	if s.alliance == nil {
		return s.ledger.Attachment(sum)
	}
	m := s.alliance.Known().Member(member)
	if m == nil {
		return nil, fs.ErrNotExist
	}
	origin, _, _ := s.alliance.ShownLog(m)
	log, err := s.alliance.StoredLog(origin)
	if err != nil {
		return nil, err
	}
	return log.Attachment(sum)
}

// mirrorsAttachment reports whether this site's mirror serves a file of the log with an origin.
func (s *site) mirrorsAttachment(origin string, sum [sha256.Size]byte) bool {
	city, isMember := s.role.(*cityRole)
	if !isMember || city.mirror == nil {
		return false
	}
	log, err := city.mirror.Copy(sha256.Sum256([]byte(origin)))
	if log == nil || err != nil {
		return false
	}
	has, err := log.HasAttachment(sum)
	return has && err == nil
}
