package shorthand

import (
	"fmt"
	"strings"

	"google.golang.org/protobuf/reflect/protoreflect"

	"github.com/cityproof/cityproof/internal/ground/lazy"
)

var decimalDegrees = lazy.Regexp(`^(-?)([0-9]{1,3})(?:\.([0-9]+))?$`)

// degrees reads a decimal number of degrees as an integer of 1e-7, exactly: no
// float ever holds it.
func (v value) degrees(limit int64) (*int32, bool) {
	m := decimalDegrees.FindStringSubmatch(v.text)
	if m == nil {
		v.fail("this is not a number of degrees", "write for example 52.3701 (a point, no comma, no exponent)")
		return nil, false
	}
	fraction := strings.TrimRight(m[3], "0")
	if len(fraction) > 7 {
		v.fail("this has more than 7 decimals", "round it: 7 decimals are a centimetre")
		return nil, false
	}
	var n int64
	for _, c := range m[2] + fraction + strings.Repeat("0", 7-len(fraction)) {
		n = n*10 + int64(c-'0')
	}
	if m[1] == "-" {
		n = -n
	}
	if n > limit*1e7 || n < -limit*1e7 {
		v.fail(fmt.Sprintf("the degrees are out of range: -%d to %d", limit, limit), "are latitude and longitude exchanged?")
		return nil, false
	}
	return ptr(int32(n)), true
}

func readDegrees(field protoreflect.Name, limit int64) func(value, protoreflect.Message) {
	return func(v value, m protoreflect.Message) {
		if at, ok := v.into(m, field); ok && at.scalar("degrees") {
			if n, ok := at.degrees(limit); ok {
				set(m, field, protoreflect.ValueOfInt32(*n))
			}
		}
	}
}
