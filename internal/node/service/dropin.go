package service

import (
	"fmt"
	"net"
	"slices"
	"strconv"
	"strings"

	"github.com/cityproof/cityproof/internal/node/config"
)

const dropInHead = `# cityproof-node pilot writes this file from node.yaml, and replaces it when it is run as root with
# --no-start. Put your own settings into another file of this folder.
[Service]
`

// dropIn returns the rights that a node needs beyond its unit's, or "" if it needs none.
func dropIn(cfg *config.Config) string {
	var lines []string
	if slices.ContainsFunc([]string{cfg.HTTP.Listen, cfg.GRPC.Listen, cfg.TLS.Autocert.Redirect}, isPrivileged) {
		lines = append(lines, "CapabilityBoundingSet=CAP_NET_BIND_SERVICE", "AmbientCapabilities=CAP_NET_BIND_SERVICE")
	}
	if cfg.DesksFolder != "" {
		lines = append(lines, "SystemCallFilter=landlock_create_ruleset landlock_add_rule landlock_restrict_self seccomp",
			"# If the kernel ends a desk for its memory, the node goes on.", "OOMPolicy=continue")
	}
	if cfg.Backup.Folder != "" {
		lines = append(lines, "# With the minus, the node starts although that disk is missing, and says so.", "ReadWritePaths="+quote("-"+cfg.Backup.Folder))
	}
	if lines == nil {
		return ""
	}
	return dropInHead + strings.Join(lines, "\n") + "\n"
}

func isPrivileged(address string) bool {
	_, text, _ := net.SplitHostPort(address) // An empty address has no port.
	port, err := strconv.Atoi(text)
	return err == nil && port > 0 && port < 1024
}

// quote makes one word of a path, as in systemd.syntax(7) and the specifiers of systemd.unit(5).
func quote(path string) string {
	return `"` + strings.NewReplacer(`\`, `\\`, `"`, `\"`, "%", "%%").Replace(path) + `"`
}

// checkVisible refuses a whole path that the unit hides from the node, or that a drop-in can't name.
func checkVisible(path string) error {
	if strings.ContainsAny(path, "\r\n") {
		return fmt.Errorf("the service can't be given the folder %q, because its name has a line break", path)
	}
	for _, hidden := range []string{"/home", "/root", "/run/user", "/tmp", "/var/tmp", "/dev"} {
		if strings.HasPrefix(path+"/", hidden+"/") {
			return fmt.Errorf("the service can't see %s, because its unit hides %s", path, hidden)
		}
	}
	return nil
}
