package index

import (
	"bufio"
	"bytes"
	"cmp"
	"compress/flate"
	"context"
	"encoding/binary"
	"errors"
	"hash/crc32"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"sync/atomic"
	"time"

	"github.com/cityproof/cityproof/internal/ground/durable"
)

// One compressed copy serves the downloads of all days. The day is in the last pages of the file, so the copy stops before
// them, and each request adds them with its own day.

const (
	// tailSize is the number of bytes at the end of an export that hold the table as_of.
	tailSize = 32 << 10
	// placeholder is the day of the shared copy.
	placeholder = "0001-02-03"
	// maxDownloads limits the requests that wait or are being answered.
	maxDownloads = 16
	// rest is how many times its duration the index rests after making a copy.
	rest = 20
	// stall is how long a client may take for 32 KiB.
	stall = 10 * time.Second
)

// offer is the state of the download.
type offer struct {
	requests atomic.Int32
	cancel   atomic.Pointer[context.CancelFunc] // stops the making of a copy

	turn chan struct{} // has an element while the following, or the files, are in use
	copy *packed
	next time.Time // no new copy is made before
}

// packed describes the file that holds the beginning of a DEFLATE stream of an export.
type packed struct {
	version, erased uint64 // of the index
	day             string // on which it was made
	size            int64  // of the export without its tail
	crc             uint32 // of the same bytes
	tail            []byte
}

func (x *Index) packedPath() string { return filepath.Join(x.dir, "download.deflate") }

func (x *Index) exportPath() string { return filepath.Join(x.dir, "download.sqlite") }

// withdrawCopies deletes the download, and breaks off the transfers under way.
func (x *Index) withdrawCopies() error {
	x.erased.Add(1)
	if cancel := x.offer.cancel.Load(); cancel != nil {
		(*cancel)()
	}
	x.offer.turn <- struct{}{}
	defer func() { <-x.offer.turn }()
	x.offer.copy = nil
	return errors.Join(remove(x.packedPath()), remove(x.exportPath()))
}

// openCopy opens the shared copy. It first makes a new one if the index has changed and has rested.
func (x *Index) openCopy(ctx context.Context) (*packed, *os.File, error) {
	o, erased := &x.offer, x.erased.Load()
	select {
	case o.turn <- struct{}{}:
		defer func() { <-o.turn }()
	case <-ctx.Done():
		return nil, nil, ctx.Err()
	}
	if start := time.Now(); (o.copy == nil || o.copy.version != x.Version() || o.copy.day != x.today()) && !start.Before(o.next) {
		// Finish even if this client leaves, or leaving would deny the copy to all others.
		shared, cancel := context.WithCancel(context.WithoutCancel(ctx))
		defer cancel()
		if o.cancel.Store(&cancel); x.erased.Load() != erased {
			return nil, nil, ErrUnavailable
		}
		p := &packed{version: x.Version(), erased: erased, day: x.today()}
		err := errors.Join(x.pack(shared, p), remove(x.exportPath()))
		if x.size() > smallFile {
			o.next = time.Now().Add(rest * time.Since(start))
		}
		if err != nil {
			return nil, nil, err
		}
		o.copy = p
	}
	if o.copy == nil {
		return nil, nil, ErrUnavailable
	}
	f, err := os.Open(x.packedPath())
	if err != nil {
		o.copy = nil
	}
	return o.copy, f, err
}

