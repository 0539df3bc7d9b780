package monitor

import (
	"fmt"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/ground/userfile"
)

// RootPath returns where KeepRoots puts a version of root.json.
func (f *Folder) RootPath(version int64) string { return f.Path(fmt.Sprintf("root.%d.json", version)) }

// Roots returns a trusted version, and the kept ones that follow from it. One that is missing or
// damaged ends the list, and is fetched again.
func (f *Folder) Roots(trusted *root.Root) []*root.Root {
	for all := []*root.Root{trusted}; ; {
		b, _ := userfile.Read(f.RootPath(all[len(all)-1].Version+1), root.MaxFile)
		next, err := root.Parse(b)
		if err != nil || root.Accept(all, next) != nil {
			return all
		}
		all = append(all, next)
	}
}

// KeepRoots stores verified versions.
func (f *Folder) KeepRoots(all []*root.Root) error {
	for _, v := range all {
		b, err := v.Format()
		if err == nil {
			err = f.write(f.RootPath(v.Version), b, 0o600)
		}
		if err != nil {
			return err
		}
	}
	return nil
}
