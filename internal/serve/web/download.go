package web

import (
	"bufio"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strconv"
	"time"

	"github.com/klauspost/compress/gzip"

	"github.com/cityproof/cityproof/internal/answers/index"
)

// A download is the whole of a list with more than listing.FileRows, as CSV, a workbook or a calendar.
// It would outlast a page's turn and time, so it has bounds of its own.
const (
	// maxDownloads limits those that wait, are being written or are being sent.
	maxDownloads = 4
	// downloadTimeout bounds the waiting and the writing of one.
	downloadTimeout = 10 * time.Minute
	// downloadRetry is how long a reader whose download is refused should stay away.
	downloadRetry = 30 * time.Second
	// stall is how long a reader may take for sendStep bytes.
	stall    = 10 * time.Second
	sendStep = 32 << 10
)

// download answers a visit whose list has turned out to be long. It holds no turn of a page.
func (s *Site) download(w http.ResponseWriter, r *http.Request, v *visit) {
	refuse := func() {
		out := v.busy()
		out.header.Set("Retry-After", strconv.Itoa(int(downloadRetry.Seconds())))
		out.send(w, r)
	}
	select {
	case s.downloads <- struct{}{}:
		defer func() { <-s.downloads }()
	default:
		refuse()
		return
	}
	_ = http.NewResponseController(w).SetWriteDeadline(time.Now().Add(downloadTimeout + stall)) // Not every writer has one.
	ctx, cancel := context.WithTimeout(r.Context(), downloadTimeout)
	defer cancel()
	out, err := v.respondAtLength(ctx)
	if err != nil {
		if out = v.failure(ctx, err); out.status == http.StatusServiceUnavailable {
			refuse()
			return
		}
	}
	defer out.close()
	out.send(w, r)
}

// respondAtLength is like respond for a download. Only one at a time holds a view, because the index
// has few, and because an open one holds up the purge after an erasure. The caller must close the response.
func (v *visit) respondAtLength(ctx context.Context) (*response, error) {
	s := v.site
	select {
	case s.writing <- struct{}{}:
		defer func() { <-s.writing }()
	case <-ctx.Done():
		return nil, ctx.Err()
	}
	spool, err := s.index.NewSpool()
	if err != nil {
		return nil, err
	}
	rested := time.Now()
	v.spool, v.rest = spool, func() {
		s.opts.Gate.Yield(ctx, time.Since(rested))
		rested = time.Now()
	}
	out, err := v.respond(ctx)
	if err != nil || out.spool == nil {
		_ = spool.Close() // Nothing in it is needed.
	}
	return out, err
}

// spoolList writes a page's list into the visit's spool, compressed.
func (v *visit) spoolList(p *page) (*response, error) {
	sum, length := sha256.New(), new(byteCount)
	file := bufio.NewWriterSize(v.spool, sendStep)
	z, _ := gzip.NewWriterLevel(file, gzip.BestSpeed) // The level is valid.
	plain := bufio.NewWriterSize(io.MultiWriter(z, sum, length), sendStep)
	if err := v.streamList(p.List, plain); err != nil {
		return nil, fmt.Errorf("writing the list as %s: %w", v.format, err)
	}
	if err := errors.Join(plain.Flush(), z.Close(), file.Flush()); err != nil {
		return nil, err
	}
	out := &response{status: http.StatusOK, header: headerOf(formats[v.format].contentType, sum.Sum(nil)), spool: v.spool, length: int(*length)}
	v.describeFile(out.header, p)
	return out, nil
}

// byteCount counts what is written to it.
type byteCount int

func (n *byteCount) Write(p []byte) (int, error) {
	*n += byteCount(len(p))
	return len(p), nil
}

// sendSteadily sends a body for as long as the reader keeps taking it.
func sendSteadily(w http.ResponseWriter, body io.Reader) {
	control := http.NewResponseController(w)
	for {
		_ = control.SetWriteDeadline(time.Now().Add(stall)) // Not every writer has one.
		_, err := io.CopyN(w, body, sendStep)
		if errors.Is(err, index.ErrUnavailable) {
			panic(http.ErrAbortHandler) // The reader must not take a part for the whole.
		}
		if err != nil { // It is the end, or else the body falls short of its Content-Length.
			return
		}
	}
}