func (x *Index) pack(ctx context.Context, p *packed) error {
	if x.opts.Room() < 2*x.size() {
		return errNoRoom
	}
	if err := x.Export(ctx, placeholder, x.exportPath()); err != nil {
		return err
	}
	f, err := os.Open(x.exportPath())
	if err != nil {
		return err
	}
	defer func() { _ = f.Close() }()
	defer context.AfterFunc(ctx, func() { _ = f.Close() })()
	if p.size, err = f.Seek(-tailSize, io.SeekEnd); err != nil {
		return err
	}
	if p.tail, err = io.ReadAll(f); err != nil || !bytes.Contains(p.tail, []byte(placeholder)) {
		return cmp.Or(err, errors.New("the day is not at the end of the export"))
	}
	return durable.Replace(x.packedPath(), 0o600, func(w io.Writer) error {
		buffered, sum := bufio.NewWriterSize(w, 64<<10), crc32.NewIEEE()
		z, _ := flate.NewWriter(buffered, flate.BestSpeed) // The level is valid.
		_, err := io.Copy(io.MultiWriter(z, sum), io.NewSectionReader(f, 0, p.size))
		p.crc = sum.Sum32()
		return errors.Join(err, z.Flush(), buffered.Flush())
	})
}

// gzipHeader begins a gzip file without a name or a time (RFC 1952).
const gzipHeader = "\x1f\x8b\x08\x00\x00\x00\x00\x00\x00\xff"

// ending returns the tail for a day as a final stored block (RFC 1951, 3.2.4), followed by the gzip trailer.
func (p *packed) ending(day string) []byte {
	tail := bytes.Clone(p.tail)
	copy(tail[bytes.LastIndex(tail, []byte(placeholder)):], day)
	le := binary.LittleEndian
	b := append(le.AppendUint16(le.AppendUint16([]byte{1}, tailSize), ^uint16(tailSize)), tail...)
	return le.AppendUint32(le.AppendUint32(b, crc32.Update(p.crc, crc32.IEEETable, tail)), uint32(p.size+tailSize)) //nolint:gosec // modulo 2^32
}

// Download returns the handler of /register.sqlite. The parameter as_of sets the day of the file's views.
func (x *Index) Download() http.Handler { return http.HandlerFunc(x.serveDownload) }

func (x *Index) serveDownload(w http.ResponseWriter, r *http.Request) {
	h, control := w.Header(), http.NewResponseController(w)
	h.Set("Cache-Control", "no-store")
	h.Set("X-Content-Type-Options", "nosniff")
	day, err := x.checkDay(r.URL.Query().Get("as_of"))
	if err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
		return
	}
	var p *packed
	var f *os.File
	defer x.offer.requests.Add(-1)
	if err = ErrUnavailable; x.offer.requests.Add(1) <= maxDownloads {
		_ = control.SetWriteDeadline(time.Time{}) // A large copy takes longer than the server allows for an answer.
		p, f, err = x.openCopy(r.Context())
		_ = control.SetWriteDeadline(time.Now().Add(stall))
	}
	if err != nil {
		h.Set("Retry-After", "60")
		http.Error(w, "The register can't be downloaded now. Try again in a minute, ask another node, or run: cityproof export --out register.sqlite",
			http.StatusServiceUnavailable)
		return
	}
	defer func() { _ = f.Close() }()
	h.Set("Content-Type", "application/vnd.sqlite3")
	h.Set("Content-Disposition", `attachment; filename="register-`+day+`.sqlite"`)
	body := io.MultiReader(f, bytes.NewReader(p.ending(day)))
	if acceptsGzip(r) {
		h.Set("Content-Encoding", "gzip")
		body = io.MultiReader(strings.NewReader(gzipHeader), body)
	} else {
		h.Set("Content-Length", strconv.FormatInt(p.size+tailSize, 10))
		body = flate.NewReader(body)
	}
	for r.Method != http.MethodHead && !errors.Is(err, io.EOF) {
		if err != nil || x.erased.Load() != p.erased {
			panic(http.ErrAbortHandler) // The client must not take a part for the whole.
		}
		_ = control.SetWriteDeadline(time.Now().Add(stall))
		_, err = io.CopyN(w, body, 32<<10)
	}
}

func acceptsGzip(r *http.Request) bool {
	for coding := range strings.SplitSeq(strings.ReplaceAll(r.Header.Get("Accept-Encoding"), " ", ""), ",") {
		if name, q, weighted := strings.Cut(coding, ";q="); name == "gzip" {
			return !weighted || strings.Trim(q, "0.") != ""
		}
	}
	return false
}
