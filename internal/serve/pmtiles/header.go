package pmtiles

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"

	"github.com/cityproof/cityproof/internal/ground/userfile"
)

const (
	magic      = "PMTiles"
	version    = 3
	headerSize = 127
	// firstRead is how many bytes a browser asks for first. They must hold the root directory.
	firstRead = 16384
	// perDegree is the header's unit of longitude and latitude.
	perDegree = 1e7
)

// The header's codes for compressions and for types of tiles.
const (
	uncompressed = 1
	gzipped      = 2

	vectorTiles = 1
	pngTiles    = 2
	avifTiles   = 5 // JPEG and WebP lie between
)

// Ways out, which end the messages about a bad file.
const (
	cutAnew  = `Cut the city out of a Protomaps build with pmtiles extract (cityproof-node help look#a-street-map)`
	copyAnew = "Copy or extract it again"
)

// section is a run of bytes.
type section struct{ Offset, Length uint64 }

// fits reports whether the section ends within size bytes.
func (s section) fits(size uint64) bool { return s.Offset <= size && s.Length <= size-s.Offset }

// header is the start of a file, field by field. Its numbers are little-endian.
type header struct {
	Magic                             [len(magic)]byte
	Version                           uint8
	Root, Metadata, Leaves, Tiles     section
	Addressed, Entries, Contents      uint64
	Clustered                         uint8
	InnerCompression, TileCompression uint8
	TileType                          uint8
	MinZoom, MaxZoom                  uint8
	West, South, East, North          int32
	CentreZoom                        uint8
	CentreLongitude, CentreLatitude   int32
}

// parseHeader reads the first bytes of a file of the given size.
func parseHeader(start []byte, size int64) (h header, err error) {
	if !bytes.HasPrefix(start, []byte(magic)) {
		return h, foreign(start)
	}
	if _, err := binary.Decode(start, binary.LittleEndian, &h); err != nil {
		return h, fmt.Errorf("it is cut off after %d bytes. %s", size, copyAnew)
	}
	switch {
	case h.Version != version:
		return h, fmt.Errorf("it is of PMTiles version %d, and the pages read version 3. %s", h.Version, cutAnew)
	case h.TileType >= pngTiles && h.TileType <= avifTiles:
		return h, errors.New("it holds raster pictures, and the pages draw a file's streets from vector tiles. " + cutAnew)
	case h.TileType != vectorTiles:
		return h, fmt.Errorf("its tiles are of type %d, and the pages draw only Mapbox vector tiles (type 1). %s", h.TileType, cutAnew)
	case !isReadable(h.InnerCompression) || !isReadable(h.TileCompression):
		return h, errors.New("it is compressed with something else than gzip, which the pages can't unpack. " + cutAnew)
	case !h.Root.fits(firstRead):
		return h, damaged(errors.New("its root directory is not within the first 16 KiB"))
	case h.MinZoom > h.MaxZoom || h.West >= h.East || h.South >= h.North:
		return h, damaged(errors.New("its header names no area or no zoom level"))
	}
	for _, s := range []section{h.Root, h.Metadata, h.Leaves, h.Tiles} {
		if !s.fits(uint64(size)) { //nolint:gosec // A file's size is not negative.
			return h, fmt.Errorf("it is cut off: its header speaks of more than the %s that are there. %s", userfile.Size(size), copyAnew)
		}
	}
	return h, nil
}

func isReadable(compression uint8) bool { return compression == uncompressed || compression == gzipped }

func damaged(cause error) error { return fmt.Errorf("it is damaged: %w. %s", cause, copyAnew) }

// foreign says what a file is that does not begin as PMTiles does.
func foreign(start []byte) error {
	text := bytes.TrimLeft(start, "\ufeff \t\r\n")
	begins := func(prefix string) bool { return bytes.HasPrefix(text, []byte(prefix)) }
	switch {
	case len(start) == 0:
		return errors.New("it is empty. " + copyAnew)
	case bytes.HasPrefix([]byte(magic), start):
		return fmt.Errorf("it is cut off after %d bytes. %s", len(start), copyAnew)
	case begins("SQLite format 3"):
		return errors.New("it is an SQLite database, as MBTiles files are. If it has the layers of the Protomaps basemap, " +
			"pmtiles convert makes a PMTiles file of it. If not: " + cutAnew)
	case begins("<") || begins("{"):
		return errors.New("it is a web page or other text, perhaps the error of a download. " + cutAnew)
	case begins("version https://git-lfs"):
		return errors.New("it is only a pointer of Git LFS. Fetch the file itself with git lfs pull")
	case begins("\x1f\x8b") || begins("PK\x03\x04"):
		return errors.New("it is packed with gzip or zip. Unpack it, and name the PMTiles file")
	case begins("PM\x01\x00") || begins("PM\x02\x00"):
		return errors.New("it is of an early version of PMTiles, and the pages read version 3. " + cutAnew)
	}
	return errors.New("it is no PMTiles file. " + cutAnew)
}
