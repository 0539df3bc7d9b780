package withholding

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"

	"google.golang.org/protobuf/proto"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/ground/textfile"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// MaxFields is how many fields one body may withhold or reveal. Further ones are ignored.
const MaxFields = 20

const saltSize = 16

func listed[T any](all []T) []T { return all[:min(len(all), MaxFields)] }

// FileName returns the name of the officer's file that has a hash.
func FileName(hash []byte) string { return fmt.Sprintf("withheld-%.8x.secret", hash) }

// formatSecret returns the six lines for a field that has a value.
func formatSecret(f *Field, subject string, r *declarationv1.Revealed) ([]byte, error) {
	alone := &declarationv1.Body{}
	f.parentIn(alone).Set(f.last(), f.parent.Get(f.last()))
	value, err := declaration.FormatBody(alone)
	return fmt.Appendf(nil, "cityproof-withheld/v1\n%x\n%s\n%d\n%s\n%s\n", r.GetSalt(), subject, r.GetWithheldIn(), r.GetFieldPath(), value), err
}

// Pending reports whether an entry of Body.withheld has no hash yet. Its value is then still in the body.
func Pending(w *declarationv1.Withheld) bool { return len(w.GetSaltedSha256()) == 0 }

// Hide returns a copy of body in which hashes replace the pending values. It also returns the secrets by file name;
// without them nobody can reveal the values.
func Hide(body *declarationv1.Body, subject declaration.Subject, revision uint32, random io.Reader) (*declarationv1.Body, map[string][]byte, error) {
	body, secrets := proto.CloneOf(body), map[string][]byte{}
	for _, w := range body.GetWithheld() {
		if !Pending(w) {
			continue
		}
		f := Find(body, w.GetFieldPath())
		if !f.hasValue() {
			return nil, nil, fmt.Errorf("%q has no value that may be withheld", w.GetFieldPath())
		}
		r := &declarationv1.Revealed{FieldPath: w.FieldPath, WithheldIn: &revision, Salt: make([]byte, saltSize)}
		if _, err := io.ReadFull(random, r.Salt); err != nil {
			return nil, nil, fmt.Errorf("making a salt: %w", err)
		}
		secret, err := formatSecret(f, subject.String(), r)
		if err != nil {
			return nil, nil, err
		}
		sum := sha256.Sum256(secret)
		w.SaltedSha256, secrets[FileName(sum[:])] = sum[:], secret
		f.hide(body)
	}
	return body, secrets, nil
}

// hide takes the field's value out of its body, and for good the cells that speak of it.
func (f *Field) hide(body *declarationv1.Body) {
	f.parent.Clear(f.last())
	declaration.DropWords(body, func(c declaration.Cell) bool { return c.IsWithheld(body) })
}

// Preview is like Hide with hashes of zeros. It leaves what can't be withheld for the publication rules to refuse.
func Preview(body *declarationv1.Body) *declarationv1.Body {
	body = proto.CloneOf(body)
	for _, w := range body.GetWithheld() {
		if f := Find(body, w.GetFieldPath()); Pending(w) && f.hasValue() {
			w.SaltedSha256 = make([]byte, sha256.Size)
			f.hide(body)
		}
	}
	return body
}

// Reveal puts a withheld value back into body, with its salt. read returns the officer's file with a name.
func Reveal(body *declarationv1.Body, path string, read func(name string) ([]byte, error)) error {
	i, f := indexOf(body, path), Find(body, path)
	if i < 0 || f == nil {
		return errors.New("the record does not withhold this field")
	}
	hash := body.Withheld[i].GetSaltedSha256()
	secret, err := read(FileName(hash))
	if err != nil {
		return fmt.Errorf("reading the value: %w", err)
	}
	secret = textfile.Lines(secret)
	lines := strings.Split(string(secret), "\n")
	if sum := sha256.Sum256(secret); !bytes.Equal(sum[:], hash) || len(lines) != 7 {
		return fmt.Errorf("%s does not match the published hash", FileName(hash))
	}
	salt, badSalt := hex.DecodeString(lines[1])
	revision, badRevision := strconv.ParseUint(lines[3], 10, 32)
	alone, badValue := declaration.ParseBody([]byte(lines[5]))
	if cmp.Or(badSalt, badRevision, badValue) != nil || lines[4] != path || !f.parentIn(alone).Has(f.last()) {
		return fmt.Errorf("%s holds no value of this field", FileName(hash))
	}
	f.parent.Set(f.last(), f.parentIn(alone).Get(f.last()))
	body.Withheld = slices.Delete(body.Withheld, i, i+1)
	body.Revealed = append(body.Revealed, &declarationv1.Revealed{FieldPath: &path, WithheldIn: new(uint32(revision)), Salt: salt})
	return nil
}

func indexOf(body *declarationv1.Body, path string) int {
	return slices.IndexFunc(listed(body.GetWithheld()), func(w *declarationv1.Withheld) bool { return w.GetFieldPath() == path })
}

// Verify checks that the value which body reveals by r has the hash in earlier, another revision of the subject.
func Verify(subject declaration.Subject, earlier, body *declarationv1.Body, r *declarationv1.Revealed) error {
	i, f := indexOf(earlier, r.GetFieldPath()), Find(body, r.GetFieldPath())
	if i < 0 {
		return errors.New("the field was not withheld")
	}
	if !f.hasValue() || len(r.GetSalt()) != saltSize {
		return errors.New("the value or its salt is missing")
	}
	secret, err := formatSecret(f, subject.String(), r)
	if sum := sha256.Sum256(secret); err != nil || !bytes.Equal(sum[:], earlier.Withheld[i].GetSaltedSha256()) {
		return errors.New("the value does not match the hash")
	}
	return nil
}
