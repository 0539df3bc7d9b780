package pilot

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/node/admin"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/wake"
)

// foundingMark is a file which says that the rest of the folder is an unfinished founding.
const foundingMark = ".cityproof-founding"

// ConfigFile returns the node.yaml of the pilot in dir.
func ConfigFile(dir string) string { return filepath.Join(dir, "node", "node.yaml") }

// RootFile returns the first root.json of the pilot in dir.
func RootFile(dir string) string { return filepath.Join(dir, "node", "root.json") }

// AdmissionFile returns the act that admits the secretariat, which lies beside the RootFile.
func AdmissionFile(rootFile string) string {
	return filepath.Join(filepath.Dir(rootFile), "admission.json")
}

// Workspace returns the secretariat's folder.
func Workspace(dir string) string { return filepath.Join(dir, "secretariat") }

// KeyFile returns the file of one of the secretariat's keys, such as "officer-1" or "secretariat-2".
// Those that admit cities are the node's, which signs with them when an invited officer asks.
func KeyFile(dir, name string) string {
	if strings.HasPrefix(name, "secretariat-") {
		return filepath.Join(dir, "node", "keys", name+".key")
	}
	return filepath.Join(Workspace(dir), "keys", name+".key")
}

// IsFounded reports whether dir has a RootFile.
func IsFounded(dir string) bool {
	_, err := os.Lstat(RootFile(dir))
	return err == nil
}

// Lock makes dir if it is missing, and keeps other pilots out of it until the result is closed.
func Lock(dir string) (io.Closer, error) {
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return nil, err
	}
	f, err := os.Open(dir)
	if err != nil {
		return nil, err
	}
	if locked, err := durable.TryLock(f); !locked {
		return nil, errors.Join(cmp.Or(err, fmt.Errorf("the pilot in %s is running already", dir)), f.Close())
	}
	if IsFounded(dir) { // The founding may have been killed before its last step.
		_ = os.Remove(filepath.Join(dir, foundingMark))
	}
	return durable.Lock{File: f}, nil
}

// CheckEmpty returns an error if dir holds anything but an unfinished founding.
func CheckEmpty(dir string) error {
	allowed := []string{"lost+found"}
	if _, err := os.Lstat(filepath.Join(dir, foundingMark)); err == nil && !IsFounded(dir) {
		allowed = append(allowed, foundingMark, "node", "cities", "secretariat")
	}
	entries, err := os.ReadDir(dir)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	for _, e := range entries {
		if !slices.Contains(allowed, e.Name()) {
			return fmt.Errorf("%s is not empty: it holds %s, but no pilot's node/root.json", dir, e.Name())
		}
	}
	return err
}

// Founding describes a new pilot.
type Founding struct {
	Dir string
	// Node gives the secretariat's id and addresses.
	Node admin.InitOptions
	// Sign makes each KeyFile once the ConfigFile exists. It returns root.json and the
	// secretariat's admission, both with all their signatures.
	Sign func() (root, admission []byte, err error)
}

// Found makes a pilot in a locked folder that passes CheckEmpty.
func Found(f Founding) error {
	for _, step := range f.steps() {
		if err := step(); err != nil {
			return err
		}
	}
	return nil
}

func (f Founding) steps() []func() error {
	mark, workspace := filepath.Join(f.Dir, foundingMark), Workspace(f.Dir)
	f.Node.Dir, f.Node.Registry, f.Node.Pilot = filepath.Dir(ConfigFile(f.Dir)), true, true
	settings := fmt.Appendf(nil, "city: %s\nnode: %s\nlanguage: en\n", f.Node.City, f.Node.URL)
	var root, admission []byte
	return []func() error{
		func() error { return CheckEmpty(f.Dir) },
		func() error { return errors.Join(os.WriteFile(mark, nil, 0o600), durable.SyncDir(f.Dir)) },
		func() error { return errors.Join(os.RemoveAll(f.Node.Dir), os.RemoveAll(workspace)) },
		func() error {
			return errors.Join(os.MkdirAll(filepath.Join(f.Dir, "cities"), 0o700), os.MkdirAll(filepath.Join(workspace, "keys"), 0o700))
		},
		func() error { _, err := admin.Init(f.Node); return err },
		func() (err error) { root, admission, err = f.Sign(); return err },
		func() error { return durable.WriteFile(filepath.Join(workspace, "cityproof.yaml"), settings, 0o644) },
		func() error { return durable.WriteFile(filepath.Join(workspace, "root.json"), root, 0o644) },
		func() error { return durable.WriteFile(AdmissionFile(RootFile(f.Dir)), admission, 0o644) },
		func() error { return durable.SyncDir(f.Dir) },
		func() error { return durable.WriteFile(RootFile(f.Dir), root, 0o644) },
		func() error { return os.Remove(mark) },
	}
}

// releaseTimeout is how long Release waits for the pilot's process.
const releaseTimeout = time.Minute

// Release makes a pilot leave a city's folder alone, and returns when no process has its log open.
func Release(ctx context.Context, cfg *config.Config, city string) error {
	dir := filepath.Join(cfg.Cities, city)
	own, err := config.Load(filepath.Join(dir, "node.yaml"))
	if err != nil {
		return fmt.Errorf("%s is no city of this pilot: %w", city, err)
	}
	mark := filepath.Join(dir, config.LeftMark)
	if err := durable.WriteFile(mark, nil, 0o600); err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, releaseTimeout)
	defer cancel()
	for {
		state, err := signingkey.OpenState(own.Members[0].State)
		if err == nil {
			return state.Close()
		}
		if !errors.Is(err, signingkey.ErrLocked) || ctx.Err() != nil {
			return fmt.Errorf("waiting for the pilot to close %s: %w", city, err)
		}
		wake.Wait(ctx, 100*time.Millisecond, nil)
	}
}

// NewestRootFile returns the last root.json that a restore or a move has written, or else the RootFile.
// Only that one has the pilot's address.
func NewestRootFile(dir string) string {
	file := RootFile(dir)
	for n := 2; ; n++ {
		next := filepath.Join(dir, "node", fmt.Sprintf("root.%d.json", n))
		if _, err := os.Stat(next); err != nil {
			return file
		}
		file = next
	}
}
