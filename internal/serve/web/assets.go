package web

import (
	"crypto/sha256"
	"fmt"
	"net/http"
	"path"
	"sync"

	"github.com/klauspost/compress/gzip"

	"github.com/cityproof/cityproof/internal/serve/describe"
	"github.com/cityproof/cityproof/internal/serve/streetmap"
	"github.com/cityproof/cityproof/internal/serve/verifier"
)

// assetSet holds the files of the verifier, of the street map and of the folder static. The last
// share one hash in their path, so they can name each other.
type assetSet struct {
	prefix string
	files  map[string]asset // by path
}

// asset is a *response, a lazyFile or a mapFile.
type asset interface {
	send(w http.ResponseWriter, r *http.Request)
}

// mapFile names a file of the street map, which is too large to keep in memory.
type mapFile string

func (name mapFile) send(w http.ResponseWriter, r *http.Request) { streetmap.Serve(w, r, string(name)) }

// lazyFile is compressed when it is first asked for, so that the first page does not wait for all.
type lazyFile func() *response

func (f lazyFile) send(w http.ResponseWriter, r *http.Request) { f().send(w, r) }

var assets = sync.OnceValue(func() assetSet {
	hash := sha256.New()
	bodies := map[string][]byte{}
	for _, name := range describe.StaticNames() {
		body, _ := describe.Static(name)
		if name == "site.css" {
			body = append(body, verifier.CSS...)
		}
		hash.Write(body)
		bodies[name] = body
	}
	set := assetSet{fmt.Sprintf("/static/%.5x/", hash.Sum(nil)), map[string]asset{}}
	for _, name := range streetmap.Files() {
		set.files[streetmap.Prefix()+name] = mapFile(name)
	}
	byPath := verifier.Files()
	for name, body := range bodies {
		byPath[set.prefix+name] = body
	}
	for name, body := range byPath {
		set.files[name] = lazyFile(sync.OnceValue(func() *response {
			best, _ := gzip.NewWriterLevel(nil, gzip.BestCompression) // the level is valid
			file := compressedResponse(best, describe.ContentTypes[path.Ext(name)], body)
			if name == verifier.StandalonePath {
				file.header.Set("Content-Disposition", "attachment")
			} else {
				file.header.Set("Cache-Control", forEver)
			}
			return file
		}))
	}
	return set
})

// Asset returns the address of a file in the folder static.
func (v *visit) Asset(name string) string { return v.File(assets().prefix + name) }
