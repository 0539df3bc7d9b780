package changes

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"slices"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// MaxNamesakes is among how many withdrawn records of one name a record's predecessor is sought.
const MaxNamesakes = 8

// NameKey stands for a record's kind and name, whatever the name's case and spacing. Two records
// have the same name if they have the same key. It is "name/use/" and the first 16 bytes of the
// SHA-256 of declaration.NormalName in hex. Nodes store these keys, so their form must not change.
type NameKey string

func nameKey(kind declaration.Kind, name string) NameKey {
	normal := declaration.NormalName(name)
	if normal == "" {
		return ""
	}
	sum := sha256.Sum256([]byte(normal))
	return NameKey("name/" + kind.Prefix() + "/" + hex.EncodeToString(sum[:16]))
}

// KeyOf returns the key under which a record is found: that of its name in the body's own language.
// It returns "" for a record without a name, and for nil.
func KeyOf(body *declarationv1.Body) NameKey {
	kind, _ := declaration.KindOf(body)
	texts := declaration.Name(body).GetTexts()
	if len(texts) == 0 {
		return ""
	}
	own := slices.IndexFunc(texts, func(t *declarationv1.Text) bool { return t.GetLang() == body.GetLanguage() })
	return nameKey(kind, texts[max(own, 0)].GetValue()) // Only a hostile node lets in a text without it.
}

// KeysOf returns the distinct keys of a record's name in all of its languages.
func KeysOf(body *declarationv1.Body) (keys []NameKey) {
	kind, _ := declaration.KindOf(body)
	for _, t := range first(declaration.Name(body).GetTexts(), maxLanguages) {
		if key := nameKey(kind, t.GetValue()); key != "" && !slices.Contains(keys, key) {
			keys = append(keys, key)
		}
	}
	return keys
}

// Sought returns the names under which a revision may continue a withdrawn record. A copy continues
// none, because an observer's log holds many organisations, whose records often share a name.
func Sought(s *declaration.Statement, body *declarationv1.Body) []NameKey {
	if !Owns(s) {
		return nil
	}
	return KeysOf(body)
}

// Withdrawals answers History.Namesakes from memory. The zero value is empty.
type Withdrawals struct {
	keys  map[declaration.Subject]NameKey
	byKey map[NameKey][]withdrawal // in the order of the log
}

type withdrawal struct {
	index   uint64
	subject declaration.Subject
}

// Note takes a record's newest revision, which stands at an index of the log. Records may come in
// any order. A revision that is no withdrawal, or has no body, takes its record off the list.
func (w *Withdrawals) Note(index uint64, s *declaration.Statement, body *declarationv1.Body) {
	if key, ok := w.keys[s.Subject]; ok {
		w.byKey[key] = slices.DeleteFunc(w.byKey[key], func(x withdrawal) bool { return x.subject == s.Subject })
		delete(w.keys, s.Subject)
	}
	if s.Operation != declaration.Withdraw {
		return
	}
	key := KeyOf(body)
	if key == "" {
		return
	}
	if w.keys == nil {
		w.keys = map[declaration.Subject]NameKey{}
		w.byKey = map[NameKey][]withdrawal{}
	}
	at, _ := slices.BinarySearchFunc(w.byKey[key], index, func(x withdrawal, i uint64) int { return cmp.Compare(x.index, i) })
	w.keys[s.Subject] = key
	w.byKey[key] = slices.Insert(w.byKey[key], at, withdrawal{index, s.Subject})
}

// Namesakes implements that method of History. The key includes the kind.
func (w *Withdrawals) Namesakes(_ declaration.Kind, key NameKey) (out []declaration.Subject) {
	for _, x := range slices.Backward(w.byKey[key]) {
		out = append(out, x.subject)
	}
	return out
}
