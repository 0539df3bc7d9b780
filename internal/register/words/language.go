package words

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"

	"github.com/nicksnyder/go-i18n/v2/i18n"
	"github.com/nicksnyder/go-i18n/v2/i18n/template"
	"golang.org/x/text/language"
	"golang.org/x/text/message"

	"github.com/cityproof/cityproof/internal/register/words/messages"
)

const english = "en"

// Language is the catalogue in one language. It is safe for concurrent use.
type Language struct {
	tag     string
	areas   map[string]func() area
	numbers *message.Printer
}

// area is one parsed message file.
type area struct {
	messages map[string]*i18n.Message
	plurals  *i18n.Localizer
}

var languages = sync.OnceValue(func() map[string]*Language {
	entries, err := messages.Files.ReadDir(".")
	if err != nil {
		panic(err)
	}
	all := map[string]*Language{}
	for _, e := range entries {
		name, tag, _ := strings.Cut(strings.TrimSuffix(e.Name(), ".json"), ".")
		if all[tag] == nil {
			// All languages use Latin digits, as record ids and ISO dates do.
			all[tag] = &Language{tag, map[string]func() area{}, message.NewPrinter(language.Make(tag + "-u-nu-latn"))}
		}
		all[tag].areas[name] = sync.OnceValue(func() area { return loadArea(e.Name(), tag) })
	}
	return all
})

func loadArea(name, tag string) area {
	bundle := i18n.NewBundle(language.Make(tag))
	file, err := bundle.LoadMessageFileFS(messages.Files, name)
	if err != nil {
		panic(fmt.Errorf("reading embedded messages %s: %w", name, err))
	}
	a := area{map[string]*i18n.Message{}, i18n.NewLocalizer(bundle, tag)}
	for _, m := range file.Messages {
		a.messages[m.ID] = m
	}
	return a
}

// Tags lists the languages of the catalogue: English, then the others by tag.
func Tags() []string {
	others := slices.DeleteFunc(slices.Sorted(maps.Keys(languages())), func(tag string) bool { return tag == english })
	return append([]string{english}, others...)
}

// In returns the catalogue for a BCP 47 tag, or the English one if there is none.
func In(tag string) *Language {
	if l := languages()[base(tag)]; l != nil {
		return l
	}
	return English()
}

// English returns the English catalogue, which the commands use.
func English() *Language { return languages()[english] }

// Match returns the catalogue that an Accept-Language header prefers. It returns the English
// one if the header is malformed, too long or names no language of the catalogue.
func Match(acceptLanguage string) *Language {
	const maxHeader = 512
	if len(acceptLanguage) > maxHeader {
		return English()
	}
	tags, _, _ := language.ParseAcceptLanguage(acceptLanguage)
	for _, tag := range tags {
		if l := languages()[base(tag.String())]; l != nil {
			return l
		}
	}
	return English()
}

// base returns a tag without its script and region.
func base(tag string) string {
	tag, _, _ = strings.Cut(tag, "-")
	return strings.ToLower(tag)
}

// Tag returns the language's BCP 47 tag.
func (l *Language) Tag() string { return l.tag }

// Name returns the language's name in that language.
func (l *Language) Name() string { return l.Text("format.language") }

// Dir returns the direction of the language's script: "ltr" or "rtl".
func (l *Language) Dir() string { return l.Text("format.direction") }

// Has reports whether the message id exists.
func (l *Language) Has(id string) bool { return l.areaOf(id).messages[id] != nil }

// Patterns returns the messages whose ids begin with prefix, by the rest of their ids. It is for
// scripts, which fill in the placeholders themselves and know no plurals.
func (l *Language) Patterns(prefix string) map[string]string {
	out := map[string]string{}
	for id, m := range l.areaOf(prefix).messages {
		if rest, ok := strings.CutPrefix(id, prefix); ok {
			out[rest] = m.Other
		}
	}
	return out
}

func (l *Language) areaOf(id string) area {
	name, _, _ := strings.Cut(id, ".")
	if load := l.areas[name]; load != nil {
		return load()
	}
	return area{}
}

// Text is like Say, but returns a string.
func (l *Language) Text(id string, args ...any) string {
	if len(args) == 0 {
		return l.pattern(id, nil)
	}
	return l.Say(id, args...).String()
}

// Say returns the message id with its placeholders filled in. args are pairs of a name and a
// value: a Phrase, an integer, or anything that fmt prints. Braces in a value mean nothing.
// An unknown id comes back as "⟦id⟧", and a placeholder without a value stays as it is.
func (l *Language) Say(id string, args ...any) Phrase {
	rest := l.pattern(id, argument(args, "n"))
	out := make(Phrase, 0, len(args)+1)
	for rest != "" {
		text, after, found := strings.Cut(rest, "{")
		if text != "" {
			out = append(out, Span{Text: text})
		}
		if !found {
			break
		}
		var name string
		name, rest, _ = strings.Cut(after, "}")
		switch v := argument(args, name).(type) {
		case nil:
			out = append(out, Span{Text: "{" + name + "}", Arg: name})
		case Phrase:
			for _, s := range v {
				s.Arg = name
				out = append(out, s)
			}
		case int, int32, int64, uint, uint32, uint64:
			out = append(out, Span{Text: l.numbers.Sprint(v), Arg: name})
		default:
			out = append(out, Span{Text: fmt.Sprint(v), Arg: name})
		}
	}
	return out
}

func argument(args []any, name string) any {
	for i := 0; i+1 < len(args); i += 2 {
		if args[i] == name {
			return args[i+1]
		}
	}
	return nil
}

// pattern returns the text of a message in the plural form for n, which may be nil.
func (l *Language) pattern(id string, n any) string {
	a := l.areaOf(id)
	m := a.messages[id]
	if m == nil {
		return "⟦" + id + "⟧"
	}
	if n == nil {
		return m.Other
	}
	count := fmt.Sprint(n)
	if count == "0" && a.messages[id+".none"] != nil {
		return a.messages[id+".none"].Other
	}
	if m.One == "" || count == "" {
		return m.Other
	}
	text, err := a.plurals.Localize(&i18n.LocalizeConfig{MessageID: id, PluralCount: count, TemplateParser: template.IdentityParser{}})
	if err != nil {
		return m.Other // n is not a number
	}
	return text
}
