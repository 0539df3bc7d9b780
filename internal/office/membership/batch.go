package membership

import (
	"bytes"
	"crypto"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"slices"

	"google.golang.org/protobuf/proto"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/root"
)

// Batch is what the root holders sign for a host that has lost its disk: a version of root.json, and
// an act with new node keys for each log that it runs.
type Batch struct {
	Root    *root.Root
	Changes []Change
}

// Change is an act of a Batch. Before holds the act that it follows, so that a holder without a
// network can see what changes. Only its payload counts.
type Change struct {
	Before *act.Act
	Paper  *Paper
}

// MaxBatch is the most bytes of a batch's file.
const MaxBatch = 64 << 20

// batchFile is JSON with the texts of the files. Each change is the act before, and then the new one.
type batchFile struct {
	Version int         `json:"cityproof_batch"`
	Root    string      `json:"root"`
	Changes [][2]string `json:"changes"`
}

// IsBatch reports whether a file begins like a batch.
func IsBatch(file []byte) bool { return bytes.HasPrefix(file, []byte(`{"cityproof_batch":`)) }

// Format returns the batch's file.
func (b *Batch) Format() ([]byte, error) {
	version, err := b.Root.Format()
	if err != nil {
		return nil, err
	}
	file := batchFile{Version: 1, Root: string(version)}
	for _, c := range b.Changes {
		file.Changes = append(file.Changes, [2]string{string(c.Before.Format()), string(c.Paper.Signed.Format())})
	}
	return json.Marshal(file)
}

// ParseBatch refuses any act that changes more than a node's keys, or that is about a log which the
// registry's operator does not run. Nobody would notice it among hundreds.
func ParseBatch(text []byte) (*Batch, error) {
	var file batchFile
	if err := json.Unmarshal(text, &file); err != nil || file.Version != 1 {
		return nil, errors.Join(errors.New("it is damaged, or needs a newer program"), err)
	}
	v, err := root.Parse([]byte(file.Root))
	if err != nil {
		return nil, err
	}
	b := &Batch{Root: v}
	for _, pair := range file.Changes {
		before, err := act.Parse([]byte(pair[0]))
		if err != nil {
			return nil, err
		}
		change, err := act.Parse([]byte(pair[1]))
		if err != nil {
			return nil, err
		}
		if !changesOnlyNodeKeys(before, change) || change.Member.Entry.GetOperator() != v.Terms.Registry.Operator {
			return nil, fmt.Errorf("its act about %s does more than give the host's node new keys", change.Member.ID())
		}
		if len(b.Changes) > 0 && change.Message.GetReason() != b.Reason() {
			return nil, fmt.Errorf("its act about %s gives another reason than the others", change.Member.ID())
		}
		b.Changes = append(b.Changes, Change{before, &Paper{What: change.Message, Signed: change}})
	}
	return b, nil
}

// Reason returns the one that all its acts give.
func (b *Batch) Reason() string {
	if len(b.Changes) == 0 {
		return ""
	}
	return b.Changes[0].Paper.What.GetReason()
}

func changesOnlyNodeKeys(before, change *act.Act) bool {
	want, got := proto.CloneOf(before.Member.Entry), change.Member.Entry
	want.LogVkeys, want.WitnessVkey, want.MirrorVkey = got.LogVkeys, got.WitnessVkey, got.MirrorVkey
	return change.Kind() == act.Change && change.Previous == before.Hash() && proto.Equal(want, got)
}

// Sign adds a root holder's signatures to all of it. prev is the version before the batch's.
func (b *Batch) Sign(prev *root.Root, holder crypto.Signer) error {
	v, err := b.Root.Sign(prev, holder)
	if err != nil {
		return err
	}
	b.Root = v
	for _, c := range b.Changes {
		if err := c.Paper.Sign([]crypto.Signer{holder}); err != nil {
			return err
		}
	}
	return nil
}

// Fingerprint covers all that the holders sign, and does not change as they do.
func (b *Batch) Fingerprint() root.Hash {
	all := slices.Clone(b.Root.ID[:])
	for _, c := range b.Changes {
		hash := c.Paper.Signed.Hash()
		all = append(all, hash[:]...)
	}
	return sha256.Sum256(all)
}
