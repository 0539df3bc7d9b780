package config

import (
	"cmp"
	"errors"
	"fmt"
	"net"
	"net/url"
	"path/filepath"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

func (c *Config) check() error {
	if len(c.Members) == 0 {
		return errors.New("members: there must be at least one")
	}
	seen := map[string]string{}
	for i, m := range c.Members {
		where := fmt.Sprintf("members[%d]", i)
		if err := m.check(); err != nil {
			return fmt.Errorf("%s.%w", where, err)
		}
		for _, f := range []struct{ what, value, sort string }{
			{"city", m.City, "city"}, {"base_path", m.BasePath, "path"}, {"data", m.Data, "folder"}, {"state", m.State, "folder"}, {"mirror", m.Mirror, "folder"},
			{"index", m.Index, "folder"}, {"tray", m.Tray, "folder"},
		} {
			if m.Registry && (f.sort == "city" || f.value == "") { // its city has a log of its own
				continue
			}
			if other, ok := seen[f.sort+" "+f.value]; ok {
				return fmt.Errorf("%s.%s: %q is %s's already", where, f.what, f.value, other)
			}
			seen[f.sort+" "+f.value] = where
		}
	}
	if c.Cities != "" && (c.Store.IsSet() || len(c.Members) < 2 || !c.Members[1].Registry) {
		return errors.New("cities: it is for the node that cityproof-node pilot makes, which has no store")
	}
	if err := c.checkBackup(); err != nil {
		return err
	}
	if err := c.CheckDesks(); err != nil {
		return err
	}
	for _, address := range c.Copies {
		if u, err := url.Parse(address); err != nil || u.Host == "" || u.User != nil || u.Scheme != "https" && u.Scheme != "http" {
			return fmt.Errorf("copies: %q: want an address such as https://copy.library.example", address)
		}
	}
	if err := c.TLS.check(); err != nil {
		return err
	}
	if c.Log.Format != "text" && c.Log.Format != "json" {
		return fmt.Errorf("log.format: %q is neither text nor json", c.Log.Format)
	}
	if _, err := c.Log.level(); err != nil {
		return err
	}
	if c.Limits.StatementsPerHour < 0 || c.Limits.BytesPerDay < 0 || c.Limits.Connections < 0 || c.Limits.RequestTimeout < 0 {
		return errors.New("limits: none may be negative; 0 means the default")
	}
	if c.Scrub.MaxBytesPerSecond < 0 {
		return errors.New("scrub.max_bytes_per_second: it may not be negative; 0 means the default")
	}
	if c.Mirror.DailyBytesPerLog < 0 || c.Mirror.MaxDiskBytes < 0 || c.Mirror.MaxBytesPerSecond < 0 {
		return errors.New("mirror: no bound may be negative; 0 means the default")
	}
	if c.Anchor.Interval < Duration(time.Second) || c.Peers.Poll < Duration(100*time.Millisecond) || c.Peers.Gossip < Duration(100*time.Millisecond) {
		return errors.New("anchor.interval is at least 1s, peers.poll and peers.gossip at least 100ms")
	}
	if err := c.Anchor.check(); err != nil {
		return err
	}
	if c.Witness.DemoSharesKey && len(c.Witness.LogLists) > 0 {
		return errors.New("witness.demo_shares_key: anybody on a list could then get the alliance's signatures")
	}
	if err := c.checkExtraLogs(); err != nil {
		return fmt.Errorf("witness.extra_logs%w", err)
	}
	return cmp.Or(c.checkWitnesses(), c.Store.check(), c.checkDisposable(), c.checkListeners(), c.Alerts.Hook().Check())
}

// checkDisposable protects what a standby would delete together with its index or mirror.
func (c *Config) checkDisposable() error {
	for i, m := range c.Members {
		for _, dir := range []string{m.Index, m.Mirror} {
			for _, o := range c.Members {
				for _, kept := range []string{o.Data, o.State, o.Tray, o.Keys.LogEd25519, o.MapFile(), o.Look.Logo} {
					if rel, err := filepath.Rel(dir, kept); dir != "" && kept != "" && err == nil && filepath.IsLocal(rel) {
						return fmt.Errorf("members[%d]: index and mirror may be deleted, so each needs a folder of its own, and %s holds %s", i, dir, kept)
					}
				}
			}
		}
	}
	return nil
}

func (c *Config) checkExtraLogs() error {
	own := map[string]bool{}
	for _, m := range c.Members {
		origin, err := m.Origin()
		if err != nil {
			return err
		}
		own[origin] = true
	}
	seen := map[string]bool{}
	for i, text := range c.Witness.ExtraLogs {
		key, err := checkpoint.ParseVKey(text)
		if err != nil {
			return fmt.Errorf("[%d]: %w", i, err)
		}
		switch {
		case key.Type != checkpoint.TypeEd25519 && key.Type != checkpoint.TypeMLDSA44:
			return fmt.Errorf("[%d]: %v is no key of a log", i, key)
		case own[key.Name]:
			return fmt.Errorf("[%d]: %s is this node's own log, which others witness", i, key.Name)
		case seen[string(key.Key)]:
			return fmt.Errorf("[%d]: %v is there twice", i, key)
		}
		seen[string(key.Key)] = true
	}
	return nil
}

func (c *Config) checkListeners() error {
	for what, addr := range map[string]string{"http.listen": c.HTTP.Listen, "grpc.listen": c.GRPC.Listen, "grpc.public": c.GRPC.Public,
		"grpc.gossip": cmp.Or(c.GRPC.Gossip, c.GRPC.Listen)} {
		if _, _, err := net.SplitHostPort(addr); err != nil {
			return fmt.Errorf("%s: %q is no address: want host:port, like 127.0.0.1:8080 or [::1]:8080", what, addr)
		}
	}
	if err := checkPrivate(c.Debug.Listen); err != nil {
		return fmt.Errorf("debug.listen: %w", err)
	}
	return nil
}

// checkPrivate refuses addresses that others could reach (T-41).
func checkPrivate(addr string) error {
	if addr == "" || strings.HasPrefix(addr, "unix:") {
		return nil
	}
	host, _, err := net.SplitHostPort(addr)
	if err != nil {
		return fmt.Errorf("%q is no address: want unix:PATH or 127.0.0.1:PORT", addr)
	}
	if ip := net.ParseIP(host); ip == nil || !ip.IsLoopback() {
		return fmt.Errorf("%q can be reached by others: want unix:PATH or 127.0.0.1:PORT", addr)
	}
	return nil
}

func (m *Member) check() error {
	if err := declaration.CheckMemberID(m.City); err != nil {
		return fmt.Errorf("city: %w", err)
	}
	if _, err := m.Origin(); err != nil {
		return err
	}
	if m.BasePath != "" && (!strings.HasPrefix(m.BasePath, "/") || strings.HasSuffix(m.BasePath, "/")) {
		return fmt.Errorf("base_path: %q must begin with / and not end with it", m.BasePath)
	}
	if m.Join != "" && (m.Root == "" || m.Registry) {
		return errors.New("join: it is for a city, which also needs root, for example root.json")
	}
	if m.Follow && (m.Root == "" || m.Registry) {
		return errors.New("follow: it needs root, and is not for a registry")
	}
	if m.HostedBy != "" && (m.HostedBy == m.City || declaration.CheckMemberID(m.HostedBy) != nil) {
		return fmt.Errorf("hosted_by: %q: want the id of the other member that runs this node", m.HostedBy)
	}
	if m.Registry && m.Root == "" {
		return errors.New("root: a registry needs root.json, which names its witnesses")
	}
	if sub, err := filepath.Rel(m.Data, m.State); err == nil && sub != ".." && !strings.HasPrefix(sub, "../") {
		return errors.New("state: it must not lie in data: restoring the data would roll it back")
	}
	if m.Registry && m.Look.IsSet() {
		return errors.New("look: a registry has no pages. Move the setting to the city's own member")
	}
	if err := m.Look.Check(); err != nil {
		return fmt.Errorf("look.%w", err)
	}
	return cmp.Or(m.checkMap(), m.Remind.Check())
}
