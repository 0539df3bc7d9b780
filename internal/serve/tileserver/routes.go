package tileserver

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net/http"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/ledger"
	"github.com/cityproof/cityproof/internal/ledger/mirrorstore"
	"github.com/cityproof/cityproof/internal/peers/mirror"
	"github.com/cityproof/cityproof/internal/peers/witness"
	"github.com/cityproof/cityproof/internal/serve/priority"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// Server adds the paths of logs to a mux.
type Server struct {
	gate   *priority.Gate
	logger *slog.Logger
}

// New returns a server whose readers pass the gate.
func New(gate *priority.Gate, logger *slog.Logger) *Server { return &Server{gate, logger} }

// Ledger serves the node's own log at base/log. base is "" or "/path".
func (s *Server) Ledger(mux *http.ServeMux, base string, l *ledger.Ledger) {
	mux.Handle("GET "+base+"/log/final", serveNote(l.Final, http.StatusNotFound, "no head of this log is final"))
	s.own(mux, base, l, false)
}

// Standby serves a standby's copy of the node's own log, without the final head. The writer may have a file that the copy
// lacks, so it answers 503 in place of 404. A balancer then asks the writer, and no mirror takes the file for withheld.
func (s *Server) Standby(mux *http.ServeMux, base string, l *ledger.Ledger) {
	s.own(mux, base, l, true)
}

func (s *Server) own(mux *http.ServeMux, base string, l *ledger.Ledger, standby bool) {
	mux.Handle("GET "+base+"/log/checkpoint", serveNote(l.Published, http.StatusServiceUnavailable, "no checkpoint is published yet"))
	own := &served{Stored: l, standby: standby, notice: func(ctx context.Context, index uint64) ([]byte, error) {
		rc, err := l.Receipt(ctx, index)
		if err != nil {
			return nil, err
		}
		return receipt.New(rc.Envelope, rc.Body, rc.Index, rc.Path, rc.Note).Format()
	}}
	s.files(mux, base+"/log", func(*http.Request) (*served, error) { return own, nil })
}

// Mirror serves each copy at base/mirror/<origin hash>, where the mirror also takes new heads.
func (s *Server) Mirror(mux *http.ServeMux, base string, m *mirror.Mirror) {
	witness.NewHandler(m.Witness, s.logger).MirrorRoutes(mux, base)
	s.files(mux, base+"/mirror/{origin}", func(r *http.Request) (*served, error) {
		origin, err := parseHash(r.PathValue("origin"))
		if err != nil {
			return nil, errNoCopy
		}
		log, err := m.Copy(origin)
		if log == nil {
			return nil, cmp.Or(err, errNoCopy)
		}
		return &served{
			Stored:  log,
			notice:  func(ctx context.Context, index uint64) ([]byte, error) { return m.Notice(ctx, origin, log, index) },
			damaged: func(e *mirrorstore.DamagedError) { m.ReportDamage(origin, e) },
			signed:  func() (uint64, proof.Hash, error) { return m.Cosigned(origin) },
		}, nil
	})
}

var errNoCopy = fmt.Errorf("that log is %w", mirrorstore.ErrNotFound)

// files adds the paths that every log has below its prefix.
func (s *Server) files(mux *http.ServeMux, prefix string, find func(*http.Request) (*served, error)) {
	for path, serve := range map[string]func(*served, http.ResponseWriter, *http.Request) error{
		"/tile/{path...}":          (*served).serveTile,
		"/bodies/bundle/{path...}": (*served).serveBodies,
		"/bodies/{hash}":           (*served).serveBody,
		"/" + client.LaterPath:     (*served).serveLater,
		"/attachments/{hash}":      (*served).serveAttachment,
		"/files/{body}/{hash}":     (*served).serveJoined,
	} {
		mux.Handle("GET "+prefix+path, s.gate.Handler(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			sandbox(w)
			log, err := find(r)
			if err == nil {
				err = serve(log, w, r)
			}
			if notice, erased := erasedBy(err); erased {
				err = log.serveGone(w, r, notice)
			}
			if err != nil {
				s.fail(w, r, log, err)
			}
		})))
	}
}

// erasedBy returns the index of the notice if err says that a file was erased.
func erasedBy(err error) (notice uint64, ok bool) {
	if e, ok := errors.AsType[*ledger.ErasedError](err); ok {
		return e.Notice, true
	}
	if e, ok := errors.AsType[*mirrorstore.ErasedError](err); ok {
		return e.Notice, true
	}
	return 0, false
}

func (s *Server) fail(w http.ResponseWriter, r *http.Request, log *served, err error) {
	var notFound *ledger.NotFoundError
	var damaged *mirrorstore.DamagedError
	switch {
	case errors.Is(err, errBadPath):
		http.Error(w, err.Error(), http.StatusBadRequest)
		return
	case errors.As(err, &notFound) && log != nil && log.standby:
		w.Header().Set("Cache-Control", "no-store")
		http.Error(w, "this standby lacks the file: ask the writer", http.StatusServiceUnavailable)
		return
	case errors.As(err, &notFound), errors.Is(err, mirrorstore.ErrNotFound):
		w.Header().Set("Cache-Control", fresh) // It may come later.
		http.Error(w, err.Error(), http.StatusNotFound)
		return
	case log != nil && errors.As(err, &damaged):
		log.damaged(damaged)
	case r.Context().Err() == nil:
		s.logger.Error("reading a log for a visitor", slog.String("path", r.URL.Path), slog.Any("err", err))
	}
	http.Error(w, "this node can't read that now", http.StatusInternalServerError)
}
