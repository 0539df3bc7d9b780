package root_test

import (
	"bytes"
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
)

// cities are the witnesses of the first version: three of the four must sign.
func cities(t testing.TB) (out []*alliancetest.City) {
	t.Helper()
	for _, id := range []string{"jp-minato", "kr-busan", "nl-kanaalstad", "xx-secretariat"} {
		out = append(out, alliancetest.NewCity(t, id))
	}
	return out
}

// first is version 1, signed by three of five holders.
func first(t testing.TB) *root.Root {
	t.Helper()
	return alliancetest.SignRoot(t, nil, alliancetest.Draft(t, cities(t)...), "root 1", "root 2", "root 3")
}

func format(t testing.TB, r *root.Root) []byte {
	t.Helper()
	b, err := r.Format()
	if err != nil {
		t.Fatal(err)
	}
	return b
}

func TestRootIsReadAsWritten(t *testing.T) {
	r := first(t)
	b := format(t, r)
	again, err := root.Parse(b)
	if err != nil {
		t.Fatal(err)
	}
	if err := again.Verify(); err != nil {
		t.Error(err)
	}
	if diff := cmp.Diff(alliancetest.Draft(t, cities(t)...).Terms, again.Terms); diff != "" {
		t.Errorf("terms (-draft +read):\n%s", diff)
	}
	if again.ID != r.ID || again.Version != 1 || again.Threshold != 3 || len(again.Keys) != 5 || len(again.Witnesses) != 4 {
		t.Errorf("Parse(Format(r)) = %+v", again)
	}
	if !bytes.Equal(format(t, again), b) {
		t.Error("Format(Parse(b)) differs from b")
	}
	if have, want := again.Signed(nil); have != 3 || want != 3 {
		t.Errorf("Signed = %d of %d, want 3 of 3", have, want)
	}
	if again.ExpiredAt(again.Expires.Add(-time.Second)) || !again.ExpiredAt(again.Expires.Add(time.Second)) {
		t.Error("ExpiredAt is not what expires says")
	}
	if w := again.Witness("kr-busan"); w == nil || w.Operator != "kr-busan" || again.Witness("kr-seoul") != nil {
		t.Errorf("Witness(kr-busan) = %+v, Witness(kr-seoul) = %+v", w, again.Witness("kr-seoul"))
	}
}

// TestRootHasOneEncoding: whatever is written otherwise is refused, so that a fingerprint of the file means something.
func TestRootHasOneEncoding(t *testing.T) {
	text := string(format(t, first(t)))
	for name, edit := range map[string][2]string{
		"space":                    {`"signed":{`, `"signed": {`},
		"a key twice":              {`"_type":"root"`, `"_type":"root","_type":"root"`},
		"an unknown field":         {`"_type":"root"`, `"_type":"root","also":1`},
		"an unknown term":          {`"quorum":3`, `"quorum":3,"more":1`},
		"a term in capitals":       {`"quorum"`, `"Quorum"`},
		"null for no heads":        {`"quorum":3`, `"heads":null,"quorum":3`},
		"an empty list of heads":   {`"witnesses_since":1`, `"witnesses_since":1,"heads":[]`},
		"a number in another form": {`"quorum":3`, `"quorum":3e0`},
		"another spec version":     {`"spec_version":"1.0.31"`, `"spec_version":"1.0.30"`},
		"another role":             {`"roles":{`, `"roles":{"targets":{"keyids":[],"threshold":1},`},
		"threshold 0 (T-11)":       {`"threshold":3}}`, `"threshold":0}}`},
		"threshold 1 (T-11)":       {`"threshold":3}}`, `"threshold":1}}`},
		"more than there are":      {`"threshold":3}}`, `"threshold":6}}`},
		"version 0":                {`"version":1`, `"version":0`},
		"another key scheme":       {`"scheme":"ed25519"`, `"scheme":"ecdsa"`},
		"something after":          {text, text + "\n"},
	} {
		changed := strings.Replace(text, edit[0], edit[1], 1)
		if changed == text {
			t.Fatalf("%s: nothing to change", name)
		}
		if _, err := root.Parse([]byte(changed)); err == nil {
			t.Errorf("%s: Parse accepts it", name)
		}
	}
}

func TestSignatureThatFails(t *testing.T) {
	r := alliancetest.SignRoot(t, nil, alliancetest.Draft(t, cities(t)...), "root 1", "root 2")
	if err := r.Verify(); !errors.Is(err, root.ErrNotSigned) {
		t.Errorf("Verify with two of three = %v, want ErrNotSigned", err)
	}
	third, err := r.Sign(nil, alliancetest.Key("root 3"))
	if err != nil {
		t.Fatal(err)
	}
	if !third.Same(r) || third.Verify() != nil {
		t.Error("a third signature makes another version, or none that verifies")
	}
	b := format(t, third)
	at := bytes.Index(b, []byte(`"sig":"`)) + len(`"sig":"`) + 8
	b[at] = "0123456789abcdef"[(bytes.IndexByte([]byte("0123456789abcdef"), b[at])+1)%16]
	forged, err := root.Parse(b)
	if err != nil {
		t.Fatal(err)
	}
	if err := forged.Verify(); !errors.Is(err, root.ErrNotSigned) {
		t.Errorf("Verify with a changed signature = %v, want ErrNotSigned", err)
	}
	if have, _ := forged.Signed(nil); have != 2 {
		t.Errorf("Signed = %d, want 2", have)
	}
}

func FuzzParse(f *testing.F) {
	r := first(f)
	f.Add(format(f, r))
	d := alliancetest.NextDraft(r)
	alliancetest.SetWitnesses(&d, append(cities(f), alliancetest.NewCity(f, "fr-lyon"))...)
	d.Terms.Heads = []root.Head{{Origin: "busan.example/log", Size: 7, Root: make([]byte, 32)}}
	f.Add(format(f, alliancetest.SignRoot(f, r, d, "root 1")))
	f.Add([]byte(`{"signed":{"_type":"root"}}`))
	f.Fuzz(func(t *testing.T, b []byte) {
		r, err := root.Parse(b)
		if err != nil {
			return
		}
		if again, err := r.Format(); err != nil || !bytes.Equal(again, b) {
			t.Errorf("Format(Parse(%q)) = %q, %v", b, again, err)
		}
		if have, want := r.Signed(nil); (have >= want) != (r.Verify() == nil) {
			t.Errorf("%d of %d have signed, and Verify = %v", have, want, r.Verify())
		}
	})
}

func TestFormatShowsAVersion(t *testing.T) {
	alliancetest.CheckExample(t, "../../../docs/spec/README.md", format(t, first(t)))
}
