package index

import (
	"cmp"
	"context"
	"fmt"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"
	"google.golang.org/protobuf/reflect/protoreflect"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/vocabulary"
	"github.com/cityproof/cityproof/internal/register/words"
)

// The table search holds no text, only the index. Its rowid is the id of the revision.
const (
	createSearch = `CREATE VIRTUAL TABLE search USING fts5 (text, content='', tokenize="unicode61 remove_diacritics 2 categories 'L* N* Co M*'");` + "\n"
	insertSearch = "INSERT INTO search (rowid, text) VALUES (?, ?)"
)

// The table search_site does the same for the lists of sites in attachments, which many revisions
// share. Its rowid is the number of the list.
var createSiteSearch = strings.Replace(createSearch, "search", "search_site", 1)

const insertSiteSearch = "INSERT INTO search_site (rowid, text) VALUES (?, ?)"

// hits returns a table named search with the rowid and the rank of each revision that has all words,
// each in its body or in one of its lists of sites.
func (v *View) hits(ctx context.Context, s *selection, words []string) string {
	inBodies := "search(" + s.arg(cmp.Or(strings.Join(words, " "), `""`)) + ")"
	if len(words) == 0 || len(v.numbers(ctx, "SELECT 1 FROM search_site(?) LIMIT 1", strings.Join(words, " OR "))) == 0 {
		return inBodies
	}
	var each []string
	for _, word := range words {
		each = append(each, fmt.Sprintf(`SELECT * FROM (SELECT rowid FROM search(%[1]s)
			UNION SELECT u.id FROM search_site(%[1]s) f CROSS JOIN site_use u ON u.list = f.rowid)`, s.arg(word)))
	}
	return fmt.Sprintf("(SELECT rowid AS rowid, rank FROM %[1]s UNION ALL SELECT *, 0 FROM (%[2]s EXCEPT SELECT rowid FROM %[1]s)) search",
		inBodies, strings.Join(each, " INTERSECT "))
}

// searchText returns the words by which a body is found. It must give the same text every time: deleting a row needs it.
func searchText(body *declarationv1.Body) string {
	var b strings.Builder
	b.WriteString(nameOf(body) + "\n") // a second time, to weigh more
	collectText(&b, body.ProtoReflect())
	return tokens(b.String(), true)
}

func collectText(b *strings.Builder, m protoreflect.Message) {
	switch x := m.Interface().(type) {
	case *declarationv1.Text:
		b.WriteString(x.GetValue() + "\n")
		return
	case *declarationv1.SourceCell:
		b.WriteString(x.GetValue() + "\n")
		return
	case *declarationv1.Term:
		collectTerm(b, schemeOf(x), x.GetCode())
	case *declarationv1.Notice:
		collectNotice(b, x)
	case *declarationv1.Deployment:
		if x.GetType() == declarationv1.DeploymentType_DEPLOYMENT_TYPE_CAMERA_SYSTEM {
			collectTerm(b, vocabulary.DTPRDeviceTech, "video_camera")
		}
	}
	fields := m.Descriptor().Fields()
	for i := range fields.Len() {
		switch fd := fields.Get(i); {
		case fd.Kind() != protoreflect.MessageKind && fd.Kind() != protoreflect.StringKind || !m.Has(fd):
		case fd.Message() != nil && fd.IsList():
			for j, items := 0, m.Get(fd).List(); j < items.Len(); j++ {
				collectText(b, items.Get(j).Message())
			}
		case fd.Message() != nil:
			collectText(b, m.Get(fd).Message())
		case !fd.IsList() && (formatOf(fd) == declarationv1.Format_FORMAT_UNSPECIFIED || fd.Name() == "nickname"):
			b.WriteString(m.Get(fd).String() + "\n")
		}
	}
}

// collectNotice writes what kind of notice it is. A city that reports a data breach seldom calls it one.
func collectNotice(b *strings.Builder, n *declarationv1.Notice) {
	for _, tag := range words.Tags() {
		l := words.In(tag)
		b.WriteString(l.Enum(n.GetType()) + "\n")
		for _, kind := range n.GetIncidentKinds() {
			b.WriteString(l.Enum(kind) + "\n")
		}
		if n.GetType() == declarationv1.NoticeType_NOTICE_TYPE_INCIDENT {
			b.WriteString(l.Text("format.incident_aliases") + "\n")
		}
	}
}

