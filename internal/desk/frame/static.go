package frame

import (
	"bytes"
	"crypto/sha256"
	"embed"
	"fmt"
	"mime"
	"net/http"
	"path"
	"time"

	"github.com/cityproof/cityproof/internal/serve/describe"
	"github.com/cityproof/cityproof/internal/serve/verifier"
)

//go:embed static
var static embed.FS

// DateField stands before a field's name in the query with which desk.js asks what a text means.
const DateField = "date:"

// ServeStatic answers with the style sheet, font, picture or script of the path value "name".
func ServeStatic(w http.ResponseWriter, r *http.Request) {
	name := r.PathValue("name")
	content, contentType := describe.Static(name)
	if own, err := static.ReadFile("static/" + name); err == nil {
		content, contentType = own, mime.TypeByExtension(path.Ext(name))
	} else if script, err := verifier.DeskScripts.ReadFile("dist/" + name); err == nil {
		content, contentType = script, describe.ContentTypes[".js"]
	}
	if content == nil {
		http.NotFound(w, r)
		return
	}
	w.Header().Set("Content-Type", contentType)
	w.Header().Set("Cache-Control", "private, max-age=300") // A served desk keeps its address through upgrades.
	w.Header().Set("ETag", fmt.Sprintf(`"%.8x"`, sha256.Sum256(content)))
	http.ServeContent(w, r, "", time.Time{}, bytes.NewReader(content))
}
