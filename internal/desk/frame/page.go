package frame

import (
	"bytes"
	"embed"
	"html/template"
	"strconv"
	"strings"

	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
)

// Parts has the templates of the frame, the page "error", and the parts that pages share.
//
//go:embed templates
var Parts embed.FS

// Banner is what stands above and below every page.
type Banner struct {
	CityName words.Phrase
	Offline  string   // the message that says why the node could not be read, or empty
	Warnings []string // in English
	Gaps     *Trouble // Visit.Gaps in words
	Foot     Foot

	NeedsSetup bool // the desk has no workspace yet
	Stale      bool // the officer must compare a fingerprint
	Oversees   bool // the desk is the secretariat's
	Pilot      bool // one operator runs the city's whole alliance
	MayClose   bool // a page can close the desk
	IsClosed   bool // this is the desk's last page, on which no link would work
}

// Page is what stands in the frame.
type Page struct {
	Templates *describe.Templates // with Parts among their folders
	Name      string              // its file in templates, without ".html"
	Dot       any                 // of that file; it embeds the Visit
	Title     words.Phrase
	Data      any
	// Edit changes the markup before it is sent. It may be nil.
	Edit func([]byte) []byte
}

// Show sends a page in its frame. If it returns an error, nothing was sent.
func (v *Visit) Show(status int, p Page) error {
	v.Banner = v.ReadBanner()
	v.Title = p.Title
	v.Data = p.Data
	if v.Banner.Stale && !strings.HasPrefix(p.Name, "start") {
		v.Notice = v.NoticeOf("start.stale", "start.compare")
	}
	var b bytes.Buffer
	for _, part := range []string{"top", "notice", p.Name + ".html", "bottom"} {
		if err := p.Templates.Execute(&b, v.Language, part, p.Dot); err != nil {
			return err
		}
	}
	page := bytes.ReplaceAll(b.Bytes(), []byte("\r\n"), []byte("\n")) // Browsers submit line ends as CRLF.
	page = bytes.Map(words.Inert, page)
	if p.Edit != nil {
		page = p.Edit(page)
	}
	if v.Served != nil {
		for _, folder := range v.Served.Paths {
			page = bytes.ReplaceAll(page, []byte(template.HTMLEscapeString(folder)), []byte("…"))
		}
	}
	v.W.Header().Set("Content-Type", "text/html; charset=utf-8")
	v.W.Header().Set("Content-Length", strconv.Itoa(len(page)))
	v.W.WriteHeader(status)
	_, _ = v.W.Write(page) // An error means that the browser is gone.
	return nil
}

// Signing is the data of the form that asks for the passphrase.
type Signing struct {
	Seal         string
	Locked       bool
	Wrong        bool
	MayHaveSheet bool
	Secret       bool // the officer may allow a link with a password or a token
	Stopped      []Stopped
}

// Stopped is the box by which the officer allows something that the stop list holds back.
type Stopped struct {
	Words     string
	Label     words.Phrase
	IsAllowed bool
}
