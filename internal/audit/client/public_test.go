package client_test

import (
	"net/netip"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/audit/client"
)

func TestT41IsPublic(t *testing.T) {
	for want, addrs := range map[bool]string{
		true: "198.51.100.7 100.128.0.1 2001:db8::1 ::ffff:198.51.100.7 64:ff9b::198.51.100.7",
		false: `127.0.0.1 10.0.0.1 169.254.169.254 100.100.100.200 0.1.2.3 198.18.0.1 192.0.0.192 240.0.0.1 ::1 ::ffff:10.0.0.1
			64:ff9b::a9fe:a9fe 64:ff9b::a00:1 64:ff9b:1::1 2002:7f00:1:: 2002:7f00:1::%lo 2001::1 ::7f00:1 fec0::1 fd00::1`,
	} {
		for a := range strings.FieldsSeq(addrs) {
			if got := client.IsPublic(netip.MustParseAddr(a)); got != want {
				t.Errorf("IsPublic(%s) = %v, want %v", a, got, want)
			}
		}
	}
}
