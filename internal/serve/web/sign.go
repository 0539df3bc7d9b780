package web

import (
	"context"
	"fmt"
	"strconv"
	"strings"
	"sync"

	"rsc.io/qr/coding"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/serve/describe"
)

const signPattern = "/records/*/*/*/sign"

type signPage struct {
	*describe.Sign
	QR qrCode
}

func (v *visit) sign(ctx context.Context) (*page, error) {
	r, err := v.namedRecord(ctx)
	if err != nil {
		return nil, err
	}
	s, err := describe.Summarise(ctx, v.Reader, r)
	if err != nil {
		return nil, err
	}
	if s.Member.Behind { // The part that is not read yet may withdraw the record.
		return nil, index.ErrUnavailable
	}
	gone, err := describe.OtherUses(ctx, v.View, r, s.Uses)
	if err != nil {
		return nil, err
	}
	if why := describe.WhyNoSign(v.Reader, s, gone); why != nil {
		return nil, v.notFound("sign.refused", "why", why)
	}
	out := &page{Template: "sign", Title: v.Say("pages.pair", "name", v.Say("sign.title"), "value", s.Link.Text),
		Crumbs: append(recordCrumbs(v.Reader, r), s.Link)}
	if v.AsOf != "" {
		out.Lede = v.Say("sign.past")
		return out, nil
	}
	short := "/r/" + r.Key()
	if r.City == v.Register.City {
		short = "/r/" + r.Subject.String()
	}
	p, address := &signPage{}, v.Absolute(v.File(short))
	if p.QR, err = newQR(address); err != nil {
		return nil, err
	}
	p.Sign, err = describe.SignOf(ctx, v.Reader, s, strings.TrimPrefix(strings.TrimSuffix(address, short), "https://"), short)
	out.Lede, out.Data = v.Say("sign.lede"), p
	return out, err
}

// qrCode is a QR code as an SVG path of lines that are one module wide.
type qrCode struct {
	Size int // in modules, with the quiet zone
	Path string
}

// QR returns the code of the record's short address.
func (p *recordPage) QR() (qrCode, error) { return newQR(p.Short) }

// qrPlans holds the layout of each size of code, which costs more than filling it.
var qrPlans sync.Map // of *coding.Plan, by version

func encodeQR(text string) (*coding.Code, error) {
	data, version := coding.String(text), coding.Version(coding.MinVersion)
	for data.Bits(version) > 8*version.DataBytes(coding.M) && version < coding.MaxVersion {
		version++
	}
	if kept, ok := qrPlans.Load(version); ok {
		return kept.(*coding.Plan).Encode(data)
	}
	plan, err := coding.NewPlan(version, coding.M, 0)
	if err != nil {
		return nil, err
	}
	qrPlans.Store(version, plan)
	return plan.Encode(data)
}

func newQR(text string) (qrCode, error) {
	const quiet = 4
	code, err := encodeQR(text)
	if err != nil {
		return qrCode{}, fmt.Errorf("encoding a QR code: %w", err)
	}
	path := make([]byte, 0, 3*code.Size*code.Size)
	for y := range code.Size {
		path = fmt.Appendf(path, "M%d %d.5", quiet, quiet+y)
		for x := 0; x < code.Size; {
			start, isBlack := x, code.Black(x, y)
			for x < code.Size && code.Black(x, y) == isBlack {
				x++
			}
			if isBlack {
				path = strconv.AppendInt(append(path, 'h'), int64(x-start), 10)
			} else {
				path = append(strconv.AppendInt(append(path, 'm'), int64(x-start), 10), " 0"...)
			}
		}
	}
	return qrCode{code.Size + 2*quiet, string(path)}, nil
}
