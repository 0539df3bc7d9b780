package desk

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/desk/frame"
	"github.com/cityproof/cityproof/internal/ground/lazy"
	"github.com/cityproof/cityproof/internal/register/hostname"
	"github.com/cityproof/cityproof/internal/serve/pmtiles"
)

// The desk fetches the streets for the browser, so that its pages may talk to no other origin. The
// map could not read a raster server by itself either, unless that server allows other origins.

// openStreetMap gives the raster tiles if the workspace names no other server.
const openStreetMap = "https://tile.openstreetmap.org/{z}/{x}/{y}.png"

const (
	// maxRelayed bounds one raster tile, or one range of the node's street map.
	maxRelayed = 16 << 20
	// streetsPatience is how long a page waits to hear whether the node has a street map.
	streetsPatience = 3 * time.Second
	// deepestZoom is the last level of raster tiles that is asked for.
	deepestZoom = 24
)

// cityMap is what the node last said about its street map.
type cityMap struct {
	bounds *box // nil if it has none
	at     time.Time
}

// streetsAddress returns the address of the node's street map. Like every request to the node, it
// must use TLS unless the node is on this machine.
func (d *Desk) streetsAddress() (string, error) {
	node := d.opts.Workspace.Node
	_, err := client.Server(node)
	return strings.TrimRight(node, "/") + "/map.pmtiles", err
}

// cityBounds returns what the node's street map covers, or nil if there is no such map.
func (v *visit) cityBounds() *box {
	d := v.desk
	if v.Offline() != nil {
		return nil
	}
	if time.Since(d.cityMap.at) >= whileWriting {
		ctx, cancel := context.WithTimeout(v.R.Context(), streetsPatience)
		defer cancel()
		d.cityMap = cityMap{bounds: d.readBounds(ctx), at: time.Now()}
	}
	return d.cityMap.bounds
}

func (d *Desk) readBounds(ctx context.Context) *box {
	address, err := d.streetsAddress()
	if err != nil {
		return nil
	}
	got, err := d.fetch(ctx, address, fmt.Sprint("bytes=0-", pmtiles.StartSize-1))
	if err != nil {
		return nil
	}
	b, err := pmtiles.ParseBounds(got.content)
	if err != nil {
		return nil
	}
	return &box{b.West, b.South, b.East, b.North}
}

// oneRange matches the only kind of Range header that the map sends.
var oneRange = lazy.Regexp(`^bytes=[0-9]{1,15}-[0-9]{1,15}$`)

// serveStreets relays one range of the node's street map.
func (d *Desk) serveStreets(w http.ResponseWriter, r *http.Request) {
	wanted := r.Header.Get("Range")
	if !oneRange.MatchString(wanted) {
		http.Error(w, "ask for one range of the street map, such as Range: bytes=0-16383", http.StatusBadRequest)
		return
	}
	d.mu.Lock() // Joining an alliance gives the workspace its node.
	address, err := d.streetsAddress()
	d.mu.Unlock()
	if err != nil {
		http.Error(w, err.Error(), http.StatusNotFound)
		return
	}
	d.relay(w, r, address, wanted)
}

// serveRaster relays one tile of the raster server. The pages ask for none until the officer does.
func (d *Desk) serveRaster(w http.ResponseWriter, r *http.Request) {
	d.mu.Lock()
	address := d.raster()
	d.mu.Unlock()
	limit := uint64(deepestZoom + 1)
	for _, part := range []string{"z", "x", "y"} {
		n, err := strconv.ParseUint(r.PathValue(part), 10, 32)
		if err != nil || n >= limit || address == "" {
			http.Error(w, "there is no such tile", http.StatusBadRequest)
			return
		}
		if part == "z" {
			limit = 1 << n
		}
		address = strings.ReplaceAll(address, "{"+part+"}", strconv.FormatUint(n, 10))
	}
	d.relay(w, r, address, "")
}

// raster returns the pattern of the raster tiles' addresses. ParseWorkspace has checked it. A served desk
// has only what its operator has named, which may be nothing.
func (d *Desk) raster() string {
	if d.opts.Served != nil {
		return d.opts.Workspace.Map
	}
	return cmp.Or(d.opts.Workspace.Map, openStreetMap)
}

func hostOf(address string) string {
	u, err := url.Parse(address)
	if err != nil {
		return address
	}
	return u.Host
}

// relay answers with a file of another server, or with a range of it.
func (d *Desk) relay(w http.ResponseWriter, r *http.Request, address, wanted string) {
	ctx, cancel := context.WithTimeout(r.Context(), frame.NodePatience)
	defer cancel()
	got, err := d.fetch(ctx, address, wanted)
	if err != nil {
		status := http.StatusBadGateway
		if got.status == http.StatusNotFound || got.status == http.StatusRequestedRangeNotSatisfiable {
			status = got.status
		}
		http.Error(w, err.Error(), status)
		return
	}
	// The other server's type is never passed on: a page or a script of its choosing would run in
	// the desk's origin, and could sign.
	h := w.Header()
	h.Set("Content-Type", "application/octet-stream")
	h.Set("Content-Length", strconv.Itoa(len(got.content)))
	for _, name := range []string{"Content-Range", "ETag"} {
		if value := got.header.Get(name); value != "" {
			h.Set(name, value)
		}
	}
	if wanted == "" {
		h.Set("Cache-Control", "private, max-age=604800") // OpenStreetMap asks for seven days.
	}
	w.WriteHeader(got.status)
	_, _ = w.Write(got.content) //nolint:gosec,nolintlint // It is sent as bytes, which a browser does not run. gosec reports this only on some runs.
}

// fetched is the answer of another server.
type fetched struct {
	status  int
	header  http.Header
	content []byte
}

// fetch gets a file, or the range of it that is wanted. It sends nothing of the browser's request,
// whose address holds the desk's token.
func (d *Desk) fetch(ctx context.Context, address, wanted string) (got fetched, err error) {
	r, err := http.NewRequestWithContext(ctx, http.MethodGet, address, nil) //nolint:gosec,nolintlint // The workspace names the server; a request adds only numbers. gosec reports this only on some runs.
	if err != nil {
		return got, err
	}
	// Raster servers want to know who asks.
	r.Header.Set("User-Agent", "cityproof-desk")
	r.Header.Set("Referer", d.origin+"/")
	status := http.StatusOK
	if wanted != "" {
		r.Header.Set("Range", wanted)
		status = http.StatusPartialContent
	}
	resp, err := (&http.Client{CheckRedirect: sameServer}).Do(r) //nolint:gosec,nolintlint // as above
	if err != nil {
		return got, err
	}
	defer resp.Body.Close()
	got.status, got.header = resp.StatusCode, resp.Header
	if got.status != status {
		return got, fmt.Errorf("reading the map: %s answers %d", r.URL.Host, got.status)
	}
	got.content, err = io.ReadAll(io.LimitReader(resp.Body, maxRelayed+1))
	if len(got.content) > maxRelayed {
		return got, fmt.Errorf("reading the map: %s sends more than %d MiB at once", r.URL.Host, maxRelayed>>20)
	}
	return got, err
}

// sameServer follows a redirect only within the server that was named. Any other could lead into
// the officer's own network (threat T-41).
func sameServer(r *http.Request, via []*http.Request) error {
	const most = 5
	if hostname.Server(r.URL) != hostname.Server(via[0].URL) {
		return errors.New("the map's server redirects to another server")
	}
	if len(via) >= most {
		return errors.New("the map's server redirects too often")
	}
	return nil
}
