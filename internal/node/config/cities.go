package config

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/register/declaration"
)

// LeftMark is a file in the folder of a pilot's city. While it is there, the pilot leaves that
// folder alone.
const LeftMark = "left"

// Folders are those in Cities.
type Folders struct {
	Served []string
	Left   []string // with a LeftMark
	Stray  []string // no city's
}

// CityFolders lists the folders in Cities.
func (c *Config) CityFolders() (f Folders, err error) {
	entries, err := os.ReadDir(c.Cities)
	for _, e := range entries {
		if e.Type().IsRegular() || e.Name()[0] == '.' {
			continue
		}
		dir := filepath.Join(c.Cities, e.Name())
		if isStray(dir) {
			f.Stray = append(f.Stray, dir)
			continue
		}
		if _, err := os.Lstat(filepath.Join(dir, LeftMark)); err == nil {
			f.Left = append(f.Left, dir)
		} else {
			f.Served = append(f.Served, dir)
		}
	}
	return f, err
}

// isStray reports whether a folder has neither a city's name nor its settings, as lost+found.
func isStray(dir string) bool {
	if declaration.CheckMemberID(filepath.Base(dir)) == nil {
		return false
	}
	_, err := os.Lstat(filepath.Join(dir, "node.yaml"))
	return err != nil
}

// WithoutCities returns a copy of c with only the members of its file.
func (c *Config) WithoutCities() *Config {
	next := *c
	next.Members = slices.DeleteFunc(slices.Clone(c.Members), func(m Member) bool { return m.Folder != "" })
	return &next
}

// WithCities returns a copy of c whose members are those of its file, and then the cities that
// CityFolders has now. A folder that can't be read fails only Unread.
func (c *Config) WithCities() (*Config, error) {
	folders, err := c.CityFolders()
	if err != nil {
		return nil, fmt.Errorf("cities: %w", err)
	}
	own, next := c.WithoutCities(), c.WithoutCities()
	next.Left, next.Unread = nil, nil
	for _, dir := range folders.Left {
		if gone, err := LoadFile(filepath.Join(dir, "node.yaml")); err == nil { // It may have moved on.
			next.Left = append(next.Left, gone)
		}
	}
	for _, dir := range folders.Served {
		m, err := own.ReadCity(dir)
		if err != nil {
			next.Unread = errors.Join(next.Unread, fmt.Errorf("mend the folder %s, or move it away if it is no city's: %w", dir, err))
			continue
		}
		next.Members = append(next.Members, m)
	}
	return next, nil
}

// ReadCity reads the member in one of the CityFolders, to be served beside the members of c, and below
// the address of the first. It shares that one's root.json, and so its registry and index.
func (c *Config) ReadCity(dir string) (Member, error) {
	own, err := LoadFile(filepath.Join(dir, "node.yaml"))
	if err != nil {
		return Member{}, err
	}
	host, m := c.Members[0], own.Members[0]
	m.Folder, m.Root, m.BasePath = dir, host.Root, host.BasePath+"/"+m.City
	if want := strings.TrimSuffix(host.URL, "/") + "/" + m.City; strings.TrimSuffix(m.URL, "/") != want {
		return m, fmt.Errorf("the url of %s is %s, want %s", m.City, m.URL, want)
	}
	if m.Registry {
		return m, errors.New("its first member is a registry")
	}
	// An old copy must not sign in the place of a folder that is damaged or has left.
	proper := filepath.Join(c.Cities, m.City)
	if _, err := os.Lstat(proper); err == nil && proper != dir {
		return m, fmt.Errorf("it is a copy of %s", proper)
	}
	with := *c
	with.Members = append(slices.Clip(c.Members), m)
	return m, with.check()
}
