package verifier_test

import (
	"crypto/ed25519"
	"crypto/mldsa"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/secure-systems-lab/go-securesystemslib/cjson"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/testkit/vectors"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// trial is a receipt, and a root.json or trust.json.
type trial struct {
	Name    string
	Receipt []byte
	Keys    string
	Before  string // a version of root.json that Keys must follow
}

type trials []trial

func (ts *trials) add(name, file, keys string) {
	*ts = append(*ts, trial{Name: name, Receipt: []byte(file), Keys: keys})
}

// checker verifies receipts by one root.json or trust.json.
type checker func(*receipt.Receipt) (*receipt.Verdict, error)

// checker reads the trial's keys. It returns nil if Go refuses them.
func (c *trial) checker() checker {
	if trust, err := receipt.ParseTrust([]byte(c.Keys)); err == nil {
		return func(r *receipt.Receipt) (*receipt.Verdict, error) { return receipt.Verify(r, trust) }
	}
	v, err := root.Parse([]byte(c.Keys))
	if err == nil {
		err = v.Verify()
	}
	if err == nil && c.Before != "" {
		err = must(root.Parse([]byte(c.Before))).VerifyNext(v)
	}
	if err != nil {
		return nil
	}
	return func(r *receipt.Receipt) (*receipt.Verdict, error) { return receipt.VerifyIn(r, v) }
}

func (check checker) answer(file []byte) string {
	if check == nil {
		return "bad keys"
	}
	r, err := receipt.Read(file)
	if err == nil {
		_, err = check(r)
	}
	switch {
	case err == nil:
		return "true"
	case errors.As(err, new(*receipt.CouldNotTellError)):
		return "untold"
	}
	return "false"
}

// TestI10BrowserAgreesWithGo runs the script on the Go packages' vectors, and compares its answers with Go's.
func TestI10BrowserAgreesWithGo(t *testing.T) {
	run := testenv.Browser(t)
	t.Parallel()
	var ts trials
	for _, name := range slices.Sorted(maps.Keys(situations)) {
		w := newWorld(t)
		file := situations[name](w)
		ts.add("situation: "+name, file, w.rootFile())
		ts.add("situation, lone: "+name, file, w.trustFile())
		ts.add("situation, outside witnesses: "+name, file, w.trustWith(w.policy()))
	}
	ts.tampered(newWorld(t))
	ts.apiAnswers(newWorld(t))
	ts.outsideWitnesses(newWorld(t))
	ts.mldsaWitness(newWorld(t))
	ts.signedByCity(newWorld(t))
	ts.signedByWitnesses(newWorld(t))
	ts.signedByHolders(newWorld(t))
	run(t, "differential.js", ts.answered())
}

// answered returns the trials with Go's answers: true, false, untold, or "bad keys". Most trials
// share their keys or their receipt, so each file is listed once, and keys are read once.
func (ts *trials) answered() any {
	type row struct {
		Name, Answer          string
		Receipt, Keys, Before int // places in Files
	}
	var out struct {
		Files  []string // in base64
		Trials []row
	}
	places := map[string]int{}
	place := func(file string) int {
		if _, ok := places[file]; !ok {
			places[file] = len(out.Files)
			out.Files = append(out.Files, base64.StdEncoding.EncodeToString([]byte(file)))
		}
		return places[file]
	}
	checkers := map[[2]string]checker{}
	for _, c := range *ts {
		check, ok := checkers[[2]string{c.Keys, c.Before}]
		if !ok {
			check = c.checker()
			checkers[[2]string{c.Keys, c.Before}] = check
		}
		out.Trials = append(out.Trials, row{c.Name, check.answer(c.Receipt), place(string(c.Receipt)), place(c.Keys), place(c.Before)})
	}
	return out
}

// apiAnswers adds a receipt as the API returns it, whole and with each member missing or wrong.
func (ts *trials) apiAnswers(w *world) {
	r := must(receipt.Parse([]byte(w.final())))
	var path []string
	for _, h := range r.Proof.Path {
		path = append(path, h.String())
	}
	whole := map[string]any{"envelope": r.Statement, "body": r.Body, "authority": must(r.Authority.Format()),
		"checkpoint": r.Proof.Checkpoint, "index": fmt.Sprint(r.Proof.Index), "inclusion_path": path}
	for _, key := range append(slices.Sorted(maps.Keys(whole)), "Body") {
		for i, value := range []any{whole[key], nil, "", 2, "e30=", "e30K", []int{1}} {
			changed := maps.Clone(whole)
			changed[key] = value
			ts.add(fmt.Sprint("answer: ", key, i), string(must(json.Marshal(map[string]any{"receipt": changed}))), w.rootFile())
		}
	}
}

// tampered adds files that were changed after signing.
func (ts *trials) tampered(w *world) {
	file, keys := w.final(), w.rootFile()
	const stride = 31 // shorter than a hash, so every hash, key and signature is hit
	for i := 0; i < len(file); i += stride {
		b := []byte(file)
		b[i] ^= 1 << (i % 3)
		ts.add(fmt.Sprint("bit: in byte ", i), string(b), keys)
	}
	for _, line := range regexp.MustCompile(`— .*?\\n`).FindAllString(file, -1) {
		ts.add("signature line: without "+line[:40], strings.Replace(file, line, "", 1), keys)
		ts.add("signature line: twice "+line[:40], strings.Replace(file, line, line+line, 1), keys)
	}
	for i, s := range []string{
		"", "null", "\ufeff" + file, file + "\n", file[:len(file)-1], strings.ReplaceAll(file, "\n", "\r\n"),
		strings.Replace(file, `\nindex`, `\nextra AA==\nindex`, 1), strings.Replace(file, "index 2", "index 02", 1), strings.Replace(file, "index 2", "index 1", 1),
	} {
		ts.add(fmt.Sprint("form: ", i), s, keys)
	}
	for name, s := range variants(file) {
		ts.add("receipt: "+name, s, keys)
	}
	for name, s := range variants(strings.Join(strings.Fields(w.trustFile()), "")) {
		ts.add("trust: "+name, file, s)
	}
}

// outsideWitnesses adds a lone log's receipts with every set of cosignatures and with forged ones, and policies that break a rule.
func (ts *trials) outsideWitnesses(w *world) {
	lines, file := w.policy(), w.seenBy(0b1111)
	keys := w.trustWith(lines)
	for bits := range 16 {
		ts.add(fmt.Sprintf("policy: signed by %04b", bits), w.seenBy(bits), keys)
	}
	for i, line := range regexp.MustCompile(`— .*?\\n`).FindAllString(file, -1) {
		at := len(line) - 20
		forged := line[:at] + map[bool]string{true: "B", false: "A"}[line[at] == 'A'] + line[at+1:]
		ts.add(fmt.Sprint("policy: forged line ", i), strings.Replace(file, line, forged, 1), keys)
		ts.add(fmt.Sprint("policy: repeated line ", i), strings.Replace(file, line, line+line, 1), keys)
	}
	text, first := strings.Join(lines, "\n"), w.Root.Witnesses[0].Key.Key()
	cosigner := func(name string, key []byte) string {
		return checkpoint.FormatVKey(must(checkpoint.NewVKey(name, checkpoint.TypeEd25519Cosignature, key)))
	}
	more := func(n int) (s string) {
		for i := range n {
			s += fmt.Sprintf("witness x%d %s\n", i, cosigner(fmt.Sprint("x", i), alliancetest.Public(fmt.Sprint("x", i))))
		}
		return s + "group others"
	}
	for _, change := range [][2]string{
		{"quorum both", "quorum none"}, {"quorum both", "quorum w0"}, {"quorum both", "quorum w9"}, {"\nquorum both", ""},
		{"quorum both", "quorum both\nquorum both"}, {"quorum both", "quorum  both"}, {"quorum both", "quorum both\n"}, {"quorum both", "quorum\tboth"},
		{"others 2", "others 0"}, {"others 2", "others 02"}, {"others 2", "others 4"}, {"others 2", "others any"}, {"others 2", "others 3"},
		{"w1 w2 w3", "w1 w1 w1"}, {"w1 w2 w3", "w0 w2 w3"}, {"w1 w2 w3", "w1 w2 both"}, {"w1 w2 w3", "w1  w2 w3"},
		{"w3", "none"}, {"w3", "w2"}, {"w3", "é"}, {"w3", "#"}, {"both", "others"},
		{lines[0], lines[0] + " https://a.example"}, {lines[0], "# a comment\n" + lines[0]}, {lines[0], "log " + w.log.City.Entry.GetLogVkeys()[0] + "\n" + lines[0]},
		{"quorum", "witness late " + cosigner("late", alliancetest.Public("late")) + "\nquorum"},
		{"group others", "witness twin " + cosigner("twin", first.Key) + "\ngroup others"},
		{"group others", "witness namesake " + cosigner(first.Name, alliancetest.Public("namesake")) + "\ngroup others"},
		{"group others", "witness officer " + cosigner("officer", alliancetest.Public(city+" officer-1")) + "\ngroup others"},
		{"group others", more(10)}, {"group others", more(11)},
	} {
		changed := regexp.MustCompile(`(?m)(^|\b)`+regexp.QuoteMeta(change[0])+`( |$)`).ReplaceAllString(text, change[1]+"$2")
		if changed == text {
			w.t.Fatalf("the policy has no %q", change[0])
		}
		ts.add(fmt.Sprintf("policy: %q", change), file, w.trustWith(strings.Split(changed, "\n")))
	}
	for name, s := range variants(strings.NewReplacer("\n", "", `": `, `":`, "  ", "").Replace(keys)) {
		if strings.HasPrefix(name, "witness_policy") {
			ts.add("policy: "+name, file, s)
		}
	}
}

// mldsaWitness gives the first witness, without whom there is no quorum, an ML-DSA-44 key too.
func (ts *trials) mldsaWitness(w *world) {
	classical := w.Root.Witnesses[0].Key.Key()
	signer := must(checkpoint.NewSigner(classical.Name, checkpoint.TypeMLDSA44, must(mldsa.GenerateKey(mldsa.MLDSA44()))))
	head, vkey := w.head(), checkpoint.FormatVKey(signer.Key())
	text := must(checkpoint.ParseNote(head)).Text
	line := func(text string) []byte {
		return must(checkpoint.FormatSignatures([]checkpoint.Signature{must(signer.Sign(text, w.Now))}))
	}
	// Whatever both sides answer, it must be this.
	add := func(name, want string, policy []string, note ...[]byte) {
		ts.add("ML-DSA witness: "+name, w.receipt(slices.Concat(note...), nil), w.trustWith(policy))
		c := (*ts)[len(*ts)-1]
		if got := c.checker().answer(c.Receipt); got != want {
			w.t.Errorf("ML-DSA witness, %s: Go answers %s, want %s", name, got, want)
		}
	}
	naming := func(vkey string) []string { return slices.Concat([]string{"witness w0 " + vkey}, w.policy()[1:]) }
	alone := w.head(w.Cities[w.Root.Witnesses[0].Member])
	add("both lines", "true", naming(vkey), head, line(text))
	add("both lines, the policy names Ed25519", "true", w.policy(), head, line(text))
	add("only its Ed25519 line", "untold", naming(vkey), head)
	add("both lines and no other witness", "untold", naming(vkey), alone, line(text))
	add("the line twice", "false", naming(vkey), head, line(text), line(text))
	add("the line of another head", "false", naming(vkey), head, line(strings.Replace(text, "\n3\n", "\n4\n", 1)))
	add("both keys in the policy", "bad keys", []string{w.policy()[0], "witness twin " + vkey, "group g 2 w0 twin", "quorum g"}, alone, line(text))
	for i, own := range w.log.City.Entry.GetLogVkeys() {
		add(fmt.Sprint("the log's own key ", i), "bad keys", naming(own), head)
	}
}

// signedByCity adds entries that a city's door would refuse, but its operator can append.
func (ts *trials) signedByCity(w *world) {
	const body = `{"attachments":[{"size":5}],"deployment":{"data_uses":["use/1"],"sites":[{"point":{"latitude_e7":-1}}],"status":"STATUS_PILOT"},` +
		`"nonce":"AAAA","source":{"reader":1}}`
	type appended struct{ name, body string }
	var all []appended
	for schema := range int64(declaration.Schema + 1) {
		for name, s := range variants(body) {
			w.log.SayRaw([]byte(s), schema+1, "officer-1", func(*declaration.Statement) {})
			all = append(all, appended{fmt.Sprintf("body: schema %d, %s", schema+1, name), s})
		}
	}
	state := func(name string, e *declaration.Envelope) {
		w.log.Append(e.Format())
		all = append(all, appended{"statement: " + name, string(w.log.FileOf(2))})
	}
	payload, officer := must(declaration.ParseEnvelope(w.log.Entries[2])).Payload, alliancetest.Key(city+" officer-1")
	for _, schema := range []string{`"schema":1`, `"schema":99`} {
		for name, s := range variants(strings.Replace(string(payload), `"schema":1`, schema, 1)) {
			state(schema+", "+name, must(declaration.Sign(declaration.PayloadType, []byte(s), officer)))
		}
	}
	state("another type", must(declaration.Sign("text/plain", payload, officer)))
	state("also by a stranger", must(declaration.Sign(declaration.PayloadType, payload, officer, alliancetest.Key("stranger"))))
	forged := must(declaration.Sign(declaration.PayloadType, payload, officer))
	forged.Signatures[0].Sig[0] ^= 1
	state("a wrong signature", forged)
	forged.Signatures[0].Sig = vectors.SignWithNeutralPoint(officer, forged.PAE())
	state("a signature of small order", forged)
	// An entry is judged by the same code with and without an alliance. Without witnesses and
	// ML-DSA, a trial checks two signatures instead of a dozen.
	trust := must(receipt.TrustIn(w.Roster.Member(city)))
	trust.Log = trust.Log[:1]
	head, keys := must(checkpoint.OnlyBy(w.head(), trust.Log[0].Key())), string(must(trust.Format()))
	for i, e := range all {
		ts.add(e.name, w.file(uint64(3+i), e.body, head, nil), keys)
	}
}

// signedByWitnesses adds standings that no honest registry has.
func (ts *trials) signedByWitnesses(w *world) {
	w.stopOfficer()
	w.end(3)
	w.Put(w.log.City.TwoRoots(w.t, 1))
	head := w.head()
	for name, s := range variants(string(must(w.Roster.Member(city).Format()))) {
		ts.add("standing: "+name, w.receipt(head, w.vouchFor(s)), w.rootFile())
	}
}

// signedByHolders adds second versions of root.json that break a rule, and one that strangers signed.
func (ts *trials) signedByHolders(w *world) {
	file, first := w.final(), w.rootFile()
	add := func(name, next string) {
		*ts = append(*ts, trial{Name: "root: " + name, Receipt: []byte(file), Keys: next, Before: first})
	}
	add("by other holders", usurped(w))
	w.Next(func(d *root.Draft) {
		d.Terms.Name = `<Cities> & "towns" \ 市`
		other := must(checkpoint.NewVKey(w.Root.Witnesses[0].MirrorKey.Key().Name, checkpoint.TypeEd25519Cosignature, alliancetest.Public("other mirror")))
		d.Terms.Witnesses[0].Mirror, d.Terms.WitnessesSince = checkpoint.FormatVKey(other), d.Version
		d.Terms.Heads = []root.Head{{Origin: "busan.example/log", Size: 7, Root: make([]byte, 32)}}
	})
	_, signed, _ := strings.Cut(strings.TrimSuffix(w.rootFile(), "}"), `"signed":`)
	add("by too few", signRoot(signed, "root 1", "root 2"))
	for name, s := range variants(signed) {
		add(name, signRoot(s, "root 1", "root 2", "root 3"))
	}
}

// usurped returns a next version of root.json that only its own new holders signed.
func usurped(w *world) string {
	d := alliancetest.NextDraft(w.Root)
	d.Keys, d.Threshold = []ed25519.PublicKey{alliancetest.Public("thief 1"), alliancetest.Public("thief 2")}, 2
	return string(must(alliancetest.SignRoot(w.t, w.Root, d, "thief 1", "thief 2").Format()))
}

// signRoot signs any text as the signed part of root.json.
func signRoot(signed string, holders ...string) string {
	payload, _ := cjson.EncodeCanonical(json.RawMessage(signed)) // what has no canonical form gets wrong signatures
	var lines []string
	for _, name := range holders {
		id := alliancetest.Sum(fmt.Appendf(nil, `{"keytype":"ed25519","keyval":{"public":"%x"},"scheme":"ed25519"}`, alliancetest.Public(name)))
		lines = append(lines, fmt.Sprintf(`{"keyid":"%x","sig":"%x"}`, id, ed25519.Sign(alliancetest.Key(name), payload)))
	}
	slices.Sort(lines)
	return `{"signatures":[` + strings.Join(lines, ",") + `],"signed":` + signed + "}"
}

// variants returns a JSON text, and the text with one member removed, repeated, renamed or given another value.
// Of members with the same name it changes the first.
func variants(s string) map[string]string {
	out := map[string]string{"unchanged": s}
	for _, at := range slices.Backward(regexp.MustCompile(`[{,\n]"(\w{1,40})":`).FindAllStringSubmatchIndex(s, -1)) {
		var raw json.RawMessage
		if json.NewDecoder(strings.NewReader(s[at[1]:])).Decode(&raw) != nil {
			continue
		}
		name, value := s[at[2]:at[3]], string(raw)
		before, key, after := s[:at[0]+1], s[at[0]+1:at[1]], s[at[1]+len(value):]
		out[name+" removed"] = strings.NewReplacer(",,", ",", "{,", "{", ",}", "}").Replace(before + after)
		out[name+" repeated"] = before + key + value + "," + key + value + after
		out[name+" and an unknown member"] = before + key + value + `,"` + name + `0":1` + after
		others := []string{"null", "[" + value + "]"}
		switch value[0] {
		case '"':
			others = append(others, `""`, "1", `"NEW"`, value[:len(value)-1]+`a"`)
		case '[', '{':
			others = append(others, "[]", "{}", `"a"`)
		default:
			others = append(others, "0", "2", "-1", "4294967296", "9007199254740992", value+".0", `"`+value+`"`)
		}
		for i, other := range others {
			out[fmt.Sprintf("%s, %d: %.20s", name, i, other)] = before + key + other + after
		}
	}
	return out
}
