package desk

import (
	"errors"
	"net/http"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/desk/frame"
	"github.com/cityproof/cityproof/internal/drafting/interview"
	"github.com/cityproof/cityproof/internal/drafting/startingpoint"
	"github.com/cityproof/cityproof/internal/office/workspace"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/words"
)

// readingPage is the data of templates/from-read.html. No draft exists before it is sent.
type readingPage struct {
	File     string
	Original words.Phrase
	Texts    []takenText
	Unread   bool // the officer has sent the page without saying that she has read it
}

// takenText is one text of somebody else, and the field for the officer's wording of it.
type takenText struct {
	Name, ID string
	Label    words.Phrase
	Foreign  words.Phrase // the original, if it is not in the language of the city's records
	Value    string
	Rows     int
	Names    words.Phrase // of the other city and its organisations, as far as Value has them
	Stays    bool         // the officer says that those names belong there
	Wrong    bool
}

var errNoStartingPoint = errors.New("the file says that it is a starting point, but holds other records: " +
	"download it again, or remove its first lines, which begin with #")

// isStartingPoint reports whether drafts have the shape that startingpoint gives them.
func isStartingPoint(drafts []*draft.Draft) bool {
	isOther := func(d *draft.Draft) bool { return d.Operation != declaration.Publish || len(d.Files) > 0 }
	if slices.ContainsFunc(drafts, isOther) || startingpoint.BasedOn(drafts[0].Body) == nil {
		return false
	}
	uses := drafts[0].Body.GetDeployment().GetDataUses()
	return len(drafts) == 1 || len(drafts) == 2 && slices.Equal(uses, []string{drafts[1].Nickname()})
}

// takeStartingPoint shows each text that a file takes over. Once the officer has read them, it
// saves the draft with her wording. names are those that should not stay in a text.
func (v *visit) takeStartingPoint(content []byte, names []string) error {
	city := v.city(whileWriting)
	b, err := interview.Open(city, v.Language, "starting-point"+workspace.ExtDraft, content, noFiles{}, "")
	if err != nil {
		return err
	}
	if !isStartingPoint(b.Drafts) {
		return errNoStartingPoint
	}
	body, isSent := b.Drafts[0].Body, v.Posted() && v.R.URL.Path == "/from"
	from := startingpoint.BasedOn(body)[0]
	p := &readingPage{File: string(content), Original: words.Own(from.GetOrigin()+" "+from.GetSubject(), "")}
	for _, t := range startingpoint.Texts(body) {
		p.Texts = append(p.Texts, v.takenText(t, body.GetLanguage(), names, isSent))
	}
	if !isSent {
		return v.show(http.StatusOK, "from-read", v.Say("follow.read"), p)
	}
	p.Unread = p.Texts != nil && !v.R.PostForm.Has("read")
	if p.Unread || slices.ContainsFunc(p.Texts, func(t takenText) bool { return t.Wrong }) {
		v.Trouble = &frame.Trouble{Text: v.Say("follow.again")}
		return v.show(http.StatusUnprocessableEntity, "from-read", v.Say("follow.read"), p)
	}
	startingpoint.Rewrite(body, body.GetLanguage(), v.wording)
	name := interview.Nickname(startingpoint.Word(b.Drafts[0]), "", v.takenWithData(city))
	startingpoint.Rename(b.Drafts, name)
	f := &file{visit: v, name: name, whole: b, Batch: b}
	if err := f.save(); err != nil {
		var status int
		v.Trouble, status = v.saveTrouble(err)
		return v.show(status, "from-read", v.Say("follow.read"), p)
	}
	return v.GoTo(f.Link("/ask/" + b.Pages()[0].ID))
}

// takenWithData returns a test for the names that a new file, its record or its data use can't have.
func (v *visit) takenWithData(city *interview.City) func(string) bool {
	taken := v.taken(city, true)
	return func(name string) bool { return v.freeName(city, name) != name || taken(name) || taken(name+"-data") }
}

// wording returns what the officer has made of the text at a path.
func (v *visit) wording(path string) string {
	return strings.TrimSpace(strings.ReplaceAll(v.R.PostFormValue(path), "\r\n", "\n"))
}

func (v *visit) takenText(t startingpoint.Text, language string, names []string, isSent bool) takenText {
	const perRow, mostRows = 40, 30 // so that a narrow window shows the whole text too
	out := takenText{Name: t.Path, ID: elementID(t.Path), Value: t.In(language)}
	out.Label = words.Plain(words.Capital(v.Field(t.Fields[1])))
	if t.Item > 0 {
		out.Label = v.Say("desk.item", "name", out.Label, "count", t.Item)
	}
	if last := t.Fields[len(t.Fields)-1]; len(t.Fields) > 2 && last.Name() != "text" {
		out.Label = v.Say("pages.pair", "name", out.Label, "value", v.Field(last))
	}
	if out.Value == "" {
		out.Foreign = words.Own(t.Versions[0].GetValue(), t.Versions[0].GetLang())
		for _, version := range t.Versions {
			if version.GetLang() == v.Tag() || version.GetLang() == "en" {
				out.Foreign = words.Own(version.GetValue(), version.GetLang())
			}
		}
	}
	if isSent {
		out.Value, out.Stays = v.wording(t.Path), v.R.PostForm.Has("stays:"+t.Path)
	}
	out.Rows = min(2+len([]rune(out.Value))/perRow, mostRows)
	if named := startingpoint.Named(out.Value, names); named != nil {
		out.Names, out.Wrong = words.Own(strings.Join(named, ", "), ""), isSent && !out.Stays
	}
	return out
}
