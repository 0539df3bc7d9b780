package rulebook_test

import (
	"testing"
	"testing/fstest"

	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/testkit/mailed"
)

func TestBookHasOneHashOnEverySystem(t *testing.T) {
	for _, how := range []string{"crlf", "cr", "bom", "utf-16be"} {
		folder := fstest.MapFS{}
		for name, text := range rulebook.Shipped().Files {
			folder[name] = &fstest.MapFile{Data: mailed.Forms([]byte(text))[how]}
		}
		book, err := rulebook.Read(folder)
		if err != nil {
			t.Fatalf("%s: %v", how, err)
		}
		if want := rulebook.Shipped().Hash; book.Hash != want {
			t.Errorf("%s: the hash is %s, want %s", how, book.Hash, want)
		}
	}
}
