package authority_test

import (
	"bytes"
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/base64"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"testing"
)

// TestStepsOfFormat follows FORMAT.md with SHA-256 and Ed25519 alone, as a browser can, and finds what Verify finds.
func TestStepsOfFormat(t *testing.T) {
	a := found(t, 6)
	v, err := a.Root.Format()
	if err != nil {
		t.Fatal(err)
	}
	b := text(t, a, a.Witnesses()[:5]...)
	if err := steps(b, v); err != nil {
		t.Fatalf("a true authority: %v", err)
	}
	if err := steps(text(t, a, a.Witnesses()[:4]...), v); err == nil {
		t.Error("four of six witnesses are enough")
	}
	for i := 0; i < len(b); i += 7 {
		b[i] ^= 1
		theirs := steps(b, v)
		if _, ours := verify(b, a.Root); (ours == nil) != (theirs == nil) {
			t.Errorf("byte %d changed: Verify = %v, by the steps %v", i, ours, theirs)
		}
		b[i] ^= 1
	}
}

// steps checks an authority by root.json. The comments have the numbers of FORMAT.md.
func steps(text, v []byte) error {
	var a struct {
		Registry, Entry, Standing string
		Path                      [][]byte
		StandingPath              [][]byte `json:"standing_path"`
		Place, Members            string
	}
	var root struct {
		Signed struct {
			Cityproof struct {
				Quorum    int
				Registry  struct{ VKeys []string }
				Witnesses []struct{ Witness string }
			}
		}
	}
	if err := errors.Join(json.Unmarshal(text, &a), json.Unmarshal(v, &root)); err != nil {
		return err
	}
	terms := root.Signed.Cityproof
	body, sigs, _ := strings.Cut(a.Registry, "\n\n") // 1
	body += "\n"
	origin, key := parse(terms.Registry.VKeys[0])
	lines := strings.Split(body, "\n")
	sig := line(sigs, terms.Registry.VKeys[0])
	if len(lines) != 4 || lines[0] != origin || len(sig) != 64 || !ed25519.Verify(key, []byte(body), sig) { // 2
		return errors.New("the registry did not sign it")
	}
	signed := 0
	for _, w := range terms.Witnesses { // 3
		_, key := parse(w.Witness)
		sig := line(sigs, w.Witness)
		if sig == nil {
			continue
		}
		if len(sig) != 72 || !ed25519.Verify(key, fmt.Appendf(nil, "cosignature/v1\ntime %d\n%s", binary.BigEndian.Uint64(sig), body), sig[8:]) {
			return errors.New("a cosignature fails")
		}
		signed++
	}
	n, err := strconv.ParseUint(lines[1], 10, 63)
	if err != nil || n < 1 || signed < terms.Quorum {
		return fmt.Errorf("size %q, signed by %d", lines[1], signed)
	}
	root1, err := base64.StdEncoding.Strict().DecodeString(lines[2])
	if err != nil || !leads([]byte(a.Entry), n-1, n, a.Path, root1) { // 4
		return errors.New("the entry is not the last")
	}
	entry := strings.Split(a.Entry, "\n") // 5
	if len(entry) != 4 || entry[0] != "cityproof/registry/v1" {
		return errors.New("no entry of a registry")
	}
	roster, err := base64.StdEncoding.Strict().DecodeString(entry[2])
	place, err1 := strconv.ParseUint(a.Place, 10, 63)
	members, err2 := strconv.ParseUint(a.Members, 10, 63)
	if err := errors.Join(err, err1, err2); err != nil {
		return err
	}
	if !leads([]byte(a.Standing), place, members, a.StandingPath, roster) { // 6
		return errors.New("the standing is not in the roster")
	}
	return nil
}

// parse takes a vkey apart.
func parse(vkey string) (name string, key ed25519.PublicKey) {
	parts := strings.SplitN(vkey, "+", 3)
	raw, _ := base64.StdEncoding.DecodeString(parts[2])
	return parts[0], raw[1:]
}

// line finds what a key signed, without the key's ID; nil if there is no line by it.
func line(sigs, vkey string) []byte {
	name, key := parse(vkey)
	raw, _ := base64.StdEncoding.DecodeString(strings.SplitN(vkey, "+", 3)[2])
	id := sha256.Sum256(append([]byte(name+"\n"), append(raw[:1:1], key...)...))
	for l := range strings.Lines(sigs) {
		f := strings.Split(strings.TrimSuffix(l, "\n"), " ")
		if len(f) != 3 || f[0] != "—" || f[1] != name {
			continue
		}
		if b, err := base64.StdEncoding.Strict().DecodeString(f[2]); err == nil && len(b) > 4 && bytes.Equal(b[:4], id[:4]) {
			return b[4:]
		}
	}
	return nil
}

// leads reports whether a leaf leads to a root.
func leads(leaf []byte, i, n uint64, path [][]byte, root []byte) bool {
	if i >= n {
		return false
	}
	last, r := n-1, hash([]byte{0}, leaf)
	for _, p := range path {
		if last == 0 {
			return false
		}
		if i%2 == 1 || i == last {
			r = hash([]byte{1}, p, r)
			for i%2 == 0 && i > 0 {
				i, last = i/2, last/2
			}
		} else {
			r = hash([]byte{1}, r, p)
		}
		i, last = i/2, last/2
	}
	return last == 0 && bytes.Equal(r, root)
}

func hash(parts ...[]byte) []byte {
	sum := sha256.Sum256(bytes.Join(parts, nil))
	return sum[:]
}
