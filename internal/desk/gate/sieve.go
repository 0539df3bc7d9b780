package gate

import (
	"bytes"
	"errors"
	"io"
	"io/fs"
	"path"

	"github.com/cityproof/cityproof/internal/drafting/update"
	"github.com/cityproof/cityproof/internal/office/intact"
)

// maxDamaged is how many damaged files of one city a backup names. Beyond that it names the city's
// folder, so that no desk can fill the backup's list.
const maxDamaged = 16

// sieve keeps one city's damaged files out of a backup, and notes them. It implements workspace.Sieve.
type sieve struct {
	folder   Folder
	city     string
	damage   intact.DamageError // by the names in the backup
	rejected int
}

func (f Folder) sieve(city string, damage intact.DamageError) *sieve {
	return &sieve{folder: f, city: city, damage: damage}
}

// Read returns the very bytes that it has judged. It reads other files through first, because a ZIP
// file can't take back an entry that has begun.
func (s *sieve) Read(name string, file io.ReadSeeker) (io.Reader, error) {
	if !intact.Judges(name) {
		if _, err := io.Copy(io.Discard, file); err != nil {
			return nil, err
		}
		_, err := file.Seek(0, io.SeekStart)
		return file, err
	}

	content, err := io.ReadAll(io.LimitReader(file, update.MaxMemory)) // No file that is judged may be larger.
	if err != nil {
		return nil, err
	}
	return bytes.NewReader(content), intact.Check(name, s.folder.path("cities", s.city, name), content)
}

func (s *sieve) Reject(name string, cause error) error {
	if failed, ok := errors.AsType[*fs.PathError](cause); ok { // It may have only the path below the city's folder.
		cause = &fs.PathError{Op: "read", Path: s.folder.path("cities", s.city, name), Err: failed.Err}
	}
	if s.rejected++; s.rejected > maxDamaged {
		name = "."
	}
	s.damage[path.Join(s.city, name)] = cause
	return nil
}
