package node

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"slices"
	"strings"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials"
	"google.golang.org/grpc/credentials/insecure"
	grpchealth "google.golang.org/grpc/health"
	healthv1 "google.golang.org/grpc/health/grpc_health_v1"
	"google.golang.org/grpc/reflection"
	"google.golang.org/grpc/status"
	"google.golang.org/grpc/test/bufconn"

	gossipv1 "github.com/cityproof/cityproof/api/cityproof/gossip/v1"
	ledgerv1 "github.com/cityproof/cityproof/api/cityproof/ledger/v1"
	"github.com/cityproof/cityproof/api/openapi"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/federation"
	"github.com/cityproof/cityproof/internal/node/growing"
	"github.com/cityproof/cityproof/internal/node/https"
	"github.com/cityproof/cityproof/internal/peers/gossipnet"
	"github.com/cityproof/cityproof/internal/peers/witness"
	"github.com/cityproof/cityproof/internal/serve/crowd"
	"github.com/cityproof/cityproof/internal/serve/grpcapi"
	"github.com/cityproof/cityproof/internal/serve/look"
	"github.com/cityproof/cityproof/internal/serve/manners"
	"github.com/cityproof/cityproof/internal/serve/web"
)

// api is the gRPC surface: one server for the public port, and one in memory
// that the REST twin calls, so that REST passes the same limits.
type api struct {
	public, internal *grpc.Server
	health           *grpchealth.Server
	members          growing.List[grpcapi.Member]
}

func (n *node) newAPI(listening string) *api {
	public := n.cfg.GRPC.Public
	if public == n.cfg.GRPC.Listen {
		public = listening // with the port that the kernel chose
	}
	a := &api{health: grpchealth.NewServer()}
	service := grpcapi.New(a.members.All, grpcapi.Options{
		Version: n.opts.Version, Public: public, Observe: n.observePublication, Gate: n.gate, Now: n.cfg.Now, Logger: n.opts.Logger,
	})
	opts := grpcapi.ServerOptions(time.Duration(n.cfg.Limits.RequestTimeout), n.observeCall, n.opts.Logger)
	a.internal = grpc.NewServer(opts...) // its readers have passed the gate at the HTTP port
	opts = append(append(crowd.CountAnswers(gossipnet.Codec()), opts...), grpcapi.Gated(n.gate), grpc.MaxConcurrentStreams(callsAtOnce), grpc.ReadBufferSize(readBuffer))
	speaks := n.gossips()
	switch {
	case speaks != nil:
		opts = append(opts, grpc.Creds(speaks.GossipCredentials(n.tls.Config)))
	case n.tls.Config != nil:
		opts = append(opts, grpc.Creds(credentials.NewTLS(n.tls.Config)))
	}
	a.public = grpc.NewServer(opts...)
	if speaks != nil {
		gossipv1.RegisterGossipServiceServer(a.public, speaks.GossipServer())
	}
	for _, s := range []*grpc.Server{a.public, a.internal} {
		ledgerv1.RegisterLedgerServiceServer(s, service)
	}
	healthv1.RegisterHealthServer(a.public, a.health)
	reflection.Register(a.public)
	a.setServing(true)
	return a
}

// gossips returns the alliance in which this node gossips, or nil. A port presents one TLS
// certificate, so there is at most one.
func (n *node) gossips() *federation.Alliance {
	for _, a := range n.members.alliances {
		if a.Gossips() {
			return a
		}
	}
	return nil
}

func (a *api) setServing(on bool) {
	state := healthv1.HealthCheckResponse_NOT_SERVING
	if on {
		state = healthv1.HealthCheckResponse_SERVING
	}
	a.health.SetServingStatus("", state)
	a.health.SetServingStatus(ledgerv1.LedgerService_ServiceDesc.ServiceName, state)
}

// dial connects the REST twin to the server in memory.
func (a *api) dial() (*grpc.ClientConn, net.Listener, error) {
	l := bufconn.Listen(1 << 20)
	conn, err := grpc.NewClient("passthrough:///in-memory",
		grpc.WithContextDialer(func(ctx context.Context, _ string) (net.Conn, error) { return l.DialContext(ctx) }),
		grpc.WithDefaultCallOptions(grpc.MaxCallRecvMsgSize(maxRESTAnswer)),
		grpc.WithTransportCredentials(insecure.NewCredentials()))
	if err != nil {
		return nil, nil, fmt.Errorf("making the REST API: %w", err)
	}
	return conn, l, nil
}

