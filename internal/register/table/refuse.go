package table

import (
	"bytes"

	"github.com/cityproof/cityproof/internal/ground/lazy"
)

const (
	asSheet  = "CSV or .xlsx"
	asLayer  = "GeoJSON or CSV"
	asInner  = "a file of its own, unpacked"
	asZipped = "one zip file with the .shp, .shx, .dbf, .prj and .cpg"
)

// signatures are the first bytes of the files that people mistake for tables.
var signatures = []struct{ magic, kind, saveAs string }{
	{"%PDF-", "a PDF document", asSheet},
	{shpMagic, "a Shapefile without its .dbf", asZipped},
	{"fgb\x03", "a FlatGeobuf file", asLayer},
	{"PMTiles\x03", "a map of tiles", asLayer},
	{"PAR1\x15", "a Parquet file", asSheet},
	{`{\rtf`, "a Word document (RTF)", asSheet},
	{"\x89PNG", "an image (PNG)", asSheet},
	{"\xff\xd8\xff", "an image (JPEG)", asSheet},
	{"GIF87a", "an image (GIF)", asSheet},
	{"GIF89a", "an image (GIF)", asSheet},
	{"II*\x00", "an image (TIFF)", asSheet},
	{"MM\x00*", "an image (TIFF)", asSheet},
	{"\x1f\x8b", "a gzip archive", asInner},
	{"7z\xbc\xaf", "a 7z archive", asInner},
	{"Rar!\x1a", "a RAR archive", asInner},
	{"\xfd7zXZ", "an xz archive", asInner},
	{"\x28\xb5\x2f\xfd", "a Zstandard archive", asInner},
	{"\x00\x01\x00\x00Standard ", "an Access database", asSheet},
}

// markup matches the start of HTML or XML, but not a head such as "<5 years" or "<name>,<place>".
var markup = lazy.Regexp(`^<(\?xml|!|[A-Za-z][\w:.-]*(\s+[\w:.-]+\s*=|\s*/?>\s*(<|$))|(?i:html|body|h1|p|pre|title)[\s>])`)

func refuseBinary(data []byte) error {
	for _, s := range signatures {
		if bytes.HasPrefix(data, []byte(s.magic)) {
			return &RefusedError{s.kind, s.saveAs}
		}
	}
	at := func(offset int, magic string) bool {
		return len(data) > offset && bytes.HasPrefix(data[offset:], []byte(magic))
	}
	switch {
	case at(0, "\x09\x00\x04\x00"), at(0, "\x09\x02\x06\x00"), at(0, "\x09\x04\x06\x00"):
		return &RefusedError{"a sheet of Excel 4 or older", asSheet}
	case at(0, "RIFF") && at(8, "WEBP"), at(0, "\x00\x00\x00") && at(4, "ftyp"):
		return &RefusedError{"an image or a video", asSheet}
	case at(0, "\x03") && at(12, "\x00\x00"):
		return &RefusedError{"a dBase file, as a Shapefile has one", asZipped}
	}
	return nil
}

// refuseCompound tells Microsoft's older files apart by the UTF-16 names of their streams.
func refuseCompound(data []byte) error {
	has := func(stream string) bool {
		var name []byte
		for _, c := range []byte(stream) {
			name = append(name, c, 0)
		}
		return bytes.Contains(data, name)
	}
	switch {
	case has("EncryptedPackage"):
		return &RefusedError{"an encrypted workbook", ".xlsx without a password"}
	case has("WordDocument"):
		return &RefusedError{"a Word document", asSheet}
	}
	return &RefusedError{"a damaged workbook (.xls) or another Office document", asSheet}
}
