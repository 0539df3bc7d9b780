package service

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

func TestTheDropInHasOnlyWhatThePilotNeeds(t *testing.T) {
	const capability, landlock, folder = "AmbientCapabilities=CAP_NET_BIND_SERVICE", "landlock_restrict_self", "ReadWritePaths="
	for _, c := range []struct {
		cfg  config.Config
		want string
	}{
		{cfg: config.Config{HTTP: config.Listen{Listen: "127.0.0.1:8080"}, GRPC: config.GRPC{Listen: "127.0.0.1:0"}}},
		{cfg: config.Config{HTTP: config.Listen{Listen: ":443"}}, want: capability},
		{cfg: config.Config{TLS: config.TLS{Autocert: config.Autocert{Redirect: ":80"}}}, want: capability},
		{cfg: config.Config{DesksFolder: "desks"}, want: landlock},
		{cfg: config.Config{Backup: config.Backup{Folder: `/mnt/100% "safe"`}}, want: folder + `"-/mnt/100%% \"safe\""`},
	} {
		got := dropIn(&c.cfg)
		if !strings.Contains(got, c.want) || (got == "") != (c.want == "") {
			t.Errorf("the drop-in lacks %q:\n%s", c.want, got)
		}
		for _, right := range []string{capability, landlock, folder} {
			if strings.Contains(got, right) && !strings.Contains(c.want, right) {
				t.Errorf("the drop-in for %q also has %s", c.want, right)
			}
		}
	}
}

func TestABackupThatTheUnitHidesIsRefused(t *testing.T) {
	for path, isRefused := range map[string]bool{"/var/tmp/backup": true, "/home": true, "/tmp": true, "/mnt/a\nUser=root": true, "/homestead": false, "/mnt/disk": false} {
		if err := checkVisible(path); (err != nil) != isRefused {
			t.Errorf("checkVisible(%q) = %v", path, err)
		}
	}
}

func TestHandOverFollowsNoLink(t *testing.T) {
	testenv.Require(t, "root", os.Geteuid() == 0, "root's right to give a file away")
	home, elsewhere := t.TempDir(), t.TempDir()
	s := &Service{Home: home, DropIn: filepath.Join(t.TempDir(), "pilot.conf"), UID: 65532, GID: 65532}
	if err := os.Symlink(elsewhere, filepath.Join(home, "link")); err != nil {
		t.Fatal(err)
	}
	if err := os.MkdirAll(filepath.Join(home, "node", "keys"), 0o700); err != nil {
		t.Fatal(err)
	}
	if err := s.HandOver(t.Context(), &config.Config{}); err != nil {
		t.Fatal(err)
	}
	for path, want := range map[string]int{filepath.Join(home, "node", "keys"): s.UID, elsewhere: 0} {
		info, err := os.Stat(path)
		if err != nil {
			t.Fatal(err)
		}
		if uid, _ := ownerOf(info); uid != want {
			t.Errorf("%s belongs to %d, want %d", path, uid, want)
		}
	}
}