func (n *node) observePublication(origin string, declarations int, took time.Duration, err error) {
	if err != nil {
		n.metrics.Refused.WithLabelValues(origin, status.Code(err).String()).Inc()
		return
	}
	n.metrics.Published.WithLabelValues(origin).Add(float64(declarations))
	n.metrics.PublishSeconds.WithLabelValues(origin).Observe(took.Seconds())
}

func (n *node) observeCall(method string, err error) {
	n.metrics.RPCs.WithLabelValues(method, status.Code(err).String()).Inc()
}

func placeOf(m config.Member) web.Options {
	return web.Options{Base: publicPath(m), URL: strings.TrimSuffix(m.URL, "/")}
}

// serveRobots speaks for all sites, because crawlers read robots.txt only at the root of a host.
func (n *node) serveRobots(w http.ResponseWriter, r *http.Request) {
	var all []web.Options
	for _, s := range n.members.sites.All() {
		place := placeOf(s.cfg)
		if s.cfg.Folder != "" {
			place.Host = n.home
		}
		all = append(all, place)
	}
	web.Robots(all...).ServeHTTP(w, r)
}

// siteRoutes adds what every city serves, in an alliance or alone.
func (n *node) siteRoutes(ctx context.Context, mux *http.ServeMux, conn *grpc.ClientConn, s *site) error {
	base := s.cfg.BasePath
	if s.witness != nil {
		witness.NewHandler(s.witness, n.opts.Logger).WithOutside(s.outsideWitness, s.role.inAlliance).Routes(mux, base)
		// Here it answers for members' logs too.
		witness.NewHandler(s.outsideWitness, n.opts.Logger).Routes(mux, base+"/outside")
		mux.HandleFunc("GET "+base+"/witness/about", n.aboutWitness(s))
	}
	if err := routeJoin(mux, n.cfg, s.cfg, s.alliance); err != nil {
		return err
	}
	if base != "" { // A proxy may give the site a host of its own.
		mux.Handle("GET "+base+"/robots.txt", web.Robots(placeOf(s.cfg)))
		mux.Handle("GET "+base+look.SecurityTxtPath, n.securityTxt(s.cfg))
	}
	pages := n.pages(s, n.streetRoutes(mux, s))
	// It would block the gate.
	mux.Handle("GET "+base+"/register.sqlite", crowd.AtMost(4, manners.Parameters(pages.WithLicence(s.index.Download()), "as_of")))
	rest, err := grpcapi.Gateway(ctx, conn, s.cfg.City)
	if err != nil {
		return err
	}
	rest = grpcapi.Limited(n.ownReceipts(s, rest), n.gate, time.Duration(n.cfg.Limits.RequestTimeout))
	rest = http.StripPrefix(base, manners.OpenToOtherSites(rest))
	rest = manners.WithMethods(rest, func(r *http.Request) bool {
		return grpcapi.Takes(r.Method, strings.TrimPrefix(r.URL.Path, base))
	})
	mux.Handle(base+"/api/v1/", rest)
	// The metrics count this route apart, because every publication begins with it.
	mux.Handle(base+"/api/v1/log", rest)
	mux.Handle("GET "+base+"/api/v1/receipts/{city}/{file}", n.receipts(s))
	mux.Handle("POST "+base+"/api/v1/complaints", http.NewCrossOriginProtection().Handler(http.HandlerFunc(s.complaints.submit)))
	mux.Handle("GET "+base+"/api/v1/complaints/open", crowd.AtMost(2, http.HandlerFunc(s.complaints.count)))
	mux.Handle("GET "+base+"/api/v1/about", n.gate.Handler(http.HandlerFunc(s.serveAbout)))
	mux.Handle("GET "+base+"/api/v1/dates", crowd.AtMost(2, http.HandlerFunc(s.serveDates)))
	mux.Handle("POST "+base+"/api/v1/tray", http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { s.complaints.serveTray(w, r, n.saveBackup) }))
	mux.Handle("GET "+base+"/api/v1/openapi.json", describeAPI(publicPath(s.cfg)))
	mux.Handle(base+"/", mountPages(pages, s.cfg))
	return nil
}

