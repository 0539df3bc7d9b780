package changes

import (
	"math/rand/v2"
	"testing"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// scribble fills about half of m's fields with values that no door would accept.
func scribble(r *rand.Rand, m protoreflect.Message) protoreflect.Value {
	value := func(fd protoreflect.FieldDescriptor, empty protoreflect.Value) protoreflect.Value {
		switch x := empty.Interface().(type) {
		case protoreflect.Message:
			return scribble(r, x)
		case string:
			return protoreflect.ValueOf([]string{"", "en", "other", "P7D", "2026", "use/1", "é x"}[r.IntN(7)])
		case protoreflect.EnumNumber:
			return protoreflect.ValueOf(protoreflect.EnumNumber(r.IntN(fd.Enum().Values().Len() + 1)))
		case int32:
			return protoreflect.ValueOf(r.Int32())
		}
		return empty
	}
	for i := range m.Descriptor().Fields().Len() {
		switch fd := m.Descriptor().Fields().Get(i); {
		case r.IntN(2) == 0, fd.ContainingOneof() != nil && fd.Message() != nil:
		case fd.IsList():
			for list := m.Mutable(fd).List(); r.IntN(3) > 0 && list.Len() < 3; {
				list.Append(value(fd, list.NewElement()))
			}
		default:
			m.Set(fd, value(fd, m.NewField(fd)))
		}
	}
	return protoreflect.ValueOf(m)
}

func TestI9AnyBodiesGiveTheSameSentences(t *testing.T) {
	for seed := range testenv.Pick[uint64](80, 1000) {
		r := rand.New(rand.NewPCG(seed, 0))
		random := func(kind uint64) *declarationv1.Body {
			m := (&declarationv1.Body{}).ProtoReflect()
			scribble(r, m)
			scribble(r, m.Mutable(declaration.RecordFields().Fields().Get(int(kind%8))).Message())
			return as[*declarationv1.Body](m)
		}
		others := map[string]*declarationv1.Body{"use/1": random(2), "en": random(2), "other": random(3), "2026": random(seed)}
		log := view{Record: func(subject string) *declarationv1.Body { return others[subject] }}
		op := []declaration.Operation{declaration.Publish, declaration.Amend, declaration.Withdraw, declaration.Reinstate}[r.IntN(4)]
		rev := revision{Subject: "dep/1", Operation: op, Old: random(seed), New: random(seed), Copied: r.IntN(2) == 0, WasOwn: r.IntN(2) == 0}
		rev.Codes = r.IntN(2) == 0
		rev.Answers = rev.Codes
		if a, b := tell(t, compare(rev, log)), tell(t, compare(rev, log)); a != b {
			t.Fatalf("seed %d: first %q, then %q", seed, a, b)
		}
		rev.Operation, rev.Old, rev.WasOwn = declaration.Amend, proto.CloneOf(rev.New), !rev.Copied
		if got := compare(rev, log); len(got) > 0 {
			t.Fatalf("seed %d: a body differs from its copy: %v", seed, got)
		}
	}
}
