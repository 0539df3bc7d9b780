package places

import (
	"bytes"
	"crypto/sha256"
	"encoding/csv"
	"errors"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
)

// DetailsKey returns the label, id, latitude and longitude by which a file of details names a place.
// They are its first four columns. See declaration.DetailsTitle.
func DetailsKey(s *declarationv1.Site) [4]string {
	key, p := [4]string{s.GetLabel(), s.GetId()}, s.GetPoint()
	if corners := s.GetArea().GetCorners(); len(corners) > 0 {
		p = corners[0]
	}
	if p != nil {
		key[2] = strconv.FormatFloat(float64(p.GetLatitudeE7())/1e7, 'f', -1, 64)
		key[3] = strconv.FormatFloat(float64(p.GetLongitudeE7())/1e7, 'f', -1, 64)
	}
	return key
}

// detailsParts returns the attachments that make up a body's file of details.
func detailsParts(body *declarationv1.Body) []*declarationv1.Attachment {
	return slices.DeleteFunc(slices.Clone(body.GetAttachments()), func(a *declarationv1.Attachment) bool { return !declaration.IsDetails(a) })
}

// DetailsSize returns how many bytes a body's file of details has at most.
func DetailsSize(body *declarationv1.Body) (size int) {
	for _, a := range detailsParts(body) {
		if a.Size == nil {
			size += declaration.MaxAttachment
		}
		size += int(a.GetSize())
	}
	return size
}

// readDetails implements changes.Sites.Details. The order of rows and columns means nothing.
func readDetails(body *declarationv1.Body, get declaration.Getter) (func(*declarationv1.Site) string, error) {
	const mostParts = 20 // The door refuses more attachments.
	parts := detailsParts(body)
	if len(parts) > mostParts {
		return nil, errors.New("the details of the places have too many parts")
	}
	var content []byte
	for _, a := range parts {
		part, err := get.Fetch(a)
		if err != nil {
			return nil, fmt.Errorf("reading the details of the places: %w", err)
		}
		content = append(content, part...)
	}

	var key [4]string
	r := csv.NewReader(bytes.NewReader(content))
	heads, err := r.Read()
	if err != nil || len(heads) < len(key) {
		return nil, errors.Join(errors.New("the details of the places lack their heads"), err)
	}
	for i, head := range heads { // A long head must not be copied for each row.
		heads[i] = digest(head)
	}

	said := map[[4]string][]string{}
	for {
		line, err := r.Read()
		if errors.Is(err, io.EOF) {
			break
		}
		if err != nil {
			return nil, fmt.Errorf("reading the details of the places: %w", err)
		}
		key = [4]string(line)
		for i := len(key); i < len(line); i++ {
			if line[i] != "" {
				said[key] = append(said[key], heads[i]+line[i])
			}
		}
	}

	sums := make(map[[4]string]string, len(said))
	for key, cells := range said {
		slices.Sort(cells)
		sums[key] = digest(strings.Join(slices.Compact(cells), "\x00"))
	}
	return func(s *declarationv1.Site) string {
		key := DetailsKey(s)
		key[0], key[1] = words.Cell(key[0]), words.Cell(key[1]) // The file has an apostrophe before what looks like a formula.
		return sums[key]
	}, nil
}

func digest(text string) string {
	sum := sha256.Sum256([]byte(text))
	return string(sum[:8])
}
