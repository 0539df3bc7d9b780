package spec

import (
	"crypto"
	"crypto/ed25519"
	"crypto/mldsa"
	"crypto/sha256"
	"crypto/sha512"
	"encoding/base64"
	"encoding/binary"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"math/big"
	"slices"
	"strings"
	"time"

	"filippo.io/edwards25519"
	"github.com/transparency-dev/merkle/rfc6962"
	"github.com/transparency-dev/merkle/testonly"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
)

type object = map[string]any

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// canonical is enough for texts without U+2028 and U+2029.
func canonical(v any) string {
	var b strings.Builder
	e := json.NewEncoder(&b)
	e.SetEscapeHTML(false)
	must(0, e.Encode(v))
	return strings.TrimSpace(b.String())
}

func parse(text string) (o object) {
	must(0, json.Unmarshal([]byte(text), &o))
	return o
}

func replace(text, from, to string) string {
	if !strings.Contains(text, from) {
		panic("there is no " + from)
	}
	return strings.Replace(text, from, to, 1)
}

var b64 = base64.StdEncoding.EncodeToString

func sum(text string) []byte { h := sha256.Sum256([]byte(text)); return h[:] }

func leaf(entry string) []byte { return sum("\x00" + entry) }

func treeOf(entries ...string) *testonly.Tree {
	tree := testonly.New(rfc6962.DefaultHasher)
	for _, e := range entries {
		tree.AppendData([]byte(e))
	}
	return tree
}

// sign makes an Ed25519 signature by the key with a name. A suffix after "!" harms it.
func sign(name, message string) []byte {
	name, harm, _ := strings.Cut(name, "!")
	key := alliancetest.Key(name)
	sig := ed25519.Sign(key, []byte(message))
	switch harm {
	case "forged":
		return ed25519.Sign(key, []byte(message+"?"))
	case "small": // With the neutral point as R, the equation holds all the same.
		r, seed := edwards25519.NewIdentityPoint().Bytes(), sha512.Sum512(key.Seed())
		k := sha512.Sum512(slices.Concat(r, key[32:], []byte(message)))
		s := must(edwards25519.NewScalar().SetUniformBytes(k[:]))
		return append(r, s.Multiply(s, must(edwards25519.NewScalar().SetBytesWithClamping(seed[:32]))).Bytes()...)
	case "large":
		order, _ := new(big.Int).SetString("1000000000000000000000000000000014def9dea2f79cd65812631a5cf5d3ed", 16)
		slices.Reverse(sig[32:])
		order.Add(order, new(big.Int).SetBytes(sig[32:])).FillBytes(sig[32:])
		slices.Reverse(sig[32:])
	}
	return sig
}

func public(name string) []byte {
	name, _, _ = strings.Cut(name, "!")
	return alliancetest.Public(name)
}

// line is a signature line of a note, yet to be made.
type line struct {
	name, key string
	kind      byte
	at        time.Time
}

func (l line) postQuantum() *mldsa.PrivateKey {
	name, _, _ := strings.Cut(l.key, "!")
	return must(mldsa.NewPrivateKey(mldsa.MLDSA44(), sum("cityproof test key "+name+" ml-dsa-44")))
}

func (l line) typed() (id, key []byte) {
	if key = public(l.key); l.kind == 6 {
		key = l.postQuantum().PublicKey().Bytes()
	}
	key = append([]byte{l.kind}, key...)
	return sum(l.name + "\n" + string(key))[:4], key
}

func vkeys(lines ...line) (all []string) {
	for _, l := range lines {
		id, key := l.typed()
		all = append(all, fmt.Sprintf("%s+%x+%s", l.name, id, b64(key)))
	}
	return all
}

func note(origin string, entries []string, lines ...[]line) string {
	hash := treeOf(entries...).Hash()
	text, out := fmt.Sprintf("%s\n%d\n%s\n", origin, len(entries), b64(hash)), "\n"
	number := func(n int64) []byte { return binary.BigEndian.AppendUint64(nil, uint64(n)) }
	for _, l := range slices.Concat(lines...) {
		id, _ := l.typed()
		sig := number(l.at.Unix())
		switch l.kind {
		case 1:
			sig = sign(l.key, text)
		case 4:
			sig = append(sig, sign(l.key, fmt.Sprintf("cosignature/v1\ntime %d\n%s", l.at.Unix(), text))...)
		default:
			_, harm, _ := strings.Cut(l.key, "!")
			message := fmt.Appendf(nil, "subtree/v1\n\x00%c%s%s%c%s%s%s%s%s", len(l.name), l.name, sig, len(origin), origin, number(0), number(int64(len(entries))), hash, harm)
			sig = append(sig, must(l.postQuantum().SignDeterministic(message, crypto.Hash(0)))...)
		}
		out += fmt.Sprintf("— %s %s\n", l.name, b64(append(id, sig...)))
	}
	return text + out
}

func proofFile(entries []string, index int, head string) string {
	text := fmt.Sprintf("c2sp.org/tlog-proof@v1\nindex %d\n", index)
	for _, hash := range must(treeOf(entries...).InclusionProof(uint64(index), uint64(len(entries)))) {
		text += b64(hash) + "\n"
	}
	return text + "\n" + head
}

func envelope(payloadType, payload string, signers ...string) string {
	var all []object
	for _, name := range signers {
		pae := fmt.Sprintf("DSSEv1 %d %s %d %s", len(payloadType), payloadType, len(payload), payload)
		all = append(all, object{"keyid": hex.EncodeToString(sum(string(public(name)))), "sig": sign(name, pae)})
	}
	slices.SortFunc(all, byKeyID)
	return canonical(object{"payload": []byte(payload), "payloadType": payloadType, "signatures": all})
}

func byKeyID(a, b object) int { return strings.Compare(a["keyid"].(string), b["keyid"].(string)) }

// signedPart returns the member "signed" of a version, as the file spells it.
func signedPart(d root.Draft) string {
	var file struct{ Signed json.RawMessage }
	must(0, json.Unmarshal(must(must(root.New(d)).Format()), &file))
	return string(file.Signed)
}

func rootFile(signed string, holders ...string) string {
	var all []object
	for _, name := range holders {
		key := object{"keytype": "ed25519", "scheme": "ed25519", "keyval": object{"public": hex.EncodeToString(public(name))}}
		all = append(all, object{"keyid": hex.EncodeToString(sum(canonical(key))), "sig": hex.EncodeToString(sign(name, canonical(parse(signed))))})
	}
	slices.SortFunc(all, byKeyID)
	return fmt.Sprintf(`{"signatures":%s,"signed":%s}`, canonical(all), signed)
}
