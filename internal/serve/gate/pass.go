package gate

import (
	"cmp"
	"crypto/rand"
	"errors"
	"io/fs"
	"os"
	"slices"
	"time"
)

// How long passes hold. The messages name these times.
const (
	shortLink = 15 * time.Minute
	// LongLink is for a person who has not just asked for her link.
	LongLink  = 72 * time.Hour
	loginLife = 8 * time.Hour
)

// The kinds of pass.
const (
	link  = "link "
	login = "login "
)

// pass is what the secret of a link or a cookie stands for.
type pass struct {
	City    string    `json:"city"`
	Person  string    `json:"person"`         // her ID
	Page    string    `json:"page,omitempty"` // to which a link leads, below the city's path
	Expires time.Time `json:"expires"`
}

func (f Folder) issue(kind string, p pass) (secret string, _ error) {
	secret = rand.Text()
	return secret, f.write(p, "passes", hashOf(kind+secret))
}

// revoke succeeds once for each pass.
func (f Folder) revoke(kind, secret string) error {
	return os.Remove(f.path("passes", hashOf(kind+secret)))
}

// holder returns the person of a city whose pass this is, or nil, and the pass's page.
func (f Folder) holder(kind, secret, city string, now time.Time) (*Person, string, error) {
	var p pass
	if err := f.read(&p, "passes", hashOf(kind+secret)); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, "", err
	}
	if p.City != city || !now.Before(p.Expires) {
		return nil, "", nil
	}
	s, err := f.Staff(city)
	if i := slices.IndexFunc(s.People, func(person Person) bool { return person.ID == p.Person }); i >= 0 {
		return &s.People[i], p.Page, err
	}
	return nil, "", err
}

// ErrStranger means that an address is not among a city's people.
var ErrStranger = errors.New("this address is not among the city's people")

// Link returns a new link that logs a person in once, and leads her to a page of her desk.
func (f Folder) Link(gate, city, address, page string, expires time.Time) (string, error) {
	s, err := f.Staff(city)
	if s.find(address) == nil {
		return "", cmp.Or(err, ErrStranger)
	}
	secret, err := f.issue(link, pass{city, s.find(address).ID, page, expires})
	return gate + "/" + city + "/enter?link=" + secret, err
}

// dropExpired removes old passes. They no longer count anyway.
func (f Folder) dropExpired(now time.Time) {
	entries, _ := os.ReadDir(f.path("passes"))
	for _, e := range entries {
		var p pass
		if f.read(&p, "passes", e.Name()) == nil && now.After(p.Expires) {
			_ = os.Remove(f.path("passes", e.Name()))
		}
	}
}
