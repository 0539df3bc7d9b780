package workspace

import (
	"errors"
	"fmt"
	"io/fs"

	"github.com/cityproof/cityproof/internal/drafting/filing"
	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/ground/textfile"
	"github.com/cityproof/cityproof/internal/ground/userfile"
	"github.com/cityproof/cityproof/internal/register/draft"
)

// Names returns the answers that the folder keeps for filings. Without their file there are none.
func (f Folder) Names() (filing.Names, error) {
	data, err := userfile.ReadText(f.Path(filing.NamesFile), filing.MaxFile)
	if errors.Is(err, fs.ErrNotExist) {
		return filing.Names{}, nil
	}
	if err == nil {
		data, err = textfile.YAML(data)
	}
	if err != nil {
		return nil, fmt.Errorf("reading %s: %w", filing.NamesFile, err)
	}
	return filing.ParseNames(data)
}

// AddDrafts adds the folder's unpublished drafts to the records of a filing. It returns the names of
// the files that it can't read, which the officer must be told because the filing lacks their drafts.
func (f Folder) AddDrafts(city *filing.City, ws shorthand.Workspace) (unread []string, _ error) {
	all, err := f.Declarations()
	if err != nil {
		return nil, err
	}
	var files []draft.File
	for _, file := range all {
		if f.IsPublished(NameOf(file)) {
			continue
		}
		drafts, err := f.Parse(file, ws)
		if err != nil {
			unread = append(unread, file)
		}
		city.AddDrafts(file, drafts)
		for _, d := range drafts {
			files = append(files, d.Files...)
		}
	}
	published := city.Attachment
	city.Attachment = func(sum [32]byte) ([]byte, error) {
		for _, file := range files {
			if file.SHA256 == sum {
				return f.Content(file)
			}
		}
		return published(sum)
	}
	return unread, nil
}
