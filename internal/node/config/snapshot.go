package config

import (
	"crypto/sha256"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"github.com/cityproof/cityproof/internal/ground/userfile"
)

// maxNamedFile bounds what a Snapshot reads of a file that a setting names, in bytes.
const maxNamedFile = 4 << 20

// Snapshot holds the settings that a node takes only at its start. It is not safe for concurrent use.
type Snapshot struct {
	file   string
	values map[string]string // by keys such as "alerts.mail.to"

	// These are of the last look at the disk.
	paths   []string
	stamp   string
	changed []string
	err     error
}

// Snapshot returns the settings as they were when c was loaded from its File, without what the program has
// changed since. The files that they name are read now.
func (c *Config) Snapshot() *Snapshot {
	s := &Snapshot{file: c.file}
	if loaded, err := Parse(c.text, filepath.Dir(c.file)); err == nil { // It was parsed before.
		s.values = loaded.startValues()
	}
	return s
}

// Changed returns the keys of the settings that are saved with another value now, in order. While no file
// has changed, it reads none.
func (s *Snapshot) Changed() ([]string, error) {
	stamp := stampOf(s.paths)
	if s.paths != nil && stamp == s.stamp && s.err == nil {
		return s.changed, nil
	}
	s.stamp = stamp
	s.changed, s.err = s.compare()
	return s.changed, s.err
}

func (s *Snapshot) compare() ([]string, error) {
	text, err := userfile.ReadText(s.file, maxFile)
	if err != nil {
		return nil, err
	}
	saved, err := Parse(text, filepath.Dir(s.file))
	if err != nil {
		return nil, err
	}
	s.paths = append(slices.Sorted(maps.Values(saved.startFiles())), s.file)
	now := saved.startValues()
	all := maps.Clone(now)
	maps.Copy(all, s.values)
	return slices.DeleteFunc(slices.Sorted(maps.Keys(all)), func(key string) bool { return now[key] == s.values[key] }), nil
}

// startValues returns each setting that is not empty as a text, which covers the content of its file. It
// leaves out the backup, which a running node reads again.
func (c *Config) startValues() map[string]string {
	atStart := *c
	atStart.Backup = Backup{}
	values := map[string]string{}
	flatten(values, "", reflect.ValueOf(atStart))
	for key, file := range c.startFiles() {
		content, _ := userfile.Read(file, maxNamedFile) // One that can't be read differs from one that can.
		values[key] += fmt.Sprintf(" %x", sha256.Sum256(content))
	}
	return values
}

// startFiles returns the files that a node reads only at its start, by the keys that name them. It reads
// the mail login, its certificate, trust.json and the street map again while it runs.
func (c *Config) startFiles() map[string]string {
	files := map[string]string{"organisations": c.Organisations, "witnesses.policy": c.Witnesses.Policy}
	for i, m := range c.Members {
		files[fmt.Sprintf("members.%d.look.logo", i)] = m.Look.Logo
	}
	maps.DeleteFunc(files, func(_, file string) bool { return file == "" })
	return files
}

// Digest changes with each setting of a member but Remind, which a running pilot can change.
func (m *Member) Digest() [sha256.Size]byte {
	atStart := *m
	atStart.Remind = Remind{}
	values := map[string]string{}
	flatten(values, "", reflect.ValueOf(atStart))
	return sha256.Sum256(fmt.Append(nil, values)) // It prints a map in the order of its keys.
}

// flatten adds the settings in v, whose keys begin with prefix.
func flatten(values map[string]string, prefix string, v reflect.Value) {
	switch {
	case v.Kind() == reflect.Pointer && !v.IsNil():
		flatten(values, prefix, v.Elem())
	case v.Kind() == reflect.Struct:
		for field, value := range v.Fields() {
			name, option, _ := strings.Cut(field.Tag.Get("yaml"), ",")
			if option == "inline" {
				flatten(values, prefix, value)
			} else if name != "" && name != "-" {
				flatten(values, prefix+name+".", value)
			}
		}
	case v.Kind() == reflect.Slice && v.Type().Elem().Kind() == reflect.Struct:
		for i := range v.Len() {
			flatten(values, prefix+strconv.Itoa(i)+".", v.Index(i))
		}
	case v.IsZero(), v.Kind() == reflect.Slice && v.Len() == 0:
	default:
		values[strings.TrimSuffix(prefix, ".")] = fmt.Sprintf("%#v", v.Interface())
	}
}

// stampOf changes whenever one of the files does.
func stampOf(paths []string) string {
	var stamp strings.Builder
	for _, path := range paths {
		if info, err := os.Stat(path); err == nil {
			fmt.Fprintln(&stamp, path, info.Size(), info.ModTime().UnixNano())
		}
	}
	return stamp.String()
}
