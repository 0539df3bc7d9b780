package startingpoint

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"google.golang.org/protobuf/encoding/prototext"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
)

func isLeaf(fd protoreflect.FieldDescriptor) bool {
	return fd.Message() == nil || fd.Message().Name() == "Term" || fd.Message().Name() == "LocalizedText"
}

// fill gives every field of a message a value. Of the records, it fills only the named one.
func fill(m protoreflect.Message, record string) {
	for i := range m.Descriptor().Fields().Len() {
		fd := m.Descriptor().Fields().Get(i)
		isRecord := fd.ContainingOneof() == declaration.RecordFields()
		if isRecord && string(fd.Name()) != record {
			continue
		}
		v := m.NewField(fd)
		if fd.IsList() {
			v.List().Append(v.List().NewElement())
		}
		if m.Set(fd, v); fd.Message() != nil && fd.IsList() {
			fill(v.List().Get(0).Message(), record)
		} else if fd.Message() != nil {
			fill(v.Message(), record)
		}
	}
}

func leaves(m protoreflect.Message, prefix string) (out []string) {
	for fd, v := range m.Range {
		switch path := prefix + string(fd.Name()); {
		case isLeaf(fd):
			out = append(out, path)
		case fd.IsList():
			out = append(out, leaves(v.List().Get(0).Message(), path+".")...)
		default:
			out = append(out, leaves(v.Message(), path+".")...)
		}
	}
	slices.Sort(out)
	return out
}

func full(kind string) *declarationv1.Body {
	body := &declarationv1.Body{}
	fill(body.ProtoReflect(), kind)
	return body
}

func original(t *testing.T, text string) *Original {
	t.Helper()
	o := &Original{Origin: "tsukimi.example/log", Body: &declarationv1.Body{}, CityNames: []string{"Tsukimi", "月見"}}
	o.Subject, _ = declaration.ParseSubject("asm/3")
	if err := prototext.Unmarshal([]byte(text), o.Body); err != nil {
		t.Fatal(err)
	}
	return o
}

func TestOfTheWholeSchemaOnlyTheMethodIsKept(t *testing.T) {
	const system = "capabilities data_uses how_it_works human_oversight purpose sectors tech type"
	kept := map[string]string{
		"assessment": "criteria.id criteria.text kind method risks.harm risks.mitigation risks.text",
		"commitment": "consequences.for consequences.kind consequences.text kind target text",
		"deployment": system,
	}
	check := func(kind, fields string, body *declarationv1.Body) {
		t.Helper()
		o := original(t, "")
		o.Body = body
		before := proto.CloneOf(body)
		drafts, err := o.Drafts("ours")
		if fields == "" {
			if !errors.Is(err, ErrKind) {
				t.Errorf("Drafts of a %s: %v, want ErrKind", kind, err)
			}
			return
		}
		want := []string{"nickname"}
		for _, field := range strings.Fields(fields + " based_on.origin based_on.subject") {
			want = append(want, kind+"."+field)
		}
		slices.Sort(want)
		if diff := cmp.Diff(want, leaves(drafts[0].Body.ProtoReflect(), "")); diff != "" {
			t.Errorf("%s (-want +got):\n%s", kind, diff)
		}
		if from := BasedOn(drafts[0].Body); len(from) != 1 || from[0].GetSubject() != "asm/3" || !proto.Equal(body, before) {
			t.Errorf("%s: based on %v, or the original has changed", kind, from)
		}
		for _, use := range drafts[1:] {
			if got := leaves(use.Body.ProtoReflect(), ""); !slices.Equal(got, []string{"nickname"}) {
				t.Errorf("the data use has %v", got)
			}
		}
	}
	for _, kind := range declaration.Kinds() {
		body := full(string(kind))
		if n := body.GetNotice(); n != nil {
			n.Template = nil
		}
		check(string(kind), kept[string(kind)], body)
	}
	kept["deployment"] += " name purpose_text summary"
	for kind, fields := range kept {
		body := full("notice")
		template := body.GetNotice().GetTemplate().ProtoReflect()
		for other := range kept {
			if other != kind {
				template.Clear(template.Descriptor().Fields().ByName(protoreflect.Name(other)))
			}
		}
		check(kind, fields, body)
	}
}

