package office

import (
	"fmt"
	"path/filepath"
	"slices"

	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/drafting/update"
	"github.com/cityproof/cityproof/internal/office/workspace"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
)

// PrivateError says that a source repeats a record that is only for filings, or that this can't be ruled out.
type PrivateError struct{ Err error }

func (e *PrivateError) Error() string { return e.Err.Error() }

// Unwrap returns the cause.
func (e *PrivateError) Unwrap() error { return e.Err }

// Public sorts out the files that are only for filings from what Load has found in a folder, or among
// several files. Of the rest it refuses what Prepare would, and needs no key or node for that. home is
// as in Office.
func Public(all []*Source, home Folder, ws shorthand.Workspace) (public []*Source, skipped []string, _ error) {
	for _, s := range all {
		if s.isFilingsOnly() && (len(all) > 1 || s.listed) {
			skipped = append(skipped, s.File)
		} else {
			public = append(public, s)
		}
	}
	if err := refusePrivate(public, home, ws); err != nil {
		return nil, nil, err
	}
	return public, skipped, nil
}

func (s *Source) isFilingsOnly() bool { return s.Folder.IsFilingsOnly(filepath.Base(s.Name)) }

// mayRepeatPrivate reports whether a source has new records that are still to be signed.
func (s *Source) mayRepeatPrivate() bool {
	name := filepath.Base(s.Name)
	if s.Folder.IsSigned(name) && (s.listed || s.Folder.IsPending(name)) {
		return false
	}
	return slices.ContainsFunc(s.Drafts, func(d *draft.Draft) bool {
		return d.Operation == declaration.Publish && d.Kind() != declaration.Notice
	})
}

// refusePrivate refuses a source that is only for filings, or that repeats such a record of its own folder or of home.
func refusePrivate(sources []*Source, home Folder, ws shorthand.Workspace) error {
	private := privateFiles{}
	for _, s := range sources {
		if s.isFilingsOnly() {
			return refusal(fmt.Errorf("%s is only for filings, and was not published", s.File),
				"to publish it, take the mark away at the desk, or remove "+s.Name+workspace.ExtFilingsOnly)
		}
		if !s.mayRepeatPrivate() {
			continue
		}
		for _, folder := range []Folder{s.Folder, home} {
			if err := private.check(s, folder, ws); err != nil {
				return refusal(fmt.Errorf("%s: %w", s.File, &PrivateError{err}), "nothing was published")
			}
		}
	}
	return nil
}

// privateFiles has the private drafts of the folders that were read.
type privateFiles map[Folder][]update.PrivateFile

func (p privateFiles) check(s *Source, folder Folder, ws shorthand.Workspace) error {
	if _, isRead := p[folder]; !isRead && folder != "" {
		files, err := folder.Private(ws)
		if err != nil {
			return err
		}
		p[folder] = files
	}
	saved := slices.DeleteFunc(slices.Clone(p[folder]), func(file update.PrivateFile) bool {
		return slices.ContainsFunc(s.Unsaved, func(newer update.PrivateFile) bool { return newer.Name == file.Name })
	})
	return workspace.CheckPublic(s.Drafts, append(saved, s.Unsaved...))
}
