package pmtiles

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"html"
	"io"
	"io/fs"
	"os"
	"strings"

	"github.com/klauspost/compress/gzip"

	"github.com/cityproof/cityproof/internal/ground/lazy"
)

const (
	// maxPart bounds a directory, the metadata or a tile, in unpacked bytes.
	maxPart = 16 << 20
	// maxDepth is how many levels of leaves a browser follows below the root directory.
	maxDepth = 3
)

// Bounds are the edges of a map, in degrees.
type Bounds struct{ West, South, East, North float64 }

// String returns the edges as the parameter bbox has them.
func (b Bounds) String() string {
	return fmt.Sprintf("%.5f,%.5f,%.5f,%.5f", b.West, b.South, b.East, b.North)
}

// Summary is what a file says of itself.
type Summary struct {
	// Attribution is plain text, and never empty.
	Attribution string
	Bounds      Bounds
	MaxZoom     int
}

// Verify reads every directory and tile of a street map. A non-empty attribution replaces the
// file's own. It tells progress how many bytes of tiles it has read. The error names the file, the
// cause and a way out.
func Verify(ctx context.Context, path, attribution string, progress func(done, total uint64)) (Summary, error) {
	file, info, err := open(path)
	if err != nil {
		return Summary{}, named(path, err)
	}
	defer func() { _ = file.Close() }() // It was only read.
	r := reader{file: file, progress: progress}
	summary, err := r.verify(ctx, info.Size(), attribution)
	return summary, named(path, err)
}

func named(path string, err error) error {
	if err == nil {
		return nil
	}
	return fmt.Errorf("the street map %s: %w", path, err)
}

// open opens a regular file. It looks first, because opening a pipe would wait for a writer.
func open(path string) (*os.File, fs.FileInfo, error) {
	info, err := os.Stat(path) //nolint:gosec,nolintlint // The operator's settings name it. gosec reports this only on some runs.
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return nil, nil, errors.New("it does not exist. Correct the setting map, whose path starts at the folder of the settings. " +
			"If you have no file yet: " + cutAnew)
	case err == nil && !info.Mode().IsRegular():
		return nil, nil, errors.New("it is a folder or a device. Name one file, such as city.pmtiles")
	}
	file, err := os.Open(path) //nolint:gosec,nolintlint // as above
	if err != nil {
		return nil, nil, fmt.Errorf("%w. The node's user must be able to read it", errors.Unwrap(err))
	}
	if info, err = file.Stat(); err != nil {
		return nil, nil, errors.Join(err, file.Close())
	}
	return file, info, nil
}

// reader verifies one file.
type reader struct {
	file io.ReaderAt
	// progress is nil for a quick look, which follows only the first and the last entry of each
	// directory, and so takes no longer for a continent than for a town.
	progress func(done, total uint64)

	header header
	nextID uint64 // the least that the next tile may have
	done   uint64 // where the tiles that were read end
}

func (r *reader) verify(ctx context.Context, size int64, attribution string) (Summary, error) {
	start, err := io.ReadAll(io.NewSectionReader(r.file, 0, headerSize))
	if err != nil {
		return Summary{}, err
	}
	h, err := parseHeader(start, size)
	if err != nil {
		return Summary{}, err
	}
	r.header = h
	about, err := r.metadata()
	if err != nil {
		return Summary{}, damaged(fmt.Errorf("reading its metadata: %w", err))
	}
	if err := about.checkLayers(); err != nil {
		return Summary{}, err
	}
	if err := r.walk(ctx, h.Root, 0); err != nil {
		return Summary{}, cmp.Or(ctx.Err(), damaged(err))
	}
	attribution = cmp.Or(PlainText(attribution), PlainText(about.Attribution))
	if attribution == "" {
		return Summary{}, errors.New(`it does not say whose data it holds. Set map_attribution, for example to "© OpenStreetMap"`)
	}
	degrees := func(n int32) float64 { return float64(n) / perDegree }
	bounds := Bounds{degrees(h.West), degrees(h.South), degrees(h.East), degrees(h.North)}
	return Summary{Attribution: attribution, Bounds: bounds, MaxZoom: int(h.MaxZoom)}, nil
}

