package client

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/authority"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// Final is a log's newest final head with the proof of the city's keys. Nothing in it is verified.
type Final struct {
	// Checkpoint is the head, signed by the log and a quorum of the witnesses.
	Checkpoint []byte
	// Authority proves who owns the log. It is nil for the registry, which root.json names.
	Authority *authority.Authority
}

// finalJSON is the wire format of Final.
type finalJSON struct {
	Checkpoint string          `json:"checkpoint"`
	Authority  json.RawMessage `json:"authority,omitempty"`
}

// Format returns the JSON that a node serves.
func (f *Final) Format() ([]byte, error) {
	out := finalJSON{Checkpoint: string(f.Checkpoint)}
	if f.Authority != nil {
		b, err := f.Authority.Format()
		if err != nil {
			return nil, err
		}
		out.Authority = b
	}
	var b bytes.Buffer
	e := json.NewEncoder(&b)
	e.SetEscapeHTML(false) // the authority has one encoding
	err := e.Encode(out)
	return b.Bytes(), err
}

// VerifiedFinal is what a Final proves.
type VerifiedFinal struct {
	*root.Final
	// City is the registry's record of the log's owner. It is nil for the registry's own log.
	City *authority.Verified
	// Trimmed is the answer with only the signature lines that were verified. Store no other: a liar can add a false line by a
	// future witness.
	Trimmed Final
}

// Verify checks all that a receipt or a replay will need of f: both keys of the log, the quorum, and for a city an authority that
// was signed after the head. Verify each answer before choosing one, or a liar can win with a true head that lacks a part.
// The caller checks which log it is of.
func (f *Final) Verify(v *root.Root) (out *VerifiedFinal, err error) {
	out = &VerifiedFinal{}
	keys, err := act.Verifiers(v.Log[:]...)
	if f.Authority != nil {
		if out.City, err = f.Authority.Verify(v); err == nil {
			keys, err = out.City.Member.LogKeys(f.Checkpoint)
		}
	}
	if err == nil {
		out.Final, err = v.Final(f.Checkpoint, keys)
	}
	if err != nil {
		return nil, err
	}
	if out.City != nil && out.City.Registry.SignedAfter(out.Final, 0) < v.Terms.Quorum {
		return nil, errors.New("its registry is older than the final head")
	}
	out.Trimmed.Checkpoint, err = v.Trim(f.Checkpoint, keys[0].Key(), keys[1].Key())
	if err == nil && f.Authority != nil {
		out.Trimmed.Authority, err = f.Authority.Trim(v)
	}
	return out, err
}

// FinalPath returns the path at which a node serves a log's newest final head.
func FinalPath(origin string) string { return fmt.Sprintf("final/%x", sha256.Sum256([]byte(origin))) }

// MaxFinal limits the JSON of a Final, in bytes.
const MaxFinal = checkpoint.MaxNoteSize + 2*authority.MaxSize

// GetFinal asks any node of an alliance for the newest final head of a log.
func GetFinal(ctx context.Context, node Getter, origin string) (*Final, error) {
	return getFinal(ctx, node, FinalPath(origin))
}

// GetLastFinal asks a node for the last final head of a member's log that it has kept. That needs no
// witness, and so is nobody's word that the head is the newest.
func GetLastFinal(ctx context.Context, node Getter, origin string) (*Final, error) {
	return getFinal(ctx, node, "last-"+FinalPath(origin))
}

func getFinal(ctx context.Context, node Getter, path string) (*Final, error) {
	b, err := node.Get(ctx, path, MaxFinal)
	if err != nil {
		return nil, err
	}
	f, err := ParseFinal(b)
	if err != nil {
		return nil, fmt.Errorf("the final head from %s: %w", node, err)
	}
	return f, nil
}

// ParseFinal reads what Format writes.
func ParseFinal(b []byte) (_ *Final, err error) {
	var in finalJSON
	if err := json.Unmarshal(b, &in); err != nil {
		return nil, err
	}
	out := &Final{Checkpoint: []byte(in.Checkpoint)}
	if in.Authority != nil {
		if out.Authority, err = authority.Parse(in.Authority); err != nil {
			return nil, err
		}
	}
	return out, nil
}

