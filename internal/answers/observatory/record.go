package observatory

import (
	"bytes"
	"compress/flate"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"unique"

	"google.golang.org/protobuf/proto"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// Record is a row as the observer's log has it. Body is nil if it must be left alone: it is
// erased, or a person withdrew it.
type Record struct {
	Subject   string
	Withdrawn bool
	Body      *declarationv1.Body

	packed *packedBody // in Published, it stands in for Body
}

// Published holds the records of one source by RowID. [State.Recall] and [State.Commit] fill it.
type Published map[string]Record

// packedBody is a body in a fifth of its memory. Nearly all rows of a reading are as they were, and
// their digest shows that, so few bodies are ever unpacked.
type packedBody struct {
	digest   digest
	assessed changes.Assessed
	readAt   string
	reader   uint32
	columns  unique.Handle[string] // with a newline after each
	lists    [][sha256.Size]byte   // the attachments that hold its sites
	flated   []byte
}

// digest is equal for rows that say the same.
type digest [sha256.Size]byte

func digestOf(b *declarationv1.Body, cells map[changes.Column]string) digest {
	h := sha256.New()
	fmt.Fprintf(h, "%q", Title(b))
	for _, column := range slices.Sorted(maps.Keys(cells)) {
		fmt.Fprintf(h, "%q%d:%s", column, len(cells[column]), cells[column])
	}
	return digest(h.Sum(nil))
}

// packer keeps one compressor for all bodies, because making one costs more than using it.
type packer struct {
	w   *flate.Writer
	out bytes.Buffer
}

func (p *packer) pack(r Record) Record {
	b := r.Body
	if b == nil {
		return r
	}
	if p.w == nil {
		p.w, _ = flate.NewWriter(nil, flate.BestSpeed) // The level is valid.
	}
	p.out.Reset()
	p.w.Reset(&p.out)
	raw, marshalErr := proto.Marshal(b)
	_, writeErr := p.w.Write(raw)
	if errors.Join(marshalErr, writeErr, p.w.Close()) != nil {
		panic("a body that is in the log can't be written to memory")
	}
	cells := cellsOf(b)
	var columns strings.Builder
	for _, column := range slices.Sorted(maps.Keys(cells)) {
		columns.WriteString(string(column) + "\n")
	}
	r.Body = nil
	r.packed = &packedBody{
		digest:   digestOf(b, cells),
		assessed: changes.AssessedIn(b),
		readAt:   b.GetSource().GetReadAt(),
		reader:   b.GetSource().GetReader(),
		columns:  unique.Make(columns.String()),
		flated:   bytes.Clone(p.out.Bytes()),
	}
	for _, list := range declaration.SiteLists(b) {
		r.packed.lists = append(r.packed.lists, [sha256.Size]byte(list.GetSha256()))
	}
	return r
}

// unpack returns the record with its body.
func (r Record) unpack() Record {
	if r.packed == nil {
		return r
	}
	r.Body = &declarationv1.Body{}
	raw, err := io.ReadAll(flate.NewReader(bytes.NewReader(r.packed.flated)))
	if errors.Join(err, proto.Unmarshal(raw, r.Body)) != nil {
		panic("a packed body can't be read")
	}
	return r
}
