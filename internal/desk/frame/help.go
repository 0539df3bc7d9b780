package frame

import "github.com/cityproof/cityproof/internal/serve/help"

// Help returns the manual of a desk or a gate that stands under the path base.
func Help(base string) help.Place {
	return help.Place{Base: base, Static: base + "/static/", Back: "Back to the desk"}
}
