package trial

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"net/http"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/drafting/filing"
	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/web"
)

// Options configure a Site.
type Options struct {
	Host      string // that the caller listens on, such as "127.0.0.1:8700"
	Base      string // see web.Options
	Desk      string // see web.Trial
	Workspace shorthand.Workspace
	Now       func() time.Time
}

// Site is the public site of records that nobody has published.
type Site struct {
	*office.Trial

	opts  Options
	dir   string
	log   index.Log
	index *index.Index
	mux   *http.ServeMux
}

// Open builds the site of the sources' new records. The caller closes it.
func Open(ctx context.Context, sources []*office.Source, opts Options) (_ *Site, err error) {
	s, city := &Site{opts: opts, mux: http.NewServeMux()}, cmp.Or(opts.Workspace.City, "zz-trial")
	if s.Trial, err = office.Try(sources, city, opts.Now()); err != nil {
		return nil, err
	}
	if s.log, err = sign(s.Trial, city, opts.Now()); err != nil {
		return nil, err
	}
	if s.dir, err = os.MkdirTemp("", "cityproof-trial-"); err != nil {
		return nil, fmt.Errorf("making a temporary folder for the search: %w", err)
	}
	s.index = index.Open(s.dir, index.Options{Now: opts.Now})
	if err := s.index.Update(ctx, []index.Log{s.log}); err != nil {
		return nil, errors.Join(err, s.Close())
	}
	about := &web.Trial{Desk: opts.Desk, Country: opts.Workspace.Country}
	for _, p := range s.Problems {
		about.Problems = append(about.Problems, fmt.Sprintf("%s, %s: %s (%s)", office.RecordName(p.Draft), p.Field, p.Message, p.Rule))
	}
	pages := web.Options{Base: opts.Base, URL: s.URL(), City: city, Trial: about, Patient: true, Now: opts.Now, Attachments: s.attachment}
	s.mux.Handle("/", web.New(s.index, pages))
	s.mux.HandleFunc("GET "+opts.Base+"/filings/{lang}/{file}", s.serveFiling)
	s.mux.HandleFunc("GET "+opts.Base+"/log/attachments/{sum}", s.serveAttachment)
	s.mux.HandleFunc("GET "+opts.Base+"/log/files/{body}/{sum}", s.serveAttachment)
	s.mux.Handle("GET "+opts.Base+"/register.sqlite", s.index.Download())
	return s, nil
}

// URL returns the address of the first page.
func (s *Site) URL() string { return "http://" + s.opts.Host + s.opts.Base }

// Close deletes the index. s may be nil.
func (s *Site) Close() error {
	if s == nil {
		return nil
	}
	return errors.Join(s.index.Close(), os.RemoveAll(s.dir))
}

// ServeHTTP refuses other sites' pages in the officer's browser: those that send their Origin, and
// those whose name was pointed at this computer.
func (s *Site) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if from := r.Header.Get("Origin"); strings.Replace(r.Host, "localhost:", "127.0.0.1:", 1) != s.opts.Host || from != "" && from != "http://"+r.Host {
		http.Error(w, "this trial answers only at "+s.opts.Host, http.StatusForbidden)
		return
	}
	w.Header().Set("Cross-Origin-Resource-Policy", "same-origin")
	w.Header().Set("X-Content-Type-Options", "nosniff")
	s.mux.ServeHTTP(unstored{w}, r)
}

// unstored keeps pages out of the browser's cache, where they would outlast the trial and pass for
// those of the next one.
type unstored struct{ http.ResponseWriter }

func (w unstored) WriteHeader(status int) {
	w.Header().Set("Cache-Control", "no-store")
	w.ResponseWriter.WriteHeader(status)
}

func (s *Site) attachment(_ string, sum [sha256.Size]byte) ([]byte, error) {
	if s.Files[sum] == nil {
		return nil, os.ErrNotExist
	}
	return s.Files[sum], nil
}

func (s *Site) serveAttachment(w http.ResponseWriter, r *http.Request) {
	sum, _ := hex.DecodeString(r.PathValue("sum")) // A wrong digit makes it too short.
	if len(sum) != sha256.Size || s.Files[[sha256.Size]byte(sum)] == nil {
		http.NotFound(w, r)
		return
	}
	send(w, r, "application/octet-stream", s.Files[[sha256.Size]byte(sum)])
}

// serveFiling marks every row as a draft, because the file may be passed on.
func (s *Site) serveFiling(w http.ResponseWriter, r *http.Request) {
	name, output, _ := strings.Cut(r.PathValue("file"), ".")
	kind, err := filing.Shipped(name)
	if err != nil || output == filing.PDF || !slices.Contains(kind.Outputs, output) {
		http.NotFound(w, r)
		return
	}
	source := office.FilingSource{Workspace: s.opts.Workspace, Now: s.opts.Now()}
	source.Attachment = func(sum [sha256.Size]byte) ([]byte, error) { return s.log.Source.Attachment(r.Context(), sum) }
	marked, l := *kind, words.In(cmp.Or(kind.Language, r.PathValue("lang")))
	marked.Note = filing.Text{l.Tag(): l.Text("trial.notice") + " " + kind.Note.In(l.Tag())}
	var b bytes.Buffer
	filled, err := source.FillTrial(&marked, s.Trial, origin, l.Tag())
	if err == nil {
		err = filled.Write(&b, output)
	}
	switch {
	case err != nil:
		http.Error(w, err.Error(), http.StatusUnprocessableEntity)
	case output == filing.HTML:
		send(w, r, "text/html; charset=utf-8", b.Bytes())
	default:
		send(w, r, "application/octet-stream", b.Bytes())
	}
}

func send(w http.ResponseWriter, r *http.Request, contentType string, content []byte) {
	w.Header().Set("Content-Type", contentType)
	w.Header().Set("Content-Security-Policy", filing.PagePolicy())
	http.ServeContent(w, r, "", time.Time{}, bytes.NewReader(content))
}
