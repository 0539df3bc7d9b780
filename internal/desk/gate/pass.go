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
	// Others has her ID in each further city that had her address when a link was mailed to it. Nothing
	// else shows that an address is hers, so no other pass has any.
	Others map[string]string `json:"others,omitempty"`
	// ToCities makes a link lead to the list of them.
	ToCities bool `json:"to_cities,omitempty"`
}

func (f Folder) issue(kind string, p pass) (secret string, _ error) {
	secret = rand.Text()
	return secret, f.write(p, "passes", hashOf(kind+secret))
}

// revoke succeeds once for each pass.
func (f Folder) revoke(kind, secret string) error {
	return os.Remove(f.path("passes", hashOf(kind+secret)))
}

// holder returns the person of a city whose pass this is, or nil, and the pass.
func (f Folder) holder(kind, secret, city string, now time.Time) (_ *Person, p pass, _ error) {
	if err := f.read(&p, "passes", hashOf(kind+secret)); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, p, err
	}
	id := p.Others[city]
	if p.City == city {
		id = p.Person
	}
	if id == "" || !now.Before(p.Expires) {
		return nil, p, nil
	}
	s, err := f.Staff(city)
	if i := slices.IndexFunc(s.People, func(person Person) bool { return person.ID == id }); i >= 0 {
		return &s.People[i], p, err
	}
	return nil, p, err
}

// ErrStranger means that an address is not among a city's people.
var ErrStranger = errors.New("this address is not among the city's people")

// Link returns a new link that logs a person in to one city once.
func (f Folder) Link(gate, city, address string, expires time.Time) (string, error) {
	s, err := f.Staff(city)
	if s.find(address) == nil {
		return "", cmp.Or(err, ErrStranger)
	}
	return f.linkTo(gate, pass{City: city, Person: s.find(address).ID, Expires: expires})
}

func (f Folder) linkTo(gate string, p pass) (string, error) {
	secret, err := f.issue(link, p)
	return gate + "/" + p.City + "/enter?link=" + secret, err
}

// widePass returns a pass for all cities of an address, which must only be mailed there. If a city is
// given, it must be among them.
func (f Folder) widePass(city, address string) (pass, error) {
	cities, err := f.Cities()
	if err != nil {
		return pass{}, err
	}
	p := pass{City: city, Others: map[string]string{}}
	for _, id := range cities {
		s, unread := f.Staff(id)
		err = cmp.Or(err, unread) // One damaged file must not shut her out of the other cities.
		if she := s.find(address); she != nil {
			p.City = cmp.Or(p.City, id)
			p.Others[id] = she.ID
		}
	}
	p.Person = p.Others[p.City]
	if p.Person == "" {
		return pass{}, cmp.Or(err, ErrStranger)
	}
	delete(p.Others, p.City)
	p.ToCities = city == "" && len(p.Others) > 0
	return p, nil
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
