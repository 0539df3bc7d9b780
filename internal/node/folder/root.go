package folder

import (
	"fmt"
	"path/filepath"
	"strings"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/ground/textfile"
	"github.com/cityproof/cityproof/internal/ground/userfile"
	"github.com/cityproof/cityproof/internal/node/config"
)

// ReadRoot parses a version of root.json. It does not verify its signatures.
func ReadRoot(file string) (*root.Root, error) {
	b, err := userfile.ReadText(file, root.MaxFile)
	if err != nil {
		return nil, err
	}
	return root.Parse(textfile.Trim(b))
}

// VersionFile returns where an operator puts a later version of root.json for a node: beside the
// first, as root.2.json and so on. That also confirms it.
func VersionFile(m config.Member, version int64) string {
	return fmt.Sprintf("%s.%d.json", strings.TrimSuffix(m.Root, ".json"), version)
}

// KeptVersionFile returns where a node keeps a version that it has adopted.
func KeptVersionFile(m config.Member, version int64) string {
	return m.KeptVersionFile(version)
}

// RegistryHeadFile returns where a node keeps the registry's newest final head.
func RegistryHeadFile(m config.Member) string { return filepath.Join(m.State, "root", "registry.note") }

// NewestRoot returns the last version of root.json that a node has adopted or was given.
func NewestRoot(m config.Member) (*root.Root, error) {
	v, err := ReadRoot(m.Root)
	if err != nil {
		return nil, err
	}
	for {
		next, err := ReadRoot(KeptVersionFile(m, v.Version+1))
		if err != nil {
			next, err = ReadRoot(VersionFile(m, v.Version+1))
		}
		if err != nil || v.VerifyNext(next) != nil { // The node reports a bad file.
			return v, nil
		}
		v = next
	}
}

// GiveVersions writes the VersionFile of each version, in their order.
func GiveVersions(m config.Member, versions ...*root.Root) error {
	for _, v := range versions {
		if err := WriteRoot(VersionFile(m, v.Version), v); err != nil {
			return err
		}
	}
	return nil
}

// WriteRoot writes a version of root.json.
func WriteRoot(file string, v *root.Root) error {
	b, err := v.Format()
	if err != nil {
		return err
	}
	return durable.WriteFile(file, b, 0o644)
}
