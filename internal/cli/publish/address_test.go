package publish

import (
	"net/url"
	"strings"
	"testing"
)

func TestAnAddressGivesOnlyItsLastElementAsAName(t *testing.T) {
	for text, want := range map[string]string{
		"https://ann:secret@data.example/files/cameras.csv?key=a/b#c": "cameras.csv",
		"https://ann:secret@data.example":                             "table",
		"https://data.example/cameras/":                               "cameras",
		"https://data.example/cameras.csv;jsessionid=a/b":             "cameras.csv",
		"https://data.example/Cam%C3%A9ras%202026.xlsx":               "Caméras 2026.xlsx",
		"https://data.example/a%2F..%5Cb%0A:c.csv":                    "b--c.csv",
		"https://data.example/files/..":                               "table",
		"https://data.example/" + strings.Repeat("é", 300):            strings.Repeat("é", 50),
		"git+https://data.example/lists.git#open/cameras.csv":         "cameras.csv",
	} {
		address, err := url.Parse(text)
		if err != nil {
			t.Fatal(err)
		}
		if got := fileNameIn(address); got != want {
			t.Errorf("the name in %s is %q, want %q", text, got, want)
		}
	}
}

func TestOnlyThisMachineNeedsNoHTTPS(t *testing.T) {
	for text, want := range map[string]bool{
		"https://data.example/a":         true,
		"http://localhost:8080/a":        true,
		"http://127.0.0.1/a":             true,
		"http://[::1]/a":                 true,
		"http://data.example/a":          false,
		"http://localhost@data.example/": false,
		"ftp://localhost/a":              false,
		"git+https://data.example/a#b":   false,
	} {
		address, err := url.Parse(text)
		if err != nil {
			t.Fatal(err)
		}
		if got := isSecure(address); got != want {
			t.Errorf("isSecure(%s) = %v, want %v", text, got, want)
		}
	}
}
