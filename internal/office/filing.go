package office

import (
	"cmp"
	"time"

	"github.com/cityproof/cityproof/internal/drafting/filing"
	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/publication"
)

// FilingSource is what a city's filings are made of.
type FilingSource struct {
	// Records has the newest revision of each published record, as ReadCity returns them.
	Records    []publication.Published
	Attachment declaration.Getter
	Workspace  shorthand.Workspace
	// Folder has the names of persons and the drafts.
	Folder Folder
	Now    time.Time
}

// FilingChoices are the officer's choices about one filing.
type FilingChoices struct {
	// Year is for a kind that is for one. 0 stands for the newest.
	Year int
	// Language is for a kind that has none of its own. The default is the workspace's, and then a record's.
	Language   string
	WithDrafts bool
}

// Filled is a filing, and what the folder has given to it.
type Filled struct {
	Filing *filing.Filing
	Names  filing.Names
	// Unread names the files of drafts that can't be read. Tell the officer, because the filing lacks them.
	Unread []string
}

// Country returns the city's country, or "".
func (s FilingSource) Country() string { return s.city().InCountry() }

// Fill fills in a kind of filing. It returns a *filing.NoYearError if the chosen year has no report.
func (s FilingSource) Fill(kind *filing.Kind, c FilingChoices) (*Filled, error) {
	names, err := s.Folder.Names()
	if err != nil {
		return nil, misuse(err, `each line of that file is like data_protection_officer: "NAME"`)
	}
	city, out := s.city(), &Filled{Names: names}
	city.Names, city.Year = names, c.Year
	if c.WithDrafts {
		out.Unread, err = s.Folder.AddDrafts(city, s.Workspace)
		if err != nil {
			return nil, err
		}
	}
	out.Filing, err = kind.Fill(*city, cmp.Or(c.Language, s.Workspace.Language, s.spoken()))
	if err != nil {
		return nil, err
	}
	return out, nil
}

// FillTrial fills in a kind of filing with the drafts of a trial in place of the folder's. file names them all.
func (s FilingSource) FillTrial(kind *filing.Kind, t *Trial, file, language string) (*filing.Filing, error) {
	city := s.city()
	city.AddDrafts(file, t.Drafts)
	for _, record := range city.Records {
		if record.IsDraft() { // Their links are numbered already.
			record.ID = t.Drafts[record.Place].Subject.String()
		}
	}
	return kind.Fill(*city, language)
}

func (s FilingSource) city() *filing.City {
	city := &filing.City{Attachment: s.Attachment, Today: s.Now.UTC().Format(time.DateOnly), Country: s.Workspace.Country}
	for _, r := range s.Records {
		city.Add(r.Statement, r.Body)
	}
	return city
}

// spoken returns the language of the oldest record that stands, for an officer without a workspace.
func (s FilingSource) spoken() (language string) {
	for _, r := range s.Records {
		if r.Stands() {
			language = cmp.Or(language, r.Body.GetLanguage())
		}
	}
	return language
}
