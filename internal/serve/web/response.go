package web

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"io"
	"maps"
	"net/http"
	"strconv"
	"strings"
	"sync"

	"github.com/klauspost/compress/gzip"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/serve/streetmap"
)

const contentSecurityPolicy = "default-src 'none'; script-src 'self'; style-src 'self'; font-src 'self'; connect-src 'self'; " +
	"img-src 'self'; form-action 'self'; frame-ancestors 'none'; base-uri 'none'"

// forAMoment lets a CDN absorb a crowd, and lets an erased text leave it within seconds. Browsers ask every time.
const forAMoment = "public, s-maxage=5, max-age=0"

// forEver is for a file whose path has the hash of its content.
const forEver = "public, max-age=31536000, immutable"

// response is a finished answer. It holds only the compressed body, which nearly every client takes.
type response struct {
	status  int
	header  http.Header
	gzipped []byte
	spool   *index.Spool // has the compressed body of a download, which is sent only once
	length  int          // of the body before it was compressed

	provisional bool // the site's own cache must not keep it
}

var compressors = sync.Pool{New: func() any { return gzip.NewWriter(nil) }}

func newResponse(contentType string, body []byte) *response {
	z, _ := compressors.Get().(*gzip.Writer)
	defer compressors.Put(z)
	return compressedResponse(z, contentType, body)
}

func compressedResponse(z *gzip.Writer, contentType string, body []byte) *response {
	var gzipped bytes.Buffer
	z.Reset(&gzipped)
	_, _ = z.Write(body) // a Buffer does not fail
	_ = z.Close()
	sum := sha256.Sum256(body)
	return &response{status: http.StatusOK, header: headerOf(contentType, sum[:]), gzipped: gzipped.Bytes(), length: len(body)}
}

// headerOf returns the header of a body with that SHA-256.
func headerOf(contentType string, sum []byte) http.Header {
	return http.Header{
		"Content-Type":            {contentType},
		"Cache-Control":           {forAMoment},
		"Etag":                    {fmt.Sprintf(`W/"%.12x"`, sum)},
		"Content-Security-Policy": {contentSecurityPolicy},
		"X-Content-Type-Options":  {"nosniff"},
		"Referrer-Policy":         {"same-origin"},
	}
}

// redirection sends the reader on to another address of the site.
func redirection(address string) *response {
	out := newResponse("text/plain; charset=utf-8", []byte(address+"\n"))
	out.status = http.StatusFound
	out.header.Set("Location", address)
	return out
}

func (a *response) size() int {
	const header = 1 << 10
	return header + cap(a.gzipped)
}

// send writes the response. It ignores write errors, which mean that the client is gone.
func (a *response) send(w http.ResponseWriter, r *http.Request) {
	h := w.Header()
	maps.Copy(h, a.header)
	h.Set("Vary", strings.Join(append(h.Values("Vary"), "Accept-Encoding"), ", ")) // nginx reads only one line of it
	switch {
	case a.status == http.StatusOK && strings.Contains(r.Header.Get("If-None-Match"), a.header.Get("Etag")):
		w.WriteHeader(http.StatusNotModified)
	case streetmap.AcceptsGzip(r.Header.Get("Accept-Encoding")):
		body, size := a.compressed()
		h.Set("Content-Encoding", "gzip")
		h.Set("Content-Length", strconv.FormatInt(size, 10))
		w.WriteHeader(a.status)
		a.copy(w, body)
	default:
		h.Set("Content-Length", strconv.Itoa(a.length))
		w.WriteHeader(a.status)
		body, _ := a.compressed()
		if z, err := gzip.NewReader(body); err == nil {
			a.copy(w, z)
		}
	}
}

func (a *response) compressed() (body io.Reader, size int64) {
	if a.spool != nil {
		return a.spool, a.spool.Size()
	}
	return bytes.NewReader(a.gzipped), int64(len(a.gzipped))
}

func (a *response) copy(w http.ResponseWriter, body io.Reader) {
	if a.spool != nil {
		sendSteadily(w, body)
	} else {
		_, _ = io.Copy(w, body)
	}
}

// close frees the disk that a download takes.
func (a *response) close() {
	if a.spool != nil {
		_ = a.spool.Close() // It has been read, or never will be.
	}
}
