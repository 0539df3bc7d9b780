package gate

import (
	"context"
	"crypto/rand"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"github.com/cityproof/cityproof/internal/audit/notify"
	"github.com/cityproof/cityproof/internal/register/words"
)

// maxPeople bounds one city's office.
const maxPeople = 50

// Person is somebody who may use a city's desk.
type Person struct {
	Address string `json:"address"`
	Officer bool   `json:"officer"`
	// ID is new each time that she is added, so that no link or login outlives a removal.
	ID string `json:"id"`
}

// Staff is the file people.json.
type Staff struct {
	People []Person `json:"people"`
	// Invitation is the hash of the last code that was used here.
	Invitation string `json:"invitation,omitempty"`
}

// Staff returns a city's people. An unknown city has none.
func (f Folder) Staff(city string) (s Staff, err error) {
	if err = f.read(&s, "cities", city, "people.json"); errors.Is(err, fs.ErrNotExist) {
		err = nil
	}
	return s, err
}

// find also takes the other spelling of a domain with accents, which some browsers send.
func (s *Staff) find(address string) *Person {
	i := slices.IndexFunc(s.People, func(p Person) bool { return p.Address == address })
	if i < 0 {
		i = slices.IndexFunc(s.People, func(p Person) bool { return notify.InASCII(p.Address) == notify.InASCII(address) })
	}
	if i < 0 {
		return nil
	}
	return &s.People[i]
}

func (s *Staff) remove(address string) {
	if p := s.find(address); p != nil {
		id := p.ID
		s.People = slices.DeleteFunc(s.People, func(other Person) bool { return other.ID == id })
	}
}

// put adds a person, or changes her role.
func (s *Staff) put(address string, officer bool) Person {
	if s.find(address) == nil {
		s.People = append(s.People, Person{Address: address, ID: rand.Text()})
	}
	s.find(address).Officer = officer
	return *s.find(address)
}

// edit changes a city's people, unless that leaves too many, or no officer.
func (f Folder) edit(ctx context.Context, city string, change func(*Staff) error) error {
	unlock, err := f.lock(ctx, city+".people") // not the city's turn, which the one who must go may be holding
	if err != nil {
		return err
	}
	defer unlock()
	s, err := f.Staff(city)
	if err == nil {
		err = change(&s)
	}
	if err != nil {
		return err
	}
	if len(s.People) > maxPeople || !slices.ContainsFunc(s.People, func(p Person) bool { return p.Officer }) {
		return errStaff
	}
	return f.write(s, "cities", city, "people.json")
}

// isJoining reports whether a person has come by an invitation, and has not yet joined with it.
func (f Folder) isJoining(city, address string) bool {
	_, err := os.Lstat(filepath.Join(f.home(city, address), invitationFile))
	return err == nil
}

// Appoint makes somebody an officer of a city that is a member. Anybody who is still joining had a stray invitation, and goes.
func (f Folder) Appoint(ctx context.Context, city, address string) error {
	return f.edit(ctx, city, func(s *Staff) error {
		s.People = slices.DeleteFunc(s.People, func(p Person) bool { return f.isJoining(city, p.Address) })
		s.put(address, true)
		return os.RemoveAll(filepath.Join(f.home(city, address), invitationFile))
	})
}

// peoplePage is the data of the template "people".
type peoplePage struct {
	People []personRow
	Done   words.Phrase
	Key    string // the id of a key whose holder has lost her role
	Typed  string
}

type personRow struct {
	Person
	Key string
}

// IsOnlySigner reports whether a person is the only officer who has a key here.
func (p *peoplePage) IsOnlySigner(who personRow) bool {
	signs := func(r personRow) bool { return r.Officer && r.Key != "" }
	return signs(who) && !slices.ContainsFunc(p.People, func(other personRow) bool { return other.ID != who.ID && signs(other) })
}

// people lets an officer add and remove people, and change their roles.
func (g *Gate) people(v *visit) error {
	if !v.Person.Officer {
		return errColleague
	}
	if g.opts.Folder.isJoining(v.City, v.Person.Address) {
		return v.goTo("/" + v.City + "/")
	}
	p := &peoplePage{}
	var failure error
	if v.posted() {
		failure = g.changePeople(v, p)
	}
	s, err := g.opts.Folder.Staff(v.City)
	if err != nil {
		return err
	}
	if now := s.find(v.Person.Address); now == nil || !now.Officer {
		s.People = nil
	}
	for _, person := range s.People {
		p.People = append(p.People, personRow{person, g.opts.KeyIn(g.opts.Folder.home(v.City, person.Address))})
	}
	return v.show("people", p, failure)
}

func (g *Gate) changePeople(v *visit, p *peoplePage) error {
	p.Typed = v.r.PostFormValue("address")
	address, err := ParseAddress(p.Typed)
	if err != nil {
		return err
	}
	role, isNew := v.r.PostFormValue("role"), false
	err = g.trail.editPeople(v.r, v.City, v.Person.Address, func(s *Staff) error {
		if now := s.find(v.Person.Address); now == nil || *now != v.Person { // Her form may have been slow.
			return errColleague
		}
		if known := s.find(address); known != nil {
			address = known.Address // Her home has that spelling.
		}
		if role == "none" {
			s.remove(address)
			return nil
		}
		if isNew = s.find(address) == nil; isNew && (!g.limits.allow("adds "+v.City, maxPeople) || !g.limits.allow("added "+v.City+address, maxTries)) {
			return errOften
		}
		if role == "" && !isNew && s.find(address).Officer { // Adding her again changes nothing.
			role = "officer"
		}
		s.put(address, role == "officer")
		return os.RemoveAll(filepath.Join(g.opts.Folder.home(v.City, address), invitationFile))
	})
	if err != nil {
		return err
	}
	p.Typed, p.Done = "", v.Say("served.done")
	if role != "officer" {
		g.dismiss(v.City, address)
		p.Key = g.opts.KeyIn(g.opts.Folder.home(v.City, address))
	}
	if !isNew || g.opts.Header != "" {
		return nil
	}
	p.Done = v.Say("served.people.unmailed", "address", address)
	if g.mailLink(v.r.Context(), v.Language, v.City, address, "", LongLink) {
		p.Done = v.Say("served.people.mailed", "address", address)
	}
	return nil
}
