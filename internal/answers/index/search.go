package index

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"

	"google.golang.org/protobuf/reflect/protoreflect"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/spelling"
	"github.com/cityproof/cityproof/internal/register/vocabulary"
	"github.com/cityproof/cityproof/internal/register/words"
)

// textTable is a full-text index. It holds no text, so deleting a row needs the text that was
// inserted.
type textTable string

const (
	// bodyText has the words of each body. Its rowid is the id of the revision.
	bodyText textTable = "search"
	// nameText has only the names. It is a table of its own, because a further column of bodyText
	// would shift the columns of released queries.
	nameText textTable = "search_name"
	// siteText has the lists of sites in attachments, which many revisions share. Its rowid is the
	// number of the list.
	siteText textTable = "search_site"
)

var textTables = []textTable{bodyText, nameText, siteText}

func (t textTable) create() string {
	return fmt.Sprintf(`CREATE VIRTUAL TABLE %s USING fts5 (text, content='', tokenize="unicode61 remove_diacritics 2 categories 'L* N* Co M*'");`+"\n", t)
}

func (t textTable) insert() string {
	return "INSERT INTO " + string(t) + " (rowid, text) VALUES (?, ?)"
}

func (t textTable) delete() string {
	return fmt.Sprintf("INSERT INTO %s (%[1]s, rowid, text) VALUES ('delete', ?, ?)", t)
}

func createSearch() string {
	create := createWords
	for _, t := range textTables {
		create += t.create() + fmt.Sprintf("INSERT INTO %s (%[1]s, rank) VALUES ('secure-delete', 1);\n", t)
	}
	return create
}

// hasDeleted reports whether a row was ever deleted from a table. That changes the table's format.
func (c *conn) hasDeleted(ctx context.Context, t textTable) bool {
	return value[int](ctx, c, "SELECT v FROM "+string(t)+"_config WHERE k = 'version'") > 4
}

// rewrite builds a table's pages anew from the words that are left. Each page is found by the beginning of
// its first word, and a deletion leaves that key in the table whose name ends in _idx.
func (c *conn) rewrite(ctx context.Context, t textTable) error {
	// SQLite rewrites a table only if it has two segments, so a row that no revision has makes a second one.
	const spareRow, spareWord = -1, "0"

	return c.transact(ctx, "BEGIN IMMEDIATE", func() error {
		if c.hasDeleted(ctx, t) {
			c.exec(ctx, t.insert(), spareRow, spareWord)
			c.exec(ctx, fmt.Sprintf("INSERT INTO %s (%[1]s) VALUES ('optimize')", t))
			c.exec(ctx, t.delete(), spareRow, spareWord)
		}
		return c.err
	})
}

// searchText is what the search knows of a body or of a list of sites.
type searchText struct {
	tokens, name string
	words        []string
}

func newSearchText(text string) searchText {
	room := make([]string, 0, min(len(text)/6, 4096))
	return searchText{tokens: spelling.Tokens(text), words: slices.AppendSeq(room, spelling.Words(text))}
}

// endOfText keeps a phrase from running on into the next field.
const endOfText = " " + spelling.Break + " "

// textOfBody returns the words by which a body is found. It must give the same text every time.
func textOfBody(body *declarationv1.Body) searchText {
	text := newSearchText(wordsOfBody(body))
	text.name = nameTokens(body)
	return text
}

func wordsOfBody(body *declarationv1.Body) string {
	var b strings.Builder
	b.WriteString(nameOf(body) + endOfText) // a second time, to weigh more
	collectText(&b, body.ProtoReflect())
	for _, c := range declaration.Words(body) {
		b.WriteString(c.Value + endOfText)
	}
	return b.String()
}

// nameTokens returns the tokens of a body's name in all its languages.
func nameTokens(body *declarationv1.Body) string {
	var names []string
	for _, t := range declaration.Name(body).GetTexts() {
		names = append(names, short(t.GetValue()))
	}
	return spelling.Tokens(cmp.Or(strings.Join(names, endOfText), nameOf(body)))
}

// addText makes a revision findable.
func (w *writer) addText(ctx context.Context, id int64, text searchText) {
	w.exec(ctx, bodyText.insert(), id, text.tokens)
	w.exec(ctx, nameText.insert(), id, text.name)
	w.words.add(text.words)
}

// removeText undoes addText.
func (w *writer) removeText(ctx context.Context, id int64, text searchText) {
	w.exec(ctx, bodyText.delete(), id, text.tokens)
	w.exec(ctx, nameText.delete(), id, text.name)
	w.words.doubt(text.words)
}

func collectText(b *strings.Builder, m protoreflect.Message) {
	switch x := m.Interface().(type) {
	case *declarationv1.Text:
		b.WriteString(x.GetValue() + endOfText)
		return
	case *declarationv1.SourceCell:
		b.WriteString(x.GetValue() + endOfText)
		return
	case *declarationv1.Cell: // A piece may end inside a word, so wordsOfBody joins them.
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
			b.WriteString(m.Get(fd).String() + endOfText)
		}
	}
}

var languageTags = sync.OnceValue(words.Tags)

// collectNotice writes what kind of notice it is. A city that reports a data breach seldom calls it one.
func collectNotice(b *strings.Builder, n *declarationv1.Notice) {
	for _, tag := range languageTags() {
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
		for _, lang := range languageTags() {
			b.WriteString(t.Label(lang) + "\n")
		}
		b.WriteString(strings.Join(t.Aliases(), "\n") + endOfText)
	}
}
