package desk

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"slices"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/interview"
)

// signing is the data of the form that asks for the passphrase.
type signing struct {
	Seal   string
	Locked bool
	Wrong  bool
}

// seal identifies all that the officer is shown before signing.
func (f *file) seal() string {
	sum := sha256.New()
	sum.Write(f.content)
	for _, d := range f.Batch.Signed() {
		body, _ := proto.MarshalOptions{Deterministic: true}.Marshal(d.Body) // The texts were read as UTF-8.
		_, _ = fmt.Fprintln(sum, d.Operation, d.Target, d.Provenance, d.EffectiveOn, len(body))
		sum.Write(body)
	}
	for _, d := range f.Batch.Drafts {
		for _, name := range d.References() {
			for _, r := range f.Batch.City().Called(name) {
				sum.Write(r.Leaf[:])
			}
		}
	}
	return hex.EncodeToString(sum.Sum(nil))
}

func (v *visit) signing(seal string) *signing {
	locked, err := v.desk.opts.Office.Locked()
	if err != nil {
		v.Trouble = v.troubleOf("desk.error.key", err)
		return nil
	}
	return &signing{Seal: seal, Locked: locked}
}

// sign signs and sends the draft, if it is still the one that the page showed. It reports whether the draft is signed now,
// even if it has not reached the log. s is nil if the draft can't be signed.
func (f *file) sign(s *signing) (signed bool, err error) {
	if s == nil || f.r.PostFormValue("seal") != s.Seal {
		f.Trouble = &trouble{Text: f.Say("desk.error.changed")}
		return false, nil
	}
	shown, err := f.Batch.Numbered()
	if err != nil {
		return false, err
	}
	published := f.publish(f.name, f.content, shown, s)
	return published || f.desk.exists(f.name+extPending), nil
}

// publish signs and sends a draft, and reports whether it is in the log. If not, it says why in Trouble or in s.
func (v *visit) publish(name string, content []byte, shown []*draft.Draft, s *signing) bool {
	const patience = 10 * time.Minute
	ctx, cancel := context.WithTimeout(context.WithoutCancel(v.r.Context()), patience) // Closing the page must not stop it halfway.
	defer cancel()
	d := v.desk
	final, err := d.opts.Office.Publish(ctx, d.path(name+extDraft), content, shown, v.r.PostFormValue("passphrase"))
	d.known.at = time.Time{}
	if d.isPublished(name) {
		d.final[name] = final
	}
	if s.Wrong = errors.Is(err, ErrPassphrase); err != nil && !s.Wrong && !errors.Is(err, ErrWaiting) {
		v.Trouble = v.troubleOf("desk.error.refused", err)
	}
	return d.isPublished(name)
}

// checkReceipt returns an error unless the city's log has what a draft says. A receipt beside the draft may be another record's.
func (v *visit) checkReceipt(name string) error {
	f, err := v.open(name, atOnce)
	switch {
	case v.Offline() != nil:
		return fmt.Errorf("the draft has a receipt, but the node does not answer, so look under Published later: %w", v.Offline())
	case err != nil || slices.ContainsFunc(f.Batch.Signed(), f.isUnpublished):
		return fmt.Errorf("nothing was signed: the file %s%s is not this draft's receipt, so remove it", name, extReceipt)
	}
	return nil
}

func (f *file) isUnpublished(d *draft.Draft) bool {
	city := f.Batch.City()
	if d.Target == "" && d.Nickname() == "" { // Only its name can find such a record.
		return !slices.ContainsFunc(city.Records, func(r interview.Record) bool {
			return r.Stands() && r.Statement.Subject.Kind == d.Kind() && slices.Equal(f.Batch.Name(r.Body), f.Batch.Name(d.Body))
		})
	}
	r := city.Find(cmp.Or(d.Target, d.Nickname()))
	return r == nil || d.Operation == declaration.Amend || r.Stands() == (d.Operation == declaration.Withdraw)
}
