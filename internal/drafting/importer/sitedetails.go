package importer

import (
	"cmp"
	"errors"
	"strings"

	"google.golang.org/protobuf/proto"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/cell"
	"github.com/cityproof/cityproof/internal/register/publication"
)

// ofEachPlace gives the fields of a site that a list's columns about the whole system fill too.
var ofEachPlace = map[mapping.Field]mapping.Field{
	mapping.Purpose:   mapping.SitePurpose,
	mapping.Retention: mapping.KeptFor,
	mapping.Start:     mapping.Installed,
}

// keepsDetails reports whether each site keeps all that its row says. Korea's standard list must be
// written again row by row. Elsewhere that would only repeat the system's facts at every place, so
// it takes a column that is mapped to such a detail.
func (in *Input) keepsDetails(opt Options) bool {
	return !opt.Quote && (opt.Country == "KR" || in.Mapping.Has(mapping.LotAddress, mapping.SitePurpose, mapping.Pixels,
		mapping.View, mapping.KeptFor, mapping.Installed, mapping.SiteContact, mapping.AsOf))
}

// details returns a site with what the row says beside its label, id, position, direction and
// devices. It is nil if the table keeps no such details.
func (r *row) details() *declarationv1.Site {
	if r.im.isPlain || !r.im.keepsDetails(r.im.opt) {
		return nil
	}
	text := func(v value) (string, error) { return r.siteText(v, maxLabel, v.To.Path()), nil }
	day := func(v value) (string, error) {
		d, err := r.date(v)
		return d.String(), err
	}
	s := &declarationv1.Site{
		Address:     r.detail(mapping.Address, text),
		LotAddress:  r.detail(mapping.LotAddress, text),
		Purpose:     r.detail(mapping.SitePurpose, text),
		View:        r.detail(mapping.View, text),
		KeptFor:     r.detail(mapping.KeptFor, keptFor),
		InstalledOn: r.detail(mapping.Installed, day),
		Contact:     r.detail(mapping.SiteContact, siteContact),
		AsOf:        r.detail(mapping.AsOf, day),
	}
	r.im.noteDate(s.GetAsOf())
	if v, ok := r.firstSaid(mapping.Pixels); ok {
		if n, err := pixels(v); err != nil {
			r.notUnderstood(v, err.Error())
		} else {
			s.Pixels = &n
		}
	}
	return s
}

// detail reads one field of a site. In a list of places, a column about the whole system stands in
// for a missing one. The system reports the cells of that column which can't be read.
func (r *row) detail(f mapping.Field, read func(value) (string, error)) *string {
	v, ok := r.firstSaid(f)
	for whole, part := range ofEachPlace {
		if part == f && r.im.columns[f] == nil && r.im.Mapping.Rows == mapping.Places {
			v, ok = r.firstSaid(whole)
		}
	}
	if !ok {
		return nil
	}
	text, err := read(v)
	if err != nil {
		if v.To == f {
			r.notUnderstood(v, err.Error())
		}
		return nil
	}
	return optional(text)
}

func keptFor(v value) (string, error) {
	period, err := cell.Duration(v.text, cmp.Or(v.Unit, v.headUnit))
	if errors.Is(err, cell.ErrZero) {
		return "", errors.New("a retention of 0 is taken as not said")
	}
	return period, err
}

func siteContact(v value) (string, error) {
	text := strings.TrimSpace(v.text)
	if !publication.IsContact(text) || len(text) > maxParty || strings.Contains(text, "@") && !roleMailbox(text) {
		return "", errors.New("not taken as a contact: want one telephone number, or the mailbox of an office")
	}
	return text, nil
}

// pixels reads a resolution. Korea's standard counts it in tens of thousands, though some of its
// files give the whole number. No camera has fewer than 10,000 pixels, so the two can't be confused.
func pixels(v value) (uint32, error) {
	const myriad = 10_000
	isKorean := strings.Contains(v.Head, "화소")
	text := v.text
	if isKorean {
		text = strings.TrimSuffix(strings.TrimSpace(strings.TrimSuffix(text, "화소")), "만")
	}
	switch n, err := cell.Count(text); {
	case err != nil:
		return 0, err
	case n == 0:
		return 0, errors.New("a resolution of 0 is taken as not said")
	case n >= myriad:
		return n, nil
	case isKorean:
		return n * myriad, nil
	}
	return 0, errors.New("it is too small for a number of pixels: write 2000000 for two megapixels")
}

// withDetails adds the row's details to one of its sites.
func (s site) withDetails(to *declarationv1.Site) *declarationv1.Site {
	if s.details != nil {
		proto.Merge(to, s.details)
	}
	return to
}

// detailsKey is equal for two rows with the same details.
func (s site) detailsKey() []byte {
	raw, _ := proto.MarshalOptions{Deterministic: true}.Marshal(s.details) // Its texts are cleaned, so it encodes.
	return raw
}

// isOwnRow reports whether the row stays a site of its own although another says the same. A list
// that keeps details and counts each row's devices is filed again with the rows that it had. An
// unknown number of devices can't be added to another.
func (s site) isOwnRow() bool { return s.details != nil && s.units != nil || s.lacksCount }
