package cosigning

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"
	"sync"

	"github.com/cityproof/cityproof/internal/peers/witness"
	"github.com/cityproof/cityproof/internal/register/canonical"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// Bounds of one conversation with a witness.
const (
	maxAnswer = 16 << 10 // bytes: a few lines
	// MaxAsked is the most requests for one head. The witness may move on between two, if another process shows it heads.
	MaxAsked = 3
)

// askAll gets one witness's cosignatures for all heads in parallel. It asks again if their times are out of order.
func (c *Collector) askAll(ctx context.Context, w Witness, heads []shown) ([]checkpoint.Signature, error) {
	sigs, times, errs := make([]checkpoint.Signature, len(heads)), make([]uint64, len(heads)), make([]error, len(heads))
	var g sync.WaitGroup
	for i, h := range heads {
		g.Go(func() { sigs[i], times[i], errs[i] = c.askOnce(ctx, w, h) })
	}
	g.Wait()
	var status *statusError
	if errors.As(errs[0], new(*AheadError)) || errors.As(errs[0], &status) && slices.Contains([]int{http.StatusForbidden, http.StatusUnprocessableEntity}, status.code) {
		return nil, refusedError{errors.Join(errs...)}
	}
	for i := 1; i < len(heads) && errors.Join(errs...) == nil; i++ {
		if times[i] < times[i-1] {
			sigs[i], times[i], errs[i] = c.ask(ctx, w, heads[i])
		}
		if errs[i] == nil && times[i] < times[i-1] {
			errs[i] = fmt.Errorf("it signs %s %w than %s", heads[i].Origin, errEarlier, heads[i-1].Origin)
		}
	}
	return sigs, errors.Join(errs...)
}

type statusError struct {
	code int
	text string
}

func (e *statusError) Error() string { return fmt.Sprintf("status %d: %s", e.code, e.text) }

// refusedError says that a witness will not sign the first head, however often it is asked.
type refusedError struct{ error }

// Unwrap returns the witness's reasons.
func (e refusedError) Unwrap() error { return e.error }

// errEarlier says that a witness had gone past a head before it signed the previous one in the list.
var errEarlier = errors.New("at an earlier time")

// askOnce is like ask, but uses the cosignature from an earlier round if the head keeps them.
func (c *Collector) askOnce(ctx context.Context, w Witness, h shown) (checkpoint.Signature, uint64, error) {
	if h.Signed == nil {
		return c.ask(ctx, w, h)
	}
	kept, _ := h.Signed.by.Load(string(w.Key.Key().Key))
	if s, ok := kept.(cosignature); ok {
		return s.line, s.at, nil
	}
	line, at, err := c.ask(ctx, w, h)
	if err == nil {
		h.Signed.by.Store(string(w.Key.Key().Key), cosignature{line, at})
	}
	return line, at, err
}

// ask gets a witness's cosignature and its time. A 409 says where the witness stands; from there it is asked again.
func (c *Collector) ask(ctx context.Context, w Witness, h shown) (sig checkpoint.Signature, at uint64, err error) {
	where := place{w.URL, h.Origin}
	old := min(c.size(where), h.Size)
	for try := range MaxAsked {
		r := witness.Request{Old: old, Note: h.Note}
		if h.Held != nil {
			r.Note = h.Held
		}
		path := "/add-checkpoint"
		if h.Prover == nil {
			path = "/confirm-checkpoint"
		} else if old > 0 && old < h.Size {
			if r.Proof, err = h.Prover.ConsistencyProof(ctx, old, h.Size); err != nil && try == 0 {
				r.Old, r.Proof = 0, nil // The witness may have moved on. Its answer says where it stands.
			} else if err != nil {
				return sig, 0, fmt.Errorf("proving size %d from %d: %w", h.Size, old, err)
			}
		}
		code, body, err := c.post(ctx, w.URL+path, r.Format())
		switch {
		case err != nil:
			return sig, 0, err
		case code == http.StatusOK:
			if sig, at, err = pick(w, h.note.Text, body); err == nil {
				c.stands(where, h.Size)
			}
			return sig, at, err
		case code != http.StatusConflict:
			return sig, 0, &statusError{code, canonical.Quote(strings.TrimSpace(string(body)))}
		}
		if old, err = conflict(w, body, h.Checkpoint); err != nil {
			return sig, 0, err
		}
		c.stands(where, old)
	}
	return sig, 0, fmt.Errorf("it reported a different size in each of %d tries", MaxAsked)
}

// conflict reads the size in a 409.
func conflict(w Witness, body []byte, head checkpoint.Checkpoint) (uint64, error) {
	line, ok := strings.CutSuffix(string(body), "\n")
	size, err := proof.ParseSize(line)
	if !ok || err != nil {
		return 0, fmt.Errorf("status 409 without a size: %s", canonical.Quote(body))
	}
	if size > head.Size {
		return 0, &AheadError{Witness: w.Key.Key().Name, URL: w.URL, Origin: head.Origin, Size: size, Own: head.Size}
	}
	return size, nil
}

// pick finds the witness's own line among those it answered, and checks it. Lines by other keys are ignored.
func pick(w Witness, text string, body []byte) (checkpoint.Signature, uint64, error) {
	sigs, err := checkpoint.ParseSignatures(body)
	if err != nil {
		return checkpoint.Signature{}, 0, fmt.Errorf("reading its answer: %w", err)
	}
	key := w.Key.Key()
	for _, s := range sigs {
		if s.Name != key.Name || s.KeyID != key.ID() {
			continue
		}
		at, err := w.Key.Verify(text, s)
		if err == nil && at == 0 {
			err = errors.New("it is for a subtree") // T-08
		}
		if err == nil && at <= w.After {
			err = fmt.Errorf("its time is %d, want one after %d", at, w.After)
		}
		if err != nil {
			return checkpoint.Signature{}, 0, fmt.Errorf("its cosignature: %w", err)
		}
		return s, at, nil
	}
	return checkpoint.Signature{}, 0, errors.New("it answered with no cosignature of its own")
}

func (c *Collector) post(ctx context.Context, url string, body []byte) (code int, answer []byte, err error) {
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, url, bytes.NewReader(body))
	if err != nil {
		return 0, nil, err
	}
	resp, err := c.client.Do(req)
	if err != nil {
		return 0, nil, err
	}
	defer resp.Body.Close()
	answer, err = io.ReadAll(io.LimitReader(resp.Body, maxAnswer+1))
	if err == nil && len(answer) > maxAnswer {
		err = fmt.Errorf("its answer has more than %d bytes", maxAnswer)
	}
	return resp.StatusCode, answer, err
}

func (c *Collector) size(p place) uint64 {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.sizes[p]
}

// stands remembers where a witness is.
func (c *Collector) stands(p place, size uint64) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.sizes[p] = size
}