// RootPath is where a node serves a version of root.json, below its address; 0 is the newest that it knows.
func RootPath(version int64) string {
	if version == 0 {
		return "root.json"
	}
	return fmt.Sprintf("roots/%d.json", version)
}

// GetRoot asks a node for a version of root.json: its form is checked, its signatures are not.
func GetRoot(ctx context.Context, node Getter, version int64) (*root.Root, error) {
	b, err := node.Get(ctx, RootPath(version), root.MaxFile)
	if err != nil {
		return nil, err
	}
	r, err := root.Parse(b)
	if err == nil && version != 0 && r.Version != version {
		err = fmt.Errorf("it is version %d", r.Version)
	}
	if err != nil {
		return nil, &DamagedError{From: node.String(), Path: RootPath(version), Err: err}
	}
	return r, nil
}

// PostRoot hands a signed version of root.json to a node.
func PostRoot(ctx context.Context, node *Web, v *root.Root) error {
	file, err := v.Format()
	if err != nil {
		return err
	}
	return node.post(ctx, RootPath(v.Version), file, 4<<10, nil)
}

// RefusedError holds the registry's reason for rejecting a file.
type RefusedError struct{ Reason string }

func (e *RefusedError) Error() string { return "the registry refuses it: " + e.Reason }

// Submitted is the registry's response to an accepted file.
type Submitted struct {
	Index  uint64 `json:"index"`            // of the entry
	What   string `json:"what"`             // roster.Event
	Member string `json:"member,omitempty"` // whose standing changed
}

// Submit sends an act, a proof of misbehaviour, a final head or a version of root.json to the registry. On success the
// registry has signed the entry; the witnesses cosign it shortly after. It returns *RefusedError or a transport error.
func Submit(ctx context.Context, registry *Web, file []byte) (*Submitted, error) {
	out := &Submitted{}
	if err := registry.post(ctx, "submit", file, 64<<10, out); err != nil {
		return nil, err
	}
	return out, nil
}

// ShowRegistry asks a node's witness to sign a head of the registry. note is that head as a witness
// serves it. It returns the lines of the cosignature, which it does not verify.
func ShowRegistry(ctx context.Context, node *Web, note []byte) (lines []byte, err error) {
	return node.postRaw(ctx, "witness/confirm-checkpoint", append([]byte("old 0\n\n"), note...), 16<<10)
}

// post sends a request once, and decodes an answer of at most limit bytes of JSON into out, unless that is nil.
func (w *Web) post(ctx context.Context, path string, body []byte, limit int64, out any) error {
	answer, err := w.postRaw(ctx, path, body, limit)
	if err != nil || out == nil {
		return err
	}
	if err := json.Unmarshal(answer, out); err != nil {
		return fmt.Errorf("submitting to %s: its answer: %w", w, err)
	}
	return nil
}

// postRaw sends a request once, and returns at most limit bytes of the answer.
func (w *Web) postRaw(ctx context.Context, path string, body []byte, limit int64) ([]byte, error) {
	ctx, cancel := context.WithTimeout(ctx, w.opts.Timeout)
	defer cancel()
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, w.base+"/"+path, bytes.NewReader(body))
	if err != nil {
		return nil, fmt.Errorf("submitting to %s: %w", w, err)
	}
	req.Header.Set("Content-Type", "application/octet-stream")
	resp, err := w.client.Do(req)
	if err != nil {
		return nil, fmt.Errorf("submitting to %s: %w", w, err)
	}
	defer resp.Body.Close()
	answer, err := io.ReadAll(io.LimitReader(resp.Body, limit))
	if err != nil {
		return nil, fmt.Errorf("submitting to %s: %w", w, err)
	}
	switch resp.StatusCode {
	case http.StatusOK:
		return answer, nil
	case http.StatusUnprocessableEntity:
		return nil, &RefusedError{printable(strings.TrimSpace(string(answer)))}
	case http.StatusRequestEntityTooLarge:
		return nil, fmt.Errorf("submitting to %s: %w", w, tooLarge(resp, "the server answers 413"))
	}
	return nil, fmt.Errorf("submitting to %s: it answers %d: %s", w, resp.StatusCode, printable(strings.TrimSpace(string(answer))))
}

// IsNotFound reports whether a server answered that it has no such file.
func IsNotFound(err error) bool {
	var missing *NotFoundError
	return errors.As(err, &missing)
}
