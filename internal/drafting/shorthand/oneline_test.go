package shorthand_test

import (
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/drafting/shorthand"
)

func TestErrorAtAOneLineFormNamesFmt(t *testing.T) {
	parse := func(text string) error {
		_, err := shorthand.Parse("f.yaml", []byte(text), workspace(t), examples)
		return err
	}
	amend := func(text string) error {
		_, _, err := amended(t, 1, text)
		return err
	}
	parseWorkspace := func(text string) error {
		_, err := shorthand.ParseWorkspace([]byte(text))
		return err
	}

	for _, c := range []struct {
		read   func(string) error
		text   string
		isForm bool
	}{
		{parse, "deployment: x\nstatus: pilot since 2021\n", true},
		{parse, "deployment: x\nsites: Marktplein\n", true},
		{parse, "deployment: x\n---\nuse: y\nfrom: sensor\n", true},
		{parse, "use: x\nkeeps: log - none - 6 months\n", true},
		{parse, "use: x\nlegal_basis: legal obligation, Wet a\n", true},
		{parse, "pledge: adopt_policy open_data\n", true},
		{amend, "set: {purpose: health - a}", true},
		{amend, "set: {stored: city_cloud BE}", true},
		{parseWorkspace, "language: nl\nstored: city_cloud BE\n", true},
		{parse, "deployment: x\nstatus: asleep\n", false},
		{amend, "set: {colour: red}", false},
	} {
		err := c.read(c.text)
		if err == nil || strings.Contains(err.Error(), "cityproof fmt ") != c.isForm {
			t.Errorf("reading %q: %v; want an error, which names fmt: %t", c.text, err, c.isForm)
		}
	}
}
