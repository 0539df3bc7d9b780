package hosting

import (
	"cmp"
	"fmt"
	"net"
	"net/url"
	"os"
	"path/filepath"
	"strconv"
	"strings"

	"github.com/cityproof/cityproof/internal/node/admin"
	"github.com/cityproof/cityproof/internal/node/config"
)

const lastPort = 65535

// neighbour is another node of the host. Its own node has no name.
type neighbour struct {
	*config.Config
	name string
}

func (n neighbour) String() string { return "the node of " + n.Members[0].City }

// neighbours returns the host's own node, and each hosted one whose configuration can be read.
func (o *Options) neighbours() []neighbour {
	all := []neighbour{{Config: o.Host}}
	entries, _ := os.ReadDir(o.Under) // Making the folder reports what is wrong.
	for _, e := range entries {
		name, ok := strings.CutPrefix(e.Name(), prefix)
		if !ok {
			continue
		}
		if cfg, err := config.Load(filepath.Join(o.Under, e.Name(), "node", "node.yaml")); err == nil {
			all = append(all, neighbour{cfg, name})
		}
	}
	return all
}

// portOf returns 0 for an address without a port.
func portOf(address string) int {
	_, text, _ := net.SplitHostPort(address)
	port, _ := strconv.Atoi(text)
	return port
}

func join(host string, port int) string { return net.JoinHostPort(host, strconv.Itoa(port)) }

// ports says who has each port, whether that node runs or not.
type ports map[int]string

func portsOf(others []neighbour) ports {
	taken := ports{}
	for _, other := range others {
		for _, address := range []string{other.HTTP.Listen, other.GRPC.Listen, other.Debug.Listen} {
			taken[portOf(address)] = other.String()
		}
	}
	return taken
}

// check says why a node can't listen on a port.
func (p ports) check(host string, port int) error {
	if port < 1024 || port > lastPort {
		return fmt.Errorf("the port %d is not between 1024 and %d", port, lastPort)
	}
	if owner := p[port]; owner != "" {
		return fmt.Errorf("the port %d is taken by %s", port, owner)
	}
	l, err := net.Listen("tcp", join(host, port))
	if err != nil {
		return fmt.Errorf("the port %d is taken: %w", port, err)
	}
	return l.Close()
}

// take returns the wanted port or, if that is 0, the first free one above another.
func (p ports) take(host string, wanted, above int, hint string) (int, error) {
	port := wanted
	if wanted == 0 {
		port = max(above+1, 1024)
		for port < lastPort && p.check(host, port) != nil {
			port++
		}
	}
	if err := p.check(host, port); err != nil {
		return 0, refuse(hint, "%v", err)
	}
	p[port] = "this node's other listener"
	return port, nil
}

// listeners chooses the node's addresses.
//
// A hosted node has no certificate, so officers reach its gRPC through the proxy. Other members'
// nodes know it by its TLS key, which the proxy lacks, so they come to its own port.
func (o *Options) listeners(u *url.URL, others []neighbour) (node admin.InitOptions, err error) {
	taken := portsOf(others)
	httpHost, grpcHost := "127.0.0.1", ""
	if isLocal(u) {
		grpcHost = httpHost
	}
	wanted, hint := o.HTTPPort, "give another --http-port, or leave it out to get a free one"
	if u.Scheme == "http" { // A rehearsal has no proxy.
		wanted, hint = cmp.Or(portOf(u.Host), 80), "give --url another port"
		if o.HTTPPort != 0 && o.HTTPPort != wanted {
			return node, refuse("leave out --http-port", "without https, the node listens on the port of %s", u)
		}
		if u.Hostname() != "localhost" {
			httpHost, grpcHost = u.Hostname(), u.Hostname()
		}
	}
	httpPort, err := taken.take(httpHost, wanted, portOf(o.Host.HTTP.Listen), hint)
	if err != nil {
		return node, err
	}
	grpcPort, err := taken.take(grpcHost, o.GRPCPort, portOf(o.Host.GRPC.Listen), "give another --grpc-port, or leave it out to get a free one")
	if err != nil {
		return node, err
	}
	node.HTTP, node.GRPC = join(httpHost, httpPort), join(grpcHost, grpcPort)
	if u.Scheme == "https" {
		node.PublicGRPC = join(u.Hostname(), cmp.Or(portOf(u.Host), 443))
		node.Gossip = join(u.Hostname(), grpcPort)
		if u.Path != "" { // A gRPC call carries no path by which the proxy could tell the nodes apart.
			node.PublicGRPC = node.Gossip
		}
	}
	return node, nil
}
