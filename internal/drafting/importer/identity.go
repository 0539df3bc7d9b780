package importer

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"strings"
	"unicode"
	"unicode/utf8"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/table"
)

// identifier returns the function that gives a system's row its id and the words of its nickname.
// That function leaves out a row that can't have them.
func (im *importer) identifier() func(*row) (id, nickname string, ok bool) {
	if im.register == nil {
		return im.byContent()
	}
	isTranslation := func(*row) bool { return false }
	if im.register.translations != nil {
		isTranslation = im.register.translations(im)
	}
	// Later imports find a register's records by its ids, so these can't be invented.
	return func(r *row) (string, string, bool) {
		id, nickname := im.register.identify(r)
		if isTranslation(r) {
			r.leaveOut(Translation, id, "it translates another row")
			return "", "", false
		}
		if first, ok := im.ids[id]; ok && id != "" {
			r.id = id
			r.leaveOut(SameID, id, fmt.Sprintf("it has the same id as line %d", first))
			return "", "", false
		}
		im.ids[id] = r.at.line
		return id, nickname, true
	}
}

// byContent identifies the rows of any table. A row goes by its id if no other has that. Else it
// goes by its organisation, id and name, and if another row has these too, by all its cells. So
// the order of the rows never matters, and an edit changes as few ids as it can.
func (im *importer) byContent() func(*row) (string, string, bool) {
	title := func(r *row) string {
		return digest(table.Key(r.organisation()), r.peek(mapping.ID), table.Key(r.peek(mapping.Name)))
	}
	contents := make([]string, len(im.Table.Rows))
	firstLine, ids, titles := map[string]int{}, map[string]int{}, map[string]int{}
	for i := range im.Table.Rows {
		r := im.row(i)
		contents[i] = r.content()
		if _, isRepeat := firstLine[contents[i]]; !isRepeat {
			firstLine[contents[i]] = i
			ids[r.peek(mapping.ID)]++
			titles[title(r)]++
		}
	}
	return func(r *row) (string, string, bool) {
		id, name, content := r.peek(mapping.ID), r.peek(mapping.Name), contents[r.at.row-1]
		switch first := firstLine[content]; {
		case name == "" && !im.isLenient():
			r.leaveOut(Nameless, cmp.Or(id, r.peek(mapping.Summary), r.peek(mapping.Purpose)), "it has no name")
			return "", "", false
		case first != r.at.row-1:
			r.leaveOut(Repeat, name, fmt.Sprintf("it repeats line %d", im.Table.Rows[first].Line))
			return "", "", false
		}
		r.id = id
		const longest = 150
		if id == "" || ids[id] > 1 || len(id) > longest {
			if titles[title(r)] == 1 {
				content = title(r)
			}
			id, _ = shorten(id, longest)
			id += "#" + content
		}
		if r.isDataUse() {
			return id, readable(name, id, "data"), true
		}
		if r.isService() {
			return id, readable(name, id, "service"), true
		}
		return id, readable(name, id, "system"), true
	}
}

// content returns a digest of all the row's cells but its running number.
func (r *row) content() string {
	var cells []string
	for col, text := range r.cells.All() {
		if numbers := r.im.columns[mapping.Number]; numbers == nil || numbers[0].index != col {
			// The key, because a new column or another container must not change it.
			cells = append(cells, table.Key(r.im.Table.Columns[col].Head), table.Squash(text))
		}
	}
	return digest(cells...)
}

func digest(texts ...string) string {
	sum := sha256.Sum256([]byte(strings.Join(texts, "\x00")))
	return fmt.Sprintf("%x", sum[:8])
}

var plainLetters = strings.NewReplacer("ł", "l", "ß", "ss", "æ", "ae", "œ", "oe", "đ", "d", "ı", "i")

// readable returns words for a nickname. A name in another script would leave none, or the same
// few for every row, so a short digest of key is added to it, or to the word instead.
func readable(name, key, instead string) string {
	name = plainLetters.Replace(table.Key(name))
	if !strings.ContainsFunc(name, func(c rune) bool { return unicode.IsLetter(c) && unaccented(c) > unicode.MaxASCII }) {
		return name
	}
	const room = 40
	words := instead
	if strings.ContainsFunc(name, func(c rune) bool { return c >= 'a' && c <= 'z' }) {
		words = slug(name)
	}
	return words[:min(len(words), room)] + " " + digest(key)[:6]
}

// RowID returns what identifies a record's row in its table.
func RowID(b *declarationv1.Body) string {
	return cmp.Or(b.GetSourceId(), strings.Join(b.GetImportedFrom(), " "))
}

// IDPrefix returns what stands before a row's own id in its source id.
func (in *Input) IDPrefix() string {
	if in.register != nil {
		return in.register.source + ":"
	}
	return in.Format + ":"
}

// claim sets the source id and the nickname of the row's system.
func (r *row) claim(id, nickname string) {
	prefix := r.im.IDPrefix()
	if r.im.register != nil {
		r.id = id
	}
	name := r.im.nickname(nickname, "")
	r.d.Body.Nickname = &name
	if utf8.RuneCountInString(prefix+id) > maxSourceID {
		r.notUnderstood(r.valueOf(r.im.headOf(mapping.ID), mapping.ID, id), "longer than 200 characters")
		id = ""
	}
	switch {
	case id != "":
		for _, v := range r.said(mapping.ID) {
			if strings.Contains(id, v.text) {
				r.code(v)
			}
		}
		r.d.Body.SourceId = new(prefix + id)
	case len(r.d.Body.GetImportedFrom()) == 0:
		// An import must name its source, and the row has only its nickname.
		r.d.Body.SourceId = new(prefix + name)
		r.confirm(r.valueOf("", mapping.ID, name), "source_id", "the row has no id of its own: the nickname stands for it")
	}
}

// nickname returns a nickname that no other draft has. It remembers the last number of each name,
// so that many rows of one name don't take quadratic time.
func (im *importer) nickname(words, suffix string) string {
	ending := func(base, suffix string) string {
		return strings.TrimRight(base[:min(len(base), maxNickname-len(suffix))], "-") + suffix
	}
	base := slug(words)
	if suffix != "" {
		base = ending(base, "-"+suffix)
	}
	name := base
	for n := max(im.nicknames[base], 1); im.nicknames[name] > 0 || im.opt.Taken != nil && im.opt.Taken(name); {
		n++
		im.nicknames[base] = n
		name = ending(base, fmt.Sprintf("-%d", n))
	}
	im.nicknames[name] = max(im.nicknames[name], 1)
	return name
}
