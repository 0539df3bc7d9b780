package integration_test

import (
	"context"
	"crypto/tls"
	"net"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// attacks returns faults that run programs of ../shared/attacks, unchanged, against the steady witness. These are all that
// a stranger can run and that still build. Two need Python.
func (s *soak) attacks() (faults []fault) {
	source, built, target := testenv.Shared(s.t, "../attacks"), s.t.TempDir(), s.steady[0]
	for _, name := range []string{"zzslow", "zzh2"} {
		if out, err := exec.Command("go", "build", "-o", built, filepath.Join(source, name+".go")).CombinedOutput(); err != nil {
			s.t.Fatalf("building %s: %v\n%s", name, err, out)
		}
	}
	// The programs speak no TLS. They come from a machine of their own, because a node limits each address.
	stranger := s.net.host()
	withTLS := func(addr, protocol string) string {
		return relay(s.t, func(ctx context.Context) (net.Conn, error) {
			c, err := stranger.dial(ctx, "tcp", addr)
			if err != nil {
				return nil, err
			}
			return tls.Client(c, &tls.Config{RootCAs: s.authorities, ServerName: hostOf(target).addr.String(), NextProtos: []string{protocol}, MinVersion: tls.VersionTLS13}), nil
		})
	}
	grpc, pid := withTLS(target.grpc, "h2"), strconv.Itoa(target.run.Process.Pid)
	host, port, _ := strings.Cut(withTLS(target.http, "http/1.1"), ":")
	commands := [][]string{
		{filepath.Join(built, "zzslow"), grpc, pid, "8", "250", "24s"},
		{"python3", filepath.Join(source, "rest_hoard.py"), host, port, pid, "8"},
		{"python3", filepath.Join(source, "idle.py"), host, port, "4100"},
	}
	for _, frames := range []string{"reset", "settings", "ping", "continuation"} {
		commands = append(commands, []string{filepath.Join(built, "zzh2"), frames, grpc, pid})
	}
	for _, command := range commands {
		faults = append(faults, func(s *soak, _ *member) func() { return s.attack(target, command) })
	}
	return faults
}

// attack starts a program, and has the target publish meanwhile.
func (s *soak) attack(target *member, command []string) (end func()) {
	var out strings.Builder
	run := exec.CommandContext(s.t.Context(), command[0], command[1:]...)
	run.Stdout, run.Stderr = &out, &out
	noError(s.t, run.Start())
	s.declare(target)
	return func() {
		if err := run.Wait(); err != nil {
			s.t.Errorf("%s: %v\n%s", command, err, &out)
		}
		lines := strings.Split(strings.TrimSpace(out.String()), "\n")
		s.t.Logf("%s %s: %s", filepath.Base(command[0]), filepath.Base(command[1]), lines[len(lines)-1])
	}
}