// describeAPI serves the OpenAPI description of an API that stands below a public path.
func describeAPI(path string) http.Handler {
	basePath := fmt.Appendf(nil, `"basePath": %q`, cmp.Or(path, "/"))
	return http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", "application/json")
		_, _ = w.Write(bytes.Replace(openapi.Ledger, []byte(`"basePath": "/"`), basePath, 1))
	})
}

// maxRESTAnswer bounds an answer of the REST API before it is written as JSON, in bytes.
const maxRESTAnswer = 16 << 20

// callsAtOnce limits the open gRPC calls on one connection. Each can hold a message in memory.
const callsAtOnce = 8

// readBuffer is what every gRPC connection holds, idle or not. The default of 32 KiB adds up to 32
// MiB on a full port.
const readBuffer = 4 << 10

func (n *node) httpServer(handler http.Handler) *http.Server {
	timeout := time.Duration(n.cfg.Limits.RequestTimeout)
	s := &http.Server{
		Handler:           https.Strict(handler),
		ReadHeaderTimeout: min(timeout, 10*time.Second),
		ReadTimeout:       timeout,
		WriteTimeout:      2 * timeout,
		IdleTimeout:       2 * time.Minute,
		ErrorLog:          slog.NewLogLogger(serverLog{n.opts.Logger.Handler()}, slog.LevelError),
	}
	crowd.CountHTTP(s)
	return s
}

// serverLog passes the HTTP server's messages to the node's log. Any stranger can break a handshake
// or a connection, and could fill the disk that way, so those messages are for debugging only.
type serverLog struct{ slog.Handler }

// Handle implements slog.Handler.
func (l serverLog) Handle(ctx context.Context, r slog.Record) error {
	ours := []string{"http: panic", "http2: panic", "http: Accept error"}
	if !slices.ContainsFunc(ours, func(prefix string) bool { return strings.HasPrefix(r.Message, prefix) }) {
		r.Level = slog.LevelDebug
	}
	if !l.Enabled(ctx, r.Level) {
		return nil
	}
	return l.Handler.Handle(ctx, r)
}

// counted counts requests by surface and class of status.
func (n *node) counted(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		sw := &statusWriter{ResponseWriter: w, status: http.StatusOK}
		next.ServeHTTP(sw, r)
		n.metrics.HTTPRequests.WithLabelValues(surface(r.Pattern), fmt.Sprintf("%dxx", sw.status/100)).Inc()
	})
}

// surface returns a metric label from a closed set: the matched pattern, never the visitor's path.
func surface(pattern string) string {
	if pattern == "" {
		return "none"
	}
	return pattern
}

type statusWriter struct {
	http.ResponseWriter
	status int
}

func (w *statusWriter) WriteHeader(status int) {
	w.status = status
	w.ResponseWriter.WriteHeader(status)
}

// Unwrap lets handlers set deadlines through http.ResponseController.
func (w *statusWriter) Unwrap() http.ResponseWriter { return w.ResponseWriter }

// private is a listener beside the two public ports, and what it serves.
type private struct {
	net.Listener
	serve func(net.Listener) error
	stop  func()
}

// openPrivate opens a standby's control sockets, the debug port and the redirect to https, or none.
func (n *node) openPrivate(ctx context.Context) (out []private, err error) {
	defer func() {
		if err != nil {
			for _, p := range out {
				err = errors.Join(err, p.Close())
			}
		}
	}()
	if n.cfg.Debug.Listen != "" {
		l, lerr := listenPrivate(ctx, n.opts.Network, n.cfg.Debug.Listen)
		if lerr != nil {
			return out, lerr
		}
		s := &http.Server{Handler: n.metrics.DebugHandler(n.opts.Level), ReadHeaderTimeout: 10 * time.Second}
		out = append(out, private{l, func(l net.Listener) error { return serveHTTP(s, l) }, func() { _ = s.Close() }})
	}
	if n.cfg.TLS.Autocert.Redirect != "" {
		redirect, rerr := n.openRedirect(ctx)
		if rerr != nil {
			return out, rerr
		}
		out = append(out, redirect)
	}
	for _, c := range n.copies {
		control, cerr := n.openControl(ctx, c)
		if cerr != nil {
			return out, cerr
		}
		if control != nil {
			out = append(out, *control)
		}
	}
	return out, nil
}
