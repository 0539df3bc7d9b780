package node

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"sync/atomic"
	"time"

	"github.com/cityproof/cityproof/internal/node/condition"
	"github.com/cityproof/cityproof/internal/register/hostname"
)

const (
	// pagesEvery is the pause between two pages that a node asks itself for.
	pagesEvery = time.Minute
	// trialPage takes the way of every page through the port, the queue and the index. It is asked for as
	// data, because the first page in HTML loads all languages, which take some 25 MiB for good.
	trialPage = "/en/erased.json"
)

// pagesTrial asks the node's own web port for a page, as a visitor would. It does not pass a proxy or
// the DNS, because many servers can't reach their own public address.
type pagesTrial struct {
	node  *node
	trial condition.Trial
	shown atomic.Pointer[time.Time] // when the port last showed a certificate that was in date
}

// keep tries until ctx ends.
func (p *pagesTrial) keep(ctx context.Context, addr net.Addr) {
	n := p.node
	own := newOwnPort(n.opts.Network, addr, n.tls.Config != nil)
	own.transport.DisableKeepAlives = true // A visitor needs a new connection too.
	first := n.members.sites.All()[0].cfg
	if public, err := url.Parse(hostname.InURL(first.URL)); err == nil && n.cfg.TLS.Autocert.OwnHosts {
		own.transport.TLSClientConfig.ServerName = public.Hostname()
	}
	page := own.url.String() + first.BasePath + trialPage
	p.trial.Keep(ctx, pagesEvery, n.cfg.Now, func(ctx context.Context) error { return p.try(ctx, own.transport, page) })
}

func (p *pagesTrial) try(ctx context.Context, by http.RoundTripper, page string) error {
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, page, nil)
	if err != nil {
		return err
	}
	resp, err := by.RoundTrip(req)
	if err != nil {
		return fmt.Errorf("asking for %s: %w", page, err)
	}
	defer resp.Body.Close()
	if resp.TLS != nil && time.Now().Before(resp.TLS.PeerCertificates[0].NotAfter) {
		p.shown.Store(new(p.node.cfg.Now()))
	}
	if resp.StatusCode != http.StatusOK {
		return fmt.Errorf("%s answers %s", page, resp.Status)
	}
	_, err = io.Copy(io.Discard, io.LimitReader(resp.Body, maxRead))
	return err
}

// trouble says why no pages are served, or returns nil. Its text is public, so it names no file.
func (p *pagesTrial) trouble() error {
	for _, x := range p.node.indexers {
		if !x.index.Available() {
			return errors.New("the pages answer 503, because the node has no index, as when its disk is nearly full: the operator must run cityproof-node status")
		}
	}
	if _, err := p.trial.Result(); err != nil {
		return errors.New("the node gets no page from its own port: the operator must run cityproof-node status")
	}
	return nil
}

// report is a condition.Source.
func (p *pagesTrial) report(r *condition.Report, server condition.Server) {
	n := p.node
	for _, x := range n.indexers {
		if first := x.sites[0].cfg; !x.index.Available() {
			r.Add(condition.PagesDown, first.City, fmt.Sprintf("The pages answer 503, because the node has no index. See that %s is a folder in which the node's user can write, with at least %d MiB free. They return within ten minutes. %s",
				first.Index, indexReserve>>20, server.Output()))
		}
	}
	worked, err := p.trial.Result()
	if err != nil { // The list keeps only the first of two texts for one subject.
		r.Add(condition.PagesDown, n.members.sites.All()[0].cfg.City, fmt.Sprintf("The node gets no page from its own port: %.500v. Mend first what else is listed. If this stays, %s", err, server.Restart()))
	} else if worked.IsZero() {
		r.Unknown(condition.PagesDown)
	}
	r.Worked(condition.Pages, worked, "the node's own port served a page's data")
	if n.tls.Config != nil {
		r.Worked(condition.Certificates, timeIn(&p.shown), "the node's own port showed a certificate that was in date")
	}
}

// timeIn returns the zero time if none is stored.
func timeIn(stored *atomic.Pointer[time.Time]) time.Time {
	if at := stored.Load(); at != nil {
		return *at
	}
	return time.Time{}
}
