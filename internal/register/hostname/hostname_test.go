package hostname

import "testing"

func TestSpell(t *testing.T) {
	for _, c := range []struct{ scheme, host, want string }{
		{"https", "Werkplek.Súdwâl.example", "werkplek.xn--sdwl-doa5l.example"},
		{"https", "werkplek.su\u0301dwa\u0302l.example.:443", "werkplek.xn--sdwl-doa5l.example"},
		{"https", "WERKPLEK.XN--SDWL-DOA5L.example", "werkplek.xn--sdwl-doa5l.example"},
		{"https", "straße.example", "xn--strae-oqa.example"},
		{"https", "例え。テスト。", "xn--r8jz45g.xn--zckzah"},
		{"https", "my_desk.bücher.example", "my_desk.xn--bcher-kva.example"},
		{"https", "desks.example:80", "desks.example:80"},
		{"https", "desks.example:0443", "desks.example"},
		{"https", "desks.example:", "desks.example"},
		{"http", "LocalHost:80", "localhost"},
		{"http", "localhost:0", "localhost:0"},
		{"", "smtp.Bücher.example:443", "smtp.xn--bcher-kva.example:443"},
		{"http", "[0:0::1]:80", "[::1]"},
		{"https", "[2001:DB8::1]:8443", "[2001:db8::1]:8443"},
		{"https", "a\u200db.example", "a\u200db.example"},
		{"https", "desks.example／x", "desks.example／x"},
		{"https", "", ""},
	} {
		if got := Spell(c.scheme, c.host); got != c.want {
			t.Errorf("Spell(%q, %q) = %q, want %q", c.scheme, c.host, got, c.want)
		}
	}
}

func TestInURL(t *testing.T) {
	for address, want := range map[string]string{
		"HTTPS://Kaart.Súdwâl.example:443/Tegels/{z}/{x}/{y}.png?A=é": "https://kaart.xn--sdwl-doa5l.example/Tegels/{z}/{x}/{y}.png?A=é",
		"https://s%C3%BAdw%C3%A2l.example#Code":                       "https://xn--sdwl-doa5l.example#Code",
		"https://Anna@Dorp.example/":                                  "https://Anna@Dorp.example/",
		"null":                                                        "null",
		"":                                                            "",
	} {
		if got := InURL(address); got != want {
			t.Errorf("InURL(%q) = %q, want %q", address, got, want)
		}
	}
}
