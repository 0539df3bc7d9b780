package rescue

import (
	"archive/tar"
	"bytes"
	"context"
	"crypto/ed25519"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/hosting"
)

// rehearse runs a pilot's restore up to its first lasting write, in a temporary folder. Without
// Options.RootKeys it ends before the signatures.
func rehearse(ctx context.Context, o Options, cfg *config.Config) (_ *heads, err error) {
	scratch, err := MakeScratch()
	if err != nil {
		return nil, err
	}
	r := &pilotRestore{council: &council{Options: o}, cfg: cfg, scratch: scratch, unique: hosting.Unique(), isRehearsal: true}
	defer func() { err = errors.Join(err, r.removeStaged()) }()
	err = r.prepare(ctx)
	return r.heads, err
}

// rehearseNode reads all logs of a node that is no pilot, and stages each lone one as its restore would.
func rehearseNode(ctx context.Context, o Options, cfg *config.Config) (_ *heads, err error) {
	scratch, err := MakeScratch()
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(scratch)) }()

	h, err := copyBackup(o.Backup, scratch)
	if err != nil {
		return nil, err
	}
	if err := o.compareWithList(h); err != nil {
		return nil, err
	}
	if err := h.readLogs(ctx, scratch); err != nil {
		return nil, err
	}
	if err := os.RemoveAll(filepath.Join(scratch, logsDir)); err != nil { // Staging needs the room.
		return nil, err
	}

	for _, m := range cfg.Members {
		if _, isSaved := h.Final[m.City]; m.Root != "" || !isSaved {
			continue
		}
		r := &loneRestore{Options: o, member: m, data: filepath.Join(scratch, m.City+staged)}
		if err := r.stage(ctx, scratch); err != nil {
			return nil, err
		}
	}
	return h, nil
}

// RootKeyName returns the name of the file of a pilot's nth root key, counted from 1.
func RootKeyName(n int) string { return fmt.Sprintf("root-%d.key", n) }

// RootKeysNeeded returns how many of those files a restore needs.
func RootKeysNeeded(v *root.Root) int { return max(root.MinKeys, v.Threshold) }

// IsRootKeyOf reports whether a key is among those of a version of root.json.
func IsRootKeyOf(v *root.Root, key *signingkey.Key) bool {
	return slices.ContainsFunc(v.Keys, func(k ed25519.PublicKey) bool { return bytes.Equal(k, key.Public()) })
}

// openRootKeys reads the root keys in a pilot's folder, and wants them to be those of v. It returns
// none if one needs a passphrase and there is none.
func openRootKeys(dir string, v *root.Root, passphrase signingkey.Passphrase) (keys []*signingkey.Key, _ error) {
	isLocked := false
	for n := 1; ; n++ {
		name := "secretariat/keys/" + RootKeyName(n)
		file := filepath.Join(dir, name)
		if _, err := os.Stat(file); errors.Is(err, fs.ErrNotExist) {
			if n <= RootKeysNeeded(v) {
				return nil, fmt.Errorf("it lacks the root key %s, without which no restore works", name)
			}
			break
		}
		if passphrase == nil && signingkey.IsEncrypted(file) {
			isLocked = true
			continue
		}
		key, err := signingkey.ReadFile(file, passphrase)
		if err != nil {
			return nil, fmt.Errorf("its root key %s does not open: %w", name, err)
		}
		if !IsRootKeyOf(v, key) {
			return nil, fmt.Errorf("its %s is no root key of the newest root.json", name)
		}
		keys = append(keys, key)
	}
	if isLocked {
		return nil, nil
	}
	return keys, nil
}

// Untar writes the regular files of a tar stream below a folder.
func Untar(from io.Reader, dir string) error {
	archive := tar.NewReader(from)
	for {
		header, err := archive.Next()
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil {
			return fmt.Errorf("it is no whole, uncompressed tar file: %w", err)
		}
		if header.Typeflag != tar.TypeReg || !filepath.IsLocal(header.Name) {
			continue
		}
		file := filepath.Join(dir, header.Name) //nolint:gosec // IsLocal has checked it.
		if err := os.MkdirAll(filepath.Dir(file), 0o700); err != nil {
			return err
		}
		fill := func(w io.Writer) error {
			_, err := io.CopyN(w, archive, header.Size)
			return err
		}
		if err := durable.Replace(file, 0o600, fill); err != nil {
			return fmt.Errorf("unpacking %.200q: %w", header.Name, err)
		}
	}
}
