package absence

import (
	"context"
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/entry"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/proof"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// MaxSize limits the bytes of a proof's entries and bodies.
const MaxSize = 180 << 20

// ErrTooLarge means that a log does not fit into a proof.
var ErrTooLarge = errors.New("the log is too large for one file")

// Proof is a question with the part of a log that answers it.
type Proof struct {
	Term    string   `json:"term"`
	Word    string   `json:"word,omitempty"`  // what is searched for if Term is empty
	Rules   int      `json:"rules,omitempty"` // by which Word was sought
	Day     string   `json:"day"`
	Entries [][]byte `json:"entries"` // from index 0
	Bodies  [][]byte `json:"bodies"`
	// Consistency links the entries to the signed head.
	Consistency []proof.Hash `json:"consistency"`
}

// UnmarshalJSON implements json.Unmarshaler.
func (p *Proof) UnmarshalJSON(b []byte) error {
	var hashes [][]*byte // An array would also take fewer or more numbers.
	err := readMembers(b, map[string]any{
		"term": &p.Term, "word": &p.Word, "rules": &p.Rules, "day": &p.Day, "entries": &p.Entries, "bodies": &p.Bodies, "consistency": &hashes,
	})
	if err != nil {
		return err
	}
	p.Consistency = make([]proof.Hash, len(hashes))
	for i, numbers := range hashes {
		if len(numbers) != sha256.Size || slices.Contains(numbers, nil) {
			return fmt.Errorf("a hash in consistency does not have %d numbers", sha256.Size)
		}
		for j, number := range numbers {
			p.Consistency[i][j] = *number
		}
	}
	return nil
}

// readMembers reads an object as browsers do. A struct would also take "Term" for "term", and
// two verifiers would then check different claims in one file.
func readMembers(b []byte, into map[string]any) error {
	var members map[string]json.RawMessage
	err := json.Unmarshal(b, &members)
	for _, name := range slices.Sorted(maps.Keys(into)) {
		if text := members[name]; err == nil && text != nil {
			err = json.Unmarshal(text, into[name])
		}
	}
	return err
}

// Head is a verified head of a city's log.
type Head struct {
	checkpoint.Checkpoint
	City string
	// Time is when it was still the newest final head, or when a lone log signed it.
	Time time.Time
	// Witnessed is when a quorum of witnesses knew no larger head. It is zero without independent ones.
	Witnessed time.Time

	root   *root.Root // nil for a lone log
	member *roster.Member
}

// HeadOf verifies a receipt and returns its head. It uses t only if v is nil. Errors are those of package receipt.
func HeadOf(r *receipt.Receipt, v *root.Root, t *receipt.Trust) (*Head, error) {
	if v == nil {
		verdict, err := receipt.Verify(r, t)
		if err != nil {
			return nil, err
		}
		h := &Head{Checkpoint: verdict.Checkpoint, City: verdict.Statement.City, Time: verdict.LogTime}
		if t.Policy == nil {
			return h, nil
		}
		tally, err := t.Policy.Count(r.Proof.Checkpoint, t.Log)
		if err != nil {
			return nil, err
		}
		h.Witnessed = time.Unix(int64(tally.NewestAt), 0).UTC() //nolint:gosec // package checkpoint bounds it by 2^63-1
		return h, nil
	}
	verdict, err := receipt.VerifyIn(r, v)
	if err != nil {
		return nil, err
	}
	known, err := r.Authority.Verify(v)
	if err != nil {
		return nil, err
	}
	h := &Head{Checkpoint: verdict.Checkpoint, City: verdict.Statement.City, root: v, member: known.Member}
	if v.IsPilot() {
		h.Time = verdict.LogTime
		return h, nil
	}
	final, err := h.final(r.Proof.Checkpoint)
	if err != nil {
		return nil, err
	}
	h.Time = time.Unix(final.NewestAt(v.Terms.Quorum), 0).UTC()
	h.Witnessed = h.Time
	return h, nil
}

// InPilot reports whether the head is the word of a pilot's operator.
func (h *Head) InPilot() bool { return h.root.IsPilot() }

func (h *Head) final(note []byte) (*root.Final, error) {
	keys, err := h.member.LogKeys(note)
	if err != nil {
		return nil, err
	}
	return h.root.Final(note, keys[:1])
}

// witnessed returns how many entries an anchor dates at or before end, and whether it shows that
// nothing after it was final by then. That takes a whole quorum: two clocks that ran ahead can decide
// a median. Other entries, and anchors by former witnesses, do neither.
func (h *Head) witnessed(note []byte, end time.Time) (size uint64, closes bool) {
	if h.root == nil || !entry.IsAnchor(note) {
		return 0, false
	}
	final, err := h.final(note)
	if err != nil {
		return 0, false
	}
	if final.Time() <= end.Unix() {
		return final.Head.Size, false
	}
	return 0, final.NewestAt(h.root.Terms.Quorum) > end.Unix() && h.Time.After(end)
}

// closes is the second result of witnessed. It verifies no anchor that claims only earlier times.
func (h *Head) closes(note []byte, end time.Time) bool {
	if !seemsLater(note, end) {
		return false
	}
	_, closes := h.witnessed(note, end)
	return closes
}

// anchored returns the most entries that any anchor dates at or before end. It begins with the last,
// and verifies only those that would date more.
func (h *Head) anchored(entries [][]byte, end time.Time) (most uint64) {
	for _, e := range slices.Backward(entries) {
		if claimed, err := checkpoint.Unverified(e); err == nil && claimed.Size > most {
			size, _ := h.witnessed(e, end)
			most = max(most, size)
		}
	}
	return most
}

// seemsLater reports whether an entry is a note with a cosignature, by anybody, that names a time after end.
func seemsLater(note []byte, end time.Time) bool {
	const timestamp = 8 // bytes
	n, err := checkpoint.ParseNote(note)
	return err == nil && slices.ContainsFunc(n.Sigs, func(s checkpoint.Signature) bool {
		return len(s.Sig) == timestamp+ed25519.SignatureSize && binary.BigEndian.Uint64(s.Sig) > uint64(max(end.Unix(), 0))
	})
}

// lastSecond returns the end of a day.
func lastSecond(day string) (time.Time, error) {
	start, err := time.Parse(time.DateOnly, day)
	if err != nil || start.Year() < 1000 {
		return start, fmt.Errorf("%.20q is not a day", day)
	}
	return start.Add(24*time.Hour - time.Second), nil
}

// Collect reads a proof from the log. body returns nil for a body that is erased or missing.
func (h *Head) Collect(ctx context.Context, log tile.Log, body func([sha256.Size]byte) []byte, term, day string) (*Proof, error) {
	end, err := lastSecond(day)
	if err != nil {
		return nil, err
	}
	p, size := &Proof{Term: term, Day: day}, 0
	for e, err := range tile.NewTree(log, h.Size, h.Root).Entries(ctx, 0) {
		if err != nil {
			return nil, err
		}
		p.Entries, size = append(p.Entries, e.Bytes), size+len(e.Bytes)
		if s, err := declaration.ParseSigned(e.Bytes); err == nil {
			if b := body(s.Statement.BodySHA256); b != nil {
				p.Bodies, size = append(p.Bodies, b), size+len(b)
			}
		}
		if size > MaxSize {
			return nil, ErrTooLarge
		}
		if h.closes(e.Bytes, end) {
			break
		}
	}
	p.Consistency, err = tile.ConsistencyProof(ctx, log, uint64(len(p.Entries)), h.Size)
	return p, err
}
