package web

import (
	"encoding/csv"
	"encoding/json"
	"encoding/xml"
	"errors"
	"image/png"
	"math"
	"runtime"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/goccy/go-yaml"
	"google.golang.org/protobuf/reflect/protoreflect"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/spreadsheet"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/serve/priority"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// fill sets every field of m, with text in each string but the references.
func fill(m protoreflect.Message, text string) {
	for i := range m.Descriptor().Fields().Len() {
		fd := m.Descriptor().Fields().Get(i)
		if oneof := fd.ContainingOneof(); oneof != nil && !oneof.IsSynthetic() {
			continue
		}
		var x protoreflect.Value
		switch fd.Kind() {
		case protoreflect.MessageKind:
			if x = m.NewField(fd); fd.IsList() {
				x = x.List().NewElement()
			}
			fill(x.Message(), text)
		case protoreflect.StringKind:
			x = protoreflect.ValueOf(text)
			if format := declaration.RulesOf(fd).GetFormat(); format == declarationv1.Format_FORMAT_SUBJECT {
				x = protoreflect.ValueOf("use/1")
			} else if format == declarationv1.Format_FORMAT_MEMBER {
				x = protoreflect.ValueOf(town)
			}
		case protoreflect.EnumKind:
			x = protoreflect.ValueOfEnum(2)
		case protoreflect.Int32Kind:
			x = protoreflect.ValueOfInt32(math.MaxInt32)
		case protoreflect.Uint32Kind:
			x = protoreflect.ValueOfUint32(math.MaxUint32)
		default:
			continue
		}
		if fd.IsList() {
			m.Mutable(fd).List().Append(x)
		} else {
			m.Set(fd, x)
		}
	}
}

var hostileTexts = []string{"javascript:evil()\x1b", "=1+1\" onevil=\"'></title><evil>]]>\u202e"}

func TestT38HostileTextIsInertEverywhere(t *testing.T) {
	w := newWorld(t)
	op := declaration.Publish
	for _, text := range hostileTexts {
		for _, kind := range declaration.Kinds() {
			body := &declarationv1.Body{}
			m := body.ProtoReflect()
			fill(m, text)
			fill(m.Mutable(m.Descriptor().Fields().ByName(protoreflect.Name(kind))).Message(), text)
			body.Source = nil
			w.state(town+"/"+kind.Prefix()+"/1", op, body)
		}
		op = declaration.Amend
		w.endDay()
	}
	w.get(cameras, ok).says("<evil>")
	wantInert(t, w)
}

// wantInert fails if any page or file lets hostileTexts be more than text.
func wantInert(t *testing.T, w *world) {
	t.Helper()
	w.crawl("/en/", func(r reply) {
		if r.Header().Get("Content-Type") == "image/png" {
			if _, err := png.Decode(r.Body); err != nil {
				t.Errorf("%s: %v", r.path, err)
			}
			return
		}
		r.lacks("\u202e", "\x1b", "ZgotmplZ", "⟦")
		var err error
		switch contentType, _, _ := strings.Cut(r.Header().Get("Content-Type"), ";"); contentType {
		case "text/csv":
			var rows [][]string
			rows, err = csv.NewReader(r.Body).ReadAll()
			for _, row := range rows {
				if strings.Contains("\x00"+strings.Join(row, "\x00"), "\x00=") {
					t.Errorf("%s has a formula in %q", r.path, row)
				}
			}
		case "application/json":
			err = json.Unmarshal(r.Body.Bytes(), new(any))
		case "application/yaml":
			err = yaml.Unmarshal(r.Body.Bytes(), new(any))
		case spreadsheet.ContentType:
			r.lacks("<evil", "<f>")
		case "application/atom+xml":
			r.lacks("<evil")
			err = xml.Unmarshal(r.Body.Bytes(), new(atomFeed))
		default:
			r.lacks("<evil", `onevil="`, `href="javascript`, ` style=`)
		}
		if err != nil {
			t.Errorf("reading %s: %v", r.path, err)
		}
	})
}

func TestSlowPagesLeaveTheGateToMirrors(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		gate := priority.New()
		s := New(nil, Options{Gate: gate})
		for range runtime.GOMAXPROCS(0) {
			if _, err := s.admit(t.Context(), "192.0.2.1:1", false); err != nil {
				t.Fatal(err)
			}
		}
		if _, err := gate.Read(t.Context(), priority.Lane{Route: "tiles"}); err != nil {
			t.Errorf("a mirror behind pages that never end got %v", err)
		}
		if _, err := s.admit(t.Context(), "192.0.2.1:1", true); !errors.Is(err, priority.ErrBusy) || len(s.exporting) > 0 {
			t.Errorf("one more page got %v and keeps %d turns, want ErrBusy and none", err, len(s.exporting))
		}
	})
}

func TestMemberCannotTakeTheNameOfAnother(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	name := w.Logs[town].City.Entry.GetName()
	w.say("kr-busan/mem/1", declaration.Publish, `member {id: "kr-busan" names `+english(name)+`}`)
	w.endDay()
	w.get("/cities/kr-busan", ok).above(`id="log"`).lacks(name)
}
