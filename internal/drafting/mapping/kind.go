package mapping

import (
	"cmp"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/register/cell"
	"github.com/cityproof/cityproof/internal/register/table"
)

// kindsFile has words that tell what the devices of a list are.
const kindsFile = `
camera_system	camera,cam,cams,cctv,video,videoprotection,videovigilancia,camara,kamera,カメラ,카메라,摄像,攝影,监控,監視,كاميرا
sensor_network	sensor,capteur,センサー,센서,传感器,مستشعر
`

// kindsIn returns the types of system that a text mentions.
func kindsIn(text string) (out []string) {
	for _, line := range lines(kindsFile) {
		if hasAny(tokens(text), line[1]) {
			out = append(out, line[0])
		}
	}
	return out
}

// kind finds what the devices of a list of places are: by the cells of its columns of types, and
// else by its heads. Such a column is used only if it divides the list.
func (g *guesser) kind(types []candidate) {
	named := cmp.Or(g.m.Type, g.namedKind())
	if g.hints.IsUnattended || g.isOpenStreetMap() {
		types = nil
	}
	for _, found := range types {
		c := Column{Head: g.t.Columns[found.col].Head, To: Type}
		g.values(&c, found.col)
		kinds := map[string]bool{}
		for text, term := range c.Values {
			if in := kindsIn(text); term == "" && len(in) == 1 && !hasAny(tokens(text), "no,non,not,without,geen,zonder,sans,sin,sem,ohne,keine,なし") {
				c.Values[text] = in[0] // "Dome camera"
			}
			kinds[c.Values[text]] = true
		}
		hasUnknown := kinds[""]
		switch delete(kinds, ""); {
		case len(kinds) == 0, len(kinds) == 1 && kinds[named]:
		case len(kinds) == 1 && !hasUnknown:
			for kind := range kinds {
				g.m.Type = cmp.Or(g.m.Type, kind)
			}
			return
		default:
			g.m.Columns[found.col] = c
			return
		}
	}
	g.m.Type = named
}

// namedKind returns the type that the heads or the nickname speak of. A head does not count if its
// cells deny it, as under "Has camera".
func (g *guesser) namedKind() string {
	if g.isOpenStreetMap() && slices.ContainsFunc(g.t.Columns, func(c table.Column) bool { return strings.Contains(c.Head, "surveillance") }) {
		return "camera_system"
	}
	isNo := func(s string) bool {
		yes, err := cell.YesNoIn(s, g.hints.Language)
		return err == nil && !yes || strings.EqualFold(s, "none")
	}
	var denied []string
	for col, c := range g.t.Columns {
		kinds := kindsIn(c.Head)
		if kinds == nil {
			continue
		}
		isQuestion := g.m.Columns[col].To == Unused && g.share(col, func(s string) bool { return passes(cell.YesNo(s)) }) > 0.9
		if no := g.share(col, isNo); no <= 0.5 && (no == 0 || !isQuestion) {
			return kinds[0]
		}
		denied = append(denied, kinds...)
	}
	return cmp.Or(slices.DeleteFunc(kindsIn(g.hints.Nickname), func(kind string) bool { return slices.Contains(denied, kind) })...)
}
