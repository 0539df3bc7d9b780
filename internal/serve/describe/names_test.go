package describe

import (
	"testing"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/words"
)

func TestShortNamesAreReadableAndDistinct(t *testing.T) {
	cases := []struct{ id, registered, want string }{
		{"jp-yaizu", "焼津市", "Yaizu"},
		{"jp-222127", "藤枝市", "藤枝市"},
		{"us-new-york", "City of New York", "New York"},
		{"gb-leeds", "Leeds City Council", "Leeds"},
		{"gb-london", "London", "London"},
		{"gb-square-mile", "City of London", "City of London"},
		{"au-perth", "City of Perth", "City of Perth"},
		{"gb-perth", "Perth Council", "Perth Council"},
	}
	rd := &Reader{Language: words.English(), Members: map[string]index.City{}}
	for _, c := range cases {
		rd.Members[c.id] = index.City{ID: c.id, Name: c.registered}
	}

	for _, c := range cases {
		if got := rd.ShortName(c.id).String(); got != c.want {
			t.Errorf("ShortName(%q) = %q, want %q", c.id, got, c.want)
		}
	}
}
