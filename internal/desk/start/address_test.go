package start

import "testing"

func TestOnlyThisMachineGetsPlainHTTP(t *testing.T) {
	for typed, added := range map[string]string{
		"localhost:22100": "http://", "127.0.0.1:22100/en/records?q=1": "http://", "[::1]:22100/#invitation": "http://",
		"town.example": "https://", "localhost.town.example": "https://", "localhost:1@town.example": "https://",
		"192.0.2.1:22100": "https://", "town.example/localhost": "https://", "https://localhost:22100": "",
	} {
		if got := withScheme(typed); got != added+typed {
			t.Errorf("%s becomes %s, want %s", typed, got, added+typed)
		}
	}
}
