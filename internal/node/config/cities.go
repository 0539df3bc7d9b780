package config

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// LeftMark is a file in the folder of a pilot's city. While it is there, the pilot leaves that
// folder alone.
const LeftMark = "left"

// CityFolders lists the folders in Cities that are to be served, and those with a LeftMark.
func (c *Config) CityFolders() (folders, left []string, err error) {
	entries, err := os.ReadDir(c.Cities)
	for _, e := range entries {
		if e.Type().IsRegular() || e.Name()[0] == '.' {
			continue
		}
		dir := filepath.Join(c.Cities, e.Name())
		if _, err := os.Lstat(filepath.Join(dir, LeftMark)); err == nil {
			left = append(left, dir)
		} else {
			folders = append(folders, dir)
		}
	}
	return folders, left, err
}

// WithCities returns a copy of c whose members are those of its file, and then the cities that
// CityFolders has now.
func (c *Config) WithCities() (*Config, error) {
	folders, left, err := c.CityFolders()
	if err != nil {
		return nil, fmt.Errorf("cities: %w", err)
	}
	next := *c
	next.Left = nil
	for _, dir := range left {
		if own, err := LoadFile(filepath.Join(dir, "node.yaml")); err == nil { // It may have moved on.
			next.Left = append(next.Left, own)
		}
	}
	next.Members = slices.DeleteFunc(slices.Clone(c.Members), func(m Member) bool { return m.Folder != "" })
	for _, dir := range folders {
		m, err := readCity(c.Members[0], dir)
		if err != nil {
			return nil, fmt.Errorf("mend the folder %s, or move it away if it is no city's: %w", dir, err)
		}
		next.Members = append(next.Members, m)
	}
	return &next, next.check()
}

// readCity reads the member in a node's folder, to be served below the address of host. It shares
// the host's root.json, and so its registry and index.
func readCity(host Member, dir string) (Member, error) {
	own, err := LoadFile(filepath.Join(dir, "node.yaml"))
	if err != nil {
		return Member{}, err
	}
	m := own.Members[0]
	m.Folder, m.Root, m.BasePath = dir, host.Root, host.BasePath+"/"+m.City
	if want := strings.TrimSuffix(host.URL, "/") + "/" + m.City; strings.TrimSuffix(m.URL, "/") != want {
		return m, fmt.Errorf("the url of %s is %s, want %s", m.City, m.URL, want)
	}
	return m, nil
}
