package publish

import (
	"cmp"
	"context"
	"errors"
	"net"
	"net/url"
	"path"
	"strings"
	"unicode"

	"github.com/cityproof/cityproof/internal/answers/observatory"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/drafting/importer"
)

// fetch reads the table. It downloads an address as an observer does, with all of its pages, and puts a
// file's name in its place. An address may hold a password or a key, so nothing else gets to see it.
func (im *importing) fetch(ctx context.Context, a *app.App) ([]byte, error) {
	source := observatory.Source{Name: importer.Table, Format: importer.Table, From: im.file,
		Encoding: im.encoding, Language: im.update.ws.Language, Country: im.update.ws.Country}
	if !source.IsRemote() {
		return app.ReadTable(im.file, importer.MaxInput)
	}

	const hint = "check the address, or download the file and name that"
	address, err := url.Parse(im.file)
	if err != nil { // The error would quote it.
		return nil, app.Usage(errors.New("the table's address is not valid"), hint)
	}
	if !im.isTrial && !isSecure(address) { // Anybody on the way could change what the town signs.
		return nil, app.Usage(errors.New("a table's address must begin with https://, or with http:// for this machine"), hint)
	}
	im.file = fileNameIn(address)

	o := &observer{a: a, config: &observatory.Config{Observer: observatory.Observer{Name: "import", Contact: "one reading"}}}
	data, err := o.newest(ctx, source)
	if hint := encodingHint(err); hint != "" {
		return nil, app.Usage(err, hint)
	}
	if err != nil {
		return nil, app.Unknown(err, pagesHint(err, "nothing was read; "+hint))
	}
	return data, nil
}

func isSecure(address *url.URL) bool {
	host := address.Hostname()
	isLoopback := host == "localhost" || net.ParseIP(host).IsLoopback()
	return address.Scheme == "https" || address.Scheme == "http" && isLoopback
}

// fileNameIn returns the last element of an address's path, as a name that every file system takes.
func fileNameIn(address *url.URL) string {
	const longest = 50 // characters, of up to four bytes
	file := address.Path
	if strings.HasPrefix(address.Scheme, "git+") {
		file = address.Fragment
	}
	file, _, _ = strings.Cut(file, ";") // Some servers put a session's key there.

	name := []rune(path.Base("/" + file))
	name = name[:min(len(name), longest)]
	for i, r := range name {
		if !unicode.IsGraphic(r) || strings.ContainsRune(`/\:*?"<>|`, r) {
			name[i] = '-'
		}
	}
	return cmp.Or(strings.Trim(string(name), ".- "), importer.Table)
}
