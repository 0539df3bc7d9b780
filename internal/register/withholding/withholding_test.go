package withholding

import (
	"crypto/rand"
	"fmt"
	"strings"
	"testing"

	"google.golang.org/protobuf/encoding/prototext"
	"google.golang.org/protobuf/proto"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/testkit/mailed"
)

var cameras = declaration.Subject{Kind: declaration.Deployment, Number: 17}

// pending returns a body that asks to withhold a field.
func pending(t testing.TB, path string) *declarationv1.Body {
	body := &declarationv1.Body{}
	const text = `deployment {units: 12 sites {label: "Gate"} parties {name: "A"} parties {name: "B" contract_ref: "C-7"}}`
	if err := prototext.Unmarshal([]byte(text), body); err != nil {
		t.Fatal(err)
	}
	body.Withheld = []*declarationv1.Withheld{{FieldPath: &path}}
	return body
}

func reveal(t testing.TB, hidden *declarationv1.Body, secrets map[string][]byte) *declarationv1.Body {
	shown := proto.CloneOf(hidden)
	if err := Reveal(shown, hidden.Withheld[0].GetFieldPath(), func(name string) ([]byte, error) { return secrets[name], nil }); err != nil {
		t.Fatal(err)
	}
	return shown
}

func TestSecretFormat(t *testing.T) {
	const want = "cityproof-withheld/v1\n30313233343536373839616263646566\ndep/17\n3\ndeployment.parties[1].contract_ref\n" +
		`{"deployment":{"parties":[{"contract_ref":"C-7"}]}}` + "\n"
	hidden, secrets, err := Hide(pending(t, "deployment.parties[1].contract_ref"), cameras, 3, strings.NewReader("0123456789abcdef"))
	if err != nil {
		t.Fatal(err)
	}
	if got := string(secrets[FileName(hidden.Withheld[0].SaltedSha256)]); got != want {
		t.Errorf("the secret is %q, want %q", got, want)
	}
	edited := func(string) ([]byte, error) { return []byte(strings.Replace(want, "C-7", "C-8", 1)), nil }
	if Reveal(hidden, hidden.Withheld[0].GetFieldPath(), edited) == nil {
		t.Error("Reveal took an edited file")
	}
	for how, file := range mailed.Forms([]byte(want)) {
		read := func(string) ([]byte, error) { return file, nil }
		if err := Reveal(proto.CloneOf(hidden), hidden.Withheld[0].GetFieldPath(), read); err != nil {
			t.Errorf("%s: %v", how, err)
		}
	}
}

func FuzzHideAndReveal(f *testing.F) {
	for _, path := range []string{"deployment.units", "deployment.sites", "deployment.sites[0].label", "deployment.sites[0]", "deployment.units.x", ""} {
		f.Add(path)
	}
	f.Fuzz(func(t *testing.T, path string) {
		body := pending(t, path)
		hidden, secrets, err := Hide(body, cameras, 1, rand.Reader)
		if err != nil {
			return
		}
		shown := reveal(t, hidden, secrets)
		if Find(hidden, path).Present || !proto.Equal(shown.GetDeployment(), body.GetDeployment()) || Verify(cameras, hidden, shown, shown.Revealed[0]) != nil {
			t.Errorf("%v is hidden as %v and revealed as %v", body, hidden, shown)
		}
		if Verify(declaration.Subject{Kind: declaration.Deployment, Number: 18}, hidden, shown, shown.Revealed[0]) == nil {
			t.Error("the hash also fits another subject")
		}
	})
}

func TestT37Outcomes(t *testing.T) {
	hidden, secrets, _ := Hide(pending(t, "deployment.units"), cameras, 1, rand.Reader)
	swapped, others, _ := Hide(pending(t, "deployment.units"), cameras, 1, rand.Reader)
	shown, lie, bare := reveal(t, hidden, secrets), reveal(t, hidden, secrets), reveal(t, hidden, secrets)
	lie.GetDeployment().Units, bare.Revealed = new(uint32(2)), nil
	for want, bodies := range map[string][]*declarationv1.Body{
		"WITHHELD 1-0":                        {hidden, hidden},
		"MATCHES 1-3":                         {hidden, hidden, shown, bare},
		"DIFFERS 1-2":                         {hidden, lie},
		"DIFFERS 1-1":                         {shown},
		"DROPPED 1-2":                         {hidden, bare},
		"DROPPED 2-3 DIFFERS 1-3 DROPPED 1-2": {hidden, swapped, reveal(t, swapped, others)},
		"UNKNOWN 1-2":                         {nil, shown},
		"UNKNOWN 1-3":                         {hidden, nil, bare},
		"UNKNOWN 1-0":                         {hidden, nil},
		"MATCHES 2-3":                         {nil, hidden, shown},
	} {
		var history []Revision
		for i, body := range bodies {
			history = append(history, Revision{uint32(i + 1), body})
		}
		var all []string
		for _, o := range Outcomes(cameras, history) {
			all = append(all, fmt.Sprintf("%s %d-%d", o.State, o.From, o.To))
		}
		if got := strings.Join(all, " "); got != want {
			t.Errorf("Outcomes() = %s, want %s", got, want)
		}
	}
}
