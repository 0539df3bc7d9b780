package hosting

import (
	"cmp"
	"fmt"
	"net"
	"strconv"
	"strings"
)

// caddyLog is only a remark, because a Caddyfile has one block of global options.
const caddyLog = "# Keep the first block of deploy/Caddyfile, or the error log names residents.\n"

// caddyEntry is deploy/Caddyfile, with the officers' gRPC.
const caddyEntry = caddyLog + `{host} {
	header {
		Strict-Transport-Security "max-age=31536000"
		defer
	}
	reverse_proxy /cityproof.ledger.v1.LedgerService/* h2c://{grpc}
	reverse_proxy {http}
}
`

// nginxEntry is deploy/nginx.conf without its cache, whose zone may be declared only once. It
// switches HTTP/2 on in the way that old and new versions of nginx both take.
const nginxEntry = `server {
    listen 80;
    server_name {name};
    access_log off;
    error_log stderr emerg;
    location /.well-known/acme-challenge/ { root /var/www/acme; }
    location / { return 308 https://$host$request_uri; }
}
# Add this server after: certbot certonly --webroot -w /var/www/acme -d {name}
server {
    listen {port} ssl http2;
    server_name {name};
    ssl_certificate /etc/letsencrypt/live/{name}/fullchain.pem;
    ssl_certificate_key /etc/letsencrypt/live/{name}/privkey.pem;
    access_log off;
    error_log stderr emerg;
    client_max_body_size 96m;
    add_header Strict-Transport-Security "max-age=31536000" always;
    location /cityproof.ledger.v1.LedgerService/ {
        grpc_pass grpc://{grpc};
        grpc_set_header X-Forwarded-For $remote_addr;
    }
    location / {
        proxy_pass http://{http};
        proxy_http_version 1.1;
        proxy_set_header Host $http_host;
        proxy_set_header X-Forwarded-For $remote_addr;
        proxy_set_header X-Forwarded-Proto $scheme;
    }
}
`

// caddyPath and nginxPath are for a city below a path of a name that the proxy serves already.
const (
	caddyPath = caddyLog + `# Inside the entry of {host}:
redir {path} {path}/
reverse_proxy {path}/* {http}
`
	nginxPath = `# Inside the server of {host}:
location ^~ {path}/ {
    access_log off;
    error_log stderr emerg;
    client_max_body_size 96m;
    proxy_pass http://{http};
    proxy_http_version 1.1;
    proxy_set_header Host $http_host;
    proxy_set_header X-Forwarded-For $remote_addr;
    proxy_set_header X-Forwarded-Proto $scheme;
}
`
)

// Caddy returns the city's entry in a Caddyfile, or "" if its address needs no proxy.
func (c *City) Caddy() string { return c.entry(caddyEntry, caddyPath) }

// Nginx returns the city's entry for nginx, or "" if its address needs no proxy.
func (c *City) Nginx() string { return c.entry(nginxEntry, nginxPath) }

func (c *City) entry(text, belowPath string) string {
	if c.url.Scheme != "https" {
		return ""
	}
	if c.url.Path != "" {
		text = belowPath
	}
	return strings.NewReplacer(
		"{path}", c.url.Path,
		"{host}", c.url.Host,
		"{name}", c.url.Hostname(),
		"{port}", cmp.Or(c.url.Port(), "443"),
		"{http}", c.Config.HTTP.Listen,
		"{grpc}", net.JoinHostPort("127.0.0.1", strconv.Itoa(c.GRPCPort())),
	).Replace(text)
}

// GRPCPort returns the port that other members' nodes must be able to reach.
func (c *City) GRPCPort() int { return portOf(c.Config.GRPC.Listen) }

// DNS returns the record that points the city's name at the host's own, as a line of a zone file.
// It is empty for an address on this machine, and below a path, whose name is in use already.
func (c *City) DNS() string {
	if isLocal(c.url) || c.url.Path != "" {
		return ""
	}
	kind, target := "CNAME", c.hostURL.Hostname()+"."
	if ip := net.ParseIP(c.hostURL.Hostname()); ip.To4() != nil {
		kind, target = "A", ip.String()
	} else if ip != nil {
		kind, target = "AAAA", ip.String()
	}
	return fmt.Sprintf("%s. IN %s %s", c.url.Hostname(), kind, target)
}
