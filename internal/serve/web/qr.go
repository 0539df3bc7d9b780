package web

import (
	"fmt"
	"strings"

	"rsc.io/qr"
)

// qrCode is a QR code as an SVG path of lines that are one module wide.
type qrCode struct {
	Size int // in modules, with the quiet zone
	Path string
}

// QR returns the code of the record's short address.
func (p *recordPage) QR() (qrCode, error) { return newQR(p.Short) }

func newQR(text string) (qrCode, error) {
	const quiet = 4
	code, err := qr.Encode(text, qr.M)
	if err != nil {
		return qrCode{}, fmt.Errorf("encoding a QR code: %w", err)
	}
	var path strings.Builder
	for y := range code.Size {
		fmt.Fprintf(&path, "M%d %d.5", quiet, quiet+y)
		for x := 0; x < code.Size; {
			start := x
			for x < code.Size && code.Black(x, y) == code.Black(start, y) {
				x++
			}
			if code.Black(start, y) {
				fmt.Fprintf(&path, "h%d", x-start)
			} else {
				fmt.Fprintf(&path, "m%d 0", x-start)
			}
		}
	}
	return qrCode{code.Size + 2*quiet, path.String()}, nil
}