// collectTerm writes a term's labels and its everyday names, such as "ANPR".
func collectTerm(b *strings.Builder, scheme vocabulary.Scheme, code string) {
	if t, ok := vocabulary.Lookup(scheme, code); ok {
		for _, lang := range words.Tags() {
			b.WriteString(t.Label(lang) + "\n")
		}
		b.WriteString(strings.Join(t.Aliases(), "\n") + "\n")
	}
}

// unspaced reports whether r is of a script in which spaces do not separate all words.
func unspaced(r rune) bool {
	return r >= 0x0e00 && (r == 'ー' ||
		unicode.In(r, unicode.Han, unicode.Hiragana, unicode.Katakana, unicode.Hangul, unicode.Thai, unicode.Lao, unicode.Khmer, unicode.Myanmar))
}

// plain removes the marks that writers of Arabic, Hebrew and Greek may leave out. SQLite does so only for Latin letters.
func plain(r rune) rune {
	switch {
	case r < 0x370 || r > 0x6ff:
		return r
	case r == 'ـ' || unicode.Is(unicode.Mn, r):
		return -1
	case unicode.In(r, unicode.Greek, unicode.Arabic):
		r, _ = utf8.DecodeRuneInString(norm.NFD.String(string(r)))
	}
	return r
}

// tokens prepares text for SQLite's tokenizer. It cuts unspaced scripts into overlapping pairs, so 防犯カメ becomes
// 防犯 犯カ カメ メ, and it drops the Arabic article. A query leaves out the last single letter, because the word may go on.
func tokens(text string, whole bool) string {
	var b strings.Builder
	for word := range strings.FieldsFuncSeq(strings.Map(plain, norm.NFKC.String(text)), func(r rune) bool {
		return !unicode.IsLetter(r) && !unicode.IsNumber(r) && !unicode.IsMark(r)
	}) {
		if b.WriteByte(' '); !strings.ContainsFunc(word, unspaced) {
			if rest, ok := strings.CutPrefix(word, "ال"); ok && utf8.RuneCountInString(rest) > 2 {
				word = rest
			}
			b.WriteString(word)
			continue
		}
		runes := []rune(word)
		for i, r := range runes {
			switch last := i == len(runes)-1; {
			case !unspaced(r):
				b.WriteRune(r)
			case !last && unspaced(runes[i+1]):
				b.WriteString(" " + string(runes[i:i+2]) + " ")
			case whole || !last || i == 0 || !unspaced(runes[i-1]):
				b.WriteString(" " + string(r) + " ")
			}
		}
	}
	return strings.TrimSpace(b.String())
}

// singular drops the s that ends most plurals in English, French, Spanish and Dutch. The rest is searched as the beginning of
// a word, so nothing is lost. It keeps short words whole, which would match too much.
func singular(phrase string) string {
	const shortest = 5
	last := phrase[strings.LastIndexByte(phrase, ' ')+1:]
	if utf8.RuneCountInString(last) < shortest {
		return phrase
	}
	return strings.TrimSuffix(phrase, "s")
}

// maxWords limits the words of a search.
const maxWords = 16

// match turns what a reader typed into an FTS5 query for each of its words. No character is an operator. A word of three or
// more letters also matches the words that it begins.
func match(text string) ([]string, error) {
	typed := strings.FieldsFunc(text, func(r rune) bool { return unicode.IsSpace(r) || r >= 0x3000 && unicode.IsPunct(r) })
	if len(typed) > maxWords || utf8.RuneCountInString(text) > maxName {
		return nil, fmt.Errorf("%w: search for at most %d words and %d characters", ErrBadQuery, maxWords, maxName)
	}
	var queries []string
	for _, word := range typed {
		phrase := tokens(word, false)
		if phrase == "" {
			continue
		}
		query := `"` + singular(phrase) + `"`
		if last := []rune(phrase[strings.LastIndexByte(phrase, ' ')+1:]); len(last) >= 3 || len(last) == 1 && unspaced(last[0]) {
			query += "*"
		}
		queries = append(queries, query)
	}
	return queries, nil
}
