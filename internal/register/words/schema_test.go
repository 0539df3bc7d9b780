package words

import (
	"testing"

	"google.golang.org/protobuf/reflect/protoreflect"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/vocabulary"
)

func TestEveryFieldAndValueHasWords(t *testing.T) {
	used := map[string]bool{}
	need := func(id string) {
		if !used[id] && !English().Has(id) {
			t.Errorf("the catalogue lacks %s", id)
		}
		used[id] = true
	}
	var walk func(protoreflect.MessageDescriptor)
	walk = func(md protoreflect.MessageDescriptor) {
		if md == nil || md.Name() == "LocalizedText" || md.Name() == "Term" {
			return
		}
		for i := range md.Fields().Len() {
			fd := md.Fields().Get(i)
			need("field." + string(fd.Name()))
			used["field."+string(md.Name())+"."+string(fd.Name())] = true
			for j := 1; fd.Enum() != nil && j < fd.Enum().Values().Len(); j++ {
				need("enum." + string(fd.Enum().Values().Get(j).Name()))
			}
			walk(fd.Message())
		}
	}
	walk((&declarationv1.Body{}).ProtoReflect().Descriptor())
	for _, name := range []string{"field", "enum"} {
		for id := range English().areaOf(name).messages {
			if !used[id] {
				t.Errorf("%s names nothing in a declaration", id)
			}
		}
	}
}

func TestEveryTermIsTranslated(t *testing.T) {
	for name, number := range declarationv1.Scheme_value {
		if name == "SCHEME_STANDARD" {
			continue // a standard keeps its designation
		}
		for _, term := range vocabulary.Terms(vocabulary.Scheme(name[len("SCHEME_"):])) {
			for _, tag := range Tags() {
				if In(tag).Term(&declarationv1.Term{Scheme: declarationv1.Scheme(number).Enum(), Code: &term.Code})[0].Own {
					t.Errorf("%s lacks a label for %s", tag, term)
				}
			}
		}
	}
}
