package alliance

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"
	"slices"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/office/profile"
)

func savedVersionFile(a *app.App, version int64) string {
	return a.Profile().ConfigFile(fmt.Sprintf("root.%d.json", version))
}

// trustedVersion returns version n of the root.json in file or, if file is empty, of the saved one. It calls the
// witnesses only if this machine lacks that version. A file that is not older than n is returned as it is.
func trustedVersion(ctx context.Context, a *app.App, file string, n int64) (*root.Root, error) {
	if n < 1 {
		return nil, errors.New("the first version of root.json has none before it")
	}
	if file == "" {
		saved, err := profile.ReadRoot(savedVersionFile(a, n))
		if errors.Is(err, fs.ErrNotExist) {
			return fetchedVersion(ctx, a, "", n)
		}
		return saved, err
	}
	named, err := profile.ReadRoot(file)
	if err != nil || named.Version >= n {
		return named, err
	}
	if later := keptAfter(named, n, func(version int64) string { return savedVersionFile(a, version) }); later != nil {
		return later, nil
	}
	// A node's root.json stays at its first version. The later ones include a crossing only if its operator has confirmed that.
	if cfg, err := config.LoadFile(filepath.Join(filepath.Dir(file), "node.yaml")); err == nil {
		if later := keptAfter(named, n, cfg.Members[0].KeptVersionFile); later != nil {
			return later, nil
		}
	}
	return fetchedVersion(ctx, a, file, n)
}

// keptAfter returns version n from some files, if they lead to it from an earlier version. Otherwise it returns nil.
func keptAfter(earlier *root.Root, n int64, fileOf func(version int64) string) *root.Root {
	read := func(version int64) (*root.Root, error) { return profile.ReadRoot(fileOf(version)) }
	later, err := read(n)
	if err != nil {
		return nil
	}
	chain, err := root.Chain(later, read)
	if err != nil || !slices.ContainsFunc(chain, earlier.Same) {
		return nil
	}
	return later
}

// fetchedVersion gets version n from the witnesses, each version verified against the one before. It crosses no pilot's end.
func fetchedVersion(ctx context.Context, a *app.App, file string, n int64) (*root.Root, error) {
	needed := fmt.Sprintf("version %d of root.json is needed to check this one", n)
	if !a.Profile().UsesAlliance(file, "") {
		return nil, errors.New(needed)
	}
	newest, err := a.Profile().NewestRoot(ctx, file)
	switch {
	case newest != nil && newest.Version == n:
		return newest, nil
	case err != nil:
		return nil, fmt.Errorf("%s: %w", needed, err)
	case newest.Version < n:
		return nil, fmt.Errorf("%s, and the witnesses have only version %d", needed, newest.Version)
	}
	chain, err := a.Profile().AllRoots(ctx, newest)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", needed, err)
	}
	return chain[n-1], nil
}
