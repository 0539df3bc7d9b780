package table

import (
	"archive/zip"
	"bytes"
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"net/url"
	"path"
	"slices"
	"strings"
	"unicode/utf8"
)

const (
	// maxUnpacked bounds all that is unpacked of one file. It is read as a stream and never held.
	maxUnpacked = 2 << 30
	// maxToken bounds one tag or one text of XML, which is held.
	maxToken  = 16 << 20
	maxSheets = 1000
)

var (
	errUnpacked = fmt.Errorf("the file unpacks to more than the limit of %d GiB; split it", maxUnpacked>>30)
	errToken    = fmt.Errorf("one text is longer than the limit of %d MiB", maxToken>>20)
	errSheets   = fmt.Errorf("the workbook has more sheets than the limit of %d; delete some", maxSheets)
)

// An archive is a zip file, with its parts by their names in small letters.
type archive struct {
	parts       map[string]*zip.File
	byExtension map[string][]string
	unpacked    uint64
}

func openArchive(data []byte) (*archive, error) {
	z, err := zip.NewReader(bytes.NewReader(data), int64(len(data)))
	if err != nil && !errors.Is(err, zip.ErrInsecurePath) { // nothing is written under a part's name
		return nil, fmt.Errorf("the workbook or zip archive is damaged or cut short (%w); get it again", err)
	}
	a := &archive{parts: map[string]*zip.File{}, byExtension: map[string][]string{}}
	for _, f := range z.File {
		if !utf8.ValidString(f.Name) { // Names in a code page must stay apart.
			f.Name = strings.ReplaceAll(url.PathEscape(f.Name), "%2F", "/")
		}
		name := strings.TrimPrefix(strings.ToLower(strings.ReplaceAll(f.Name, `\`, "/")), "/")
		a.parts[name] = f
		if !strings.HasPrefix(name, "__macosx/") && !strings.HasPrefix(path.Base(name), "._") {
			a.byExtension[path.Ext(name)] = append(a.byExtension[path.Ext(name)], name)
		}
	}
	return a, nil
}

// A book is the sheets of a workbook, with the packer that has counted their cells.
type book struct {
	container string
	sheets    []*sheet
	packer    *packer
}

// book returns the workbook that the archive is, or nil if it is something else.
func (a *archive) book() (*book, error) {
	switch {
	case a.parts["xl/workbook.bin"] != nil:
		return nil, &RefusedError{"a binary Excel workbook (.xlsb)", asSheet}
	case a.parts["word/document.xml"] != nil:
		return nil, &RefusedError{"a Word document", asSheet}
	case a.parts["ppt/presentation.xml"] != nil:
		return nil, &RefusedError{"a PowerPoint presentation", asSheet}
	case a.parts["_rels/.rels"] != nil, a.parts["xl/workbook.xml"] != nil:
		return readXLSX(a)
	case a.parts["content.xml"] != nil, a.parts["encrypted-package"] != nil:
		return readODS(a)
	}
	return nil, nil
}

func readZip(data []byte, opt Options) (*Table, error) {
	a, err := openArchive(data)
	if err != nil {
		return nil, err
	}
	switch b, err := a.book(); {
	case err != nil:
		return nil, err
	case b != nil:
		return fromSheets(b.container, b.sheets, b.packer, opt)
	case a.byExtension[".shp"] != nil:
		return readShapefile(a, opt)
	case slices.ContainsFunc(a.byExtension[".gpkg"], func(name string) bool { return IsOpen(name, a.sizeOf) }):
		return nil, ErrOpen
	case len(a.byExtension[".gpkg"]) == 1:
		if data, err = a.read(a.byExtension[".gpkg"][0]); err != nil {
			return nil, err
		}
		return readGeoPackage(data, opt)
	case a.byExtension[".gdbtable"] != nil:
		return nil, &RefusedError{"a zipped geodatabase", asLayer}
	case a.byExtension[".iwa"] != nil:
		return nil, &RefusedError{"an Apple Numbers document", asSheet}
	case len(a.byExtension[".kml"]) == 1:
		return readKMZ(a, a.byExtension[".kml"][0], opt)
	case a.byExtension[".dbf"] != nil:
		return nil, &RefusedError{"a Shapefile without its .shp", asZipped}
	}
	return nil, &RefusedError{"a zip archive", asInner}
}

// open returns a part. Package zip fails if a part is longer than it says, so the sizes are checked
// before anything is unpacked.
func (a *archive) open(name string, limit uint64, tooLarge error) (io.ReadCloser, error) {
	f := a.parts[strings.ToLower(name)]
	switch {
	case f == nil:
		return nil, damaged(name, errors.New("it is missing"))
	case f.Flags&1 != 0:
		return nil, &RefusedError{"an encrypted zip archive", asInner}
	case f.UncompressedSize64 > limit:
		return nil, tooLarge
	}
	a.unpacked += f.UncompressedSize64
	r, err := f.Open()
	if err != nil {
		return nil, damaged(name, err)
	}
	return r, nil
}

func (a *archive) read(name string) ([]byte, error) {
	r, err := a.open(name, MaxBytes, errBytes)
	if err != nil {
		return nil, err
	}
	defer r.Close()
	var data bytes.Buffer
	data.Grow(int(a.parts[name].UncompressedSize64) + bytes.MinRead) //nolint:gosec // open has checked the size
	if _, err := data.ReadFrom(r); err != nil {
		return nil, damaged(name, err)
	}
	return data.Bytes(), nil
}

// walk streams a part that is XML.
func (a *archive) walk(name string, v visitor) error {
	r, err := a.open(name, maxUnpacked-a.unpacked, errUnpacked)
	if err != nil {
		return err
	}
	defer r.Close()
	err = walkXML(r, v)
	if broken := (*brokenXML)(nil); errors.As(err, &broken) {
		return damaged(name, broken.error)
	}
	return err
}

func damaged(part string, err error) error {
	return fmt.Errorf("the file is damaged in its part %s (%w); open it and save it again", clip(part), err)
}

// A visitor is told of the elements of XML by their names without prefixes. An error ends the walk.
type visitor struct {
	start func(name string, attrs attributes) error
	text  func(text []byte) // may be nil
	end   func(name string) error
}

type attributes []xml.Attr

func (a attributes) get(name string) string {
	for i := range a {
		if a[i].Name.Local == name {
			return a[i].Value
		}
	}
	return ""
}

func (a attributes) isSet(name string) bool {
	v := a.get(name)
	return v == "1" || v == "true"
}

// brokenXML is a fault of the XML itself, and not one that a visitor found.
type brokenXML struct{ error }

// A meter fails once too much is read for one token.
type meter struct {
	io.Reader
	read int
}

func (m *meter) Read(p []byte) (int, error) {
	if m.read > maxToken {
		return 0, errToken
	}
	n, err := m.Reader.Read(p)
	m.read += n
	return n, err
}

// walkXML reads UTF-8, whatever the declaration says. It takes raw tokens, which are cheaper, and
// so has to see for itself that every element ends.
func walkXML(r io.Reader, v visitor) error {
	m := &meter{Reader: r}
	d := xml.NewDecoder(m)
	d.Entity = xml.HTMLEntity
	d.CharsetReader = func(_ string, r io.Reader) (io.Reader, error) { return r, nil }
	var open []string
	for {
		m.read = 0
		token, err := d.RawToken()
		if errors.Is(err, io.EOF) {
			if len(open) == 0 {
				return nil
			}
			err = errors.New("the XML ends in the middle: it is cut short")
		}
		if err != nil {
			return &brokenXML{err}
		}
		switch t := token.(type) {
		case xml.StartElement:
			open = append(open, t.Name.Local)
			if len(open) > maxDepth {
				return &brokenXML{fmt.Errorf("the XML is nested deeper than the limit of %d", maxDepth)}
			}
			err = v.start(t.Name.Local, t.Attr)
		case xml.CharData:
			if v.text != nil {
				v.text(t)
			}
		case xml.EndElement:
			if len(open) == 0 || open[len(open)-1] != t.Name.Local {
				line, _ := d.InputPos()
				return &brokenXML{fmt.Errorf("line %d closes <%s>, which is not open", line, clip(t.Name.Local))}
			}
			open = open[:len(open)-1]
			if v.end != nil {
				err = v.end(t.Name.Local)
			}
		}
		if err != nil {
			return err
		}
	}
}

// sizeOf returns the unpacked size of a part, or 0 if there is none of that name.
func (a *archive) sizeOf(name string) int64 {
	if part := a.parts[strings.ToLower(name)]; part != nil {
		return part.FileInfo().Size()
	}
	return 0
}