// read returns the unpacked bytes of a section that lies in the file. gzip compares their checksum.
func (r *reader) read(s section, compression uint8) ([]byte, error) {
	var from io.Reader = io.NewSectionReader(r.file, int64(s.Offset), int64(s.Length)) //nolint:gosec // Both are within the file's size.
	if compression == gzipped {
		z, err := gzip.NewReader(from)
		if err != nil {
			return nil, err
		}
		from = z
	}
	b, err := io.ReadAll(io.LimitReader(from, maxPart+1))
	if len(b) > maxPart {
		return nil, errors.New("it has more than 16 MiB")
	}
	return b, err
}

// walk reads a directory and what it leads to. The ids must rise, so no directory is read twice.
func (r *reader) walk(ctx context.Context, directory section, depth int) error {
	b, err := r.read(directory, r.header.InnerCompression)
	if err != nil {
		return fmt.Errorf("reading the directory at byte %d: %w", directory.Offset, err)
	}
	entries, err := parseDirectory(b)
	if err != nil {
		return err
	}
	if r.progress == nil && len(entries) > 2 {
		entries = []entry{entries[0], entries[len(entries)-1]}
	}
	for _, e := range entries {
		switch leaves := r.header.Leaves; {
		case e.id < r.nextID || e.id+e.run < e.id:
			err = errors.New("its tiles are out of order")
		case e.run > 0:
			err = r.tile(e)
		case depth == maxDepth || !e.fits(leaves.Length):
			err = errors.New("a directory leads nowhere")
		default:
			err = r.walk(ctx, section{leaves.Offset + e.Offset, e.Length}, depth+1)
		}
		if err := cmp.Or(err, ctx.Err()); err != nil {
			return err
		}
	}
	return nil
}

func (r *reader) tile(e entry) error {
	tiles := r.header.Tiles
	if !e.fits(tiles.Length) {
		return fmt.Errorf("tile %d lies outside the file", e.id)
	}
	if _, err := r.read(section{tiles.Offset + e.Offset, e.Length}, r.header.TileCompression); err != nil {
		return fmt.Errorf("reading tile %d: %w", e.id, err)
	}
	r.nextID = e.id + e.run
	r.done = max(r.done, e.Offset+e.Length)
	if r.progress != nil {
		r.progress(r.done, tiles.Length)
	}
	return nil
}

// Metadata is the part of a file's JSON that matters here.
type Metadata struct {
	Name string `json:"name,omitempty"`
	// Attribution is HTML.
	Attribution string  `json:"attribution,omitempty"`
	Layers      []Layer `json:"vector_layers"`
}

// Layer describes a layer of the tiles, as in TileJSON 3.0.
type Layer struct {
	ID string `json:"id"`
	// Fields has the type of each property, such as "String".
	Fields map[string]any `json:"fields"`
}

func (r *reader) metadata() (m Metadata, err error) {
	b, err := r.read(r.header.Metadata, r.header.InnerCompression)
	if err != nil {
		return m, err
	}
	err = json.Unmarshal(b, &m)
	return m, err
}

// checkLayers refuses a schema for which the pages have no style: they would draw an empty map.
func (m Metadata) checkLayers() error {
	fields := map[string]map[string]any{}
	var names []string
	for _, l := range m.Layers {
		fields[l.ID] = l.Fields
		names = append(names, l.ID)
	}
	_, hasEarth := fields["earth"]
	switch {
	case hasEarth && fields["roads"]["kind"] != nil:
		return nil
	case fields["roads"]["pmap:kind"] != nil:
		return errors.New("it is a Protomaps basemap before version 4, whose properties have other names. " + cutAnew)
	}
	const shown = 20
	return fmt.Errorf("its layers are %.40q, and the pages draw those of the Protomaps basemap 4, such as earth and roads. %s",
		names[:min(len(names), shown)], cutAnew)
}

var htmlTag = lazy.Regexp(`</?[a-zA-Z][^>]*>`)

// PlainText returns what a reader would see of an attribution, which is HTML by custom. The result
// is text, and must be escaped like any other.
func PlainText(attribution string) string {
	text := html.UnescapeString(htmlTag.ReplaceAllString(attribution, ""))
	return strings.Join(strings.Fields(text), " ")
}