func TestListsNameFieldsOfTheSchema(t *testing.T) {
	var all []string
	for _, kind := range declaration.Kinds() {
		all = append(all, leaves(full(string(kind)).ProtoReflect(), "")...)
	}
	for _, path := range strings.Fields(ofTemplate) {
		if !slices.Contains(all, path) {
			t.Errorf("%s is no single value, so a new field below it would be kept", path)
		}
	}
	for _, path := range strings.Fields(ofOwn) {
		if !slices.ContainsFunc(all, func(leaf string) bool { return strings.HasPrefix(leaf+".", path+".") }) {
			t.Errorf("%s is no field", path)
		}
	}
}

func TestNoTextIsMarkedAsAnotherLanguage(t *testing.T) {
	o := original(t, `language: "ja" assessment {
		criteria {id: "need" text {texts {lang: "ja" value: "`+words.In("ja").Text("desk.criterion.need")+`"}}}
		criteria {text {texts {lang: "ja" value: "月見市の条例に従う"}}}
		criteria {text {texts {lang: "ja" value: "掲示する"} texts {lang: "en-GB" value: "Signs are up."}}}}`)
	made, _ := o.Drafts("")
	file := o.Format(made)
	if names, ok := IsFile(append([]byte("\ufeff# other\r\n"), file...)); !ok || !slices.Equal(names, []string{"月見"}) {
		t.Errorf("IsFile = %q, %v for\n%s", names, ok, file)
	}
	drafts, err := shorthand.Parse("x.yaml", file, shorthand.Workspace{Language: "en"}, nil)
	if err != nil {
		t.Fatal(err)
	}
	body := drafts[0].Body
	foreign := Translate(body, "en")
	var got []string
	for _, text := range Texts(body) {
		for _, v := range text.Versions {
			got = append(got, v.GetLang()+" "+v.GetValue())
		}
	}
	want := []string{"en " + words.English().Text("desk.criterion.need"), "ja 月見市の条例に従う", "en Signs are up."}
	if !slices.Equal(got, want) || len(foreign) != 1 || foreign[0].Path != "assessment.criteria[1].text" {
		t.Errorf("texts %q, of which %d are foreign; want %q and 1", got, len(foreign), want)
	}
	Rewrite(body, "en", func(path string) string { return map[string]string{"assessment.criteria[2].text": "Ours."}[path] })
	if left := body.GetAssessment().GetCriteria(); len(left) != 1 || left[0].GetText().GetTexts()[0].GetValue() != "Ours." {
		t.Errorf("criteria after Rewrite: %v", left)
	}
}

func TestNamed(t *testing.T) {
	names := []string{"Ede", "ede", "月見", "Den  Haag"}
	for text, want := range map[string]string{
		"As needed.": "", "In EDE’s streets": "Ede", "これは月見市です": "月見", "den\nhaag, Ede": "Ede|Den  Haag",
	} {
		if got := strings.Join(Named(text, names), "|"); got != want {
			t.Errorf("Named(%q) = %q, want %q", text, got, want)
		}
	}
}

func TestParseKey(t *testing.T) {
	const key = "jp-tsukimi/asm/3"
	for address, want := range map[string]string{
		" JP-Tsukimi/asm/3 ": key, "https://a.example/town/ja/records/" + key + "/start?as_of=2026-01-01#x": key,
		"a.example/r/" + key: key, "https://a.example/r/asm/3": "", "cameras": "", "jp-tsukimi/asm/0": "",
	} {
		if got, ok := ParseKey(address); got != want || ok != (want != "") {
			t.Errorf("ParseKey(%q) = %q, %v, want %q", address, got, ok, want)
		}
	}
}

func TestNoPromiseOfBlurringIsTakenOver(t *testing.T) {
	drafts, err := original(t, `deployment {tech {code: "de_identified_video"} tech {code: "sound_level"} tech {code: "non_identifiable_video"}}`).Drafts("")
	if err != nil {
		t.Fatal(err)
	}
	if tech := drafts[0].Body.GetDeployment().GetTech(); len(tech) != 1 || tech[0].GetCode() != "sound_level" {
		t.Errorf("the draft has the technologies %v, want only the one that promises nothing", tech)
	}
}
