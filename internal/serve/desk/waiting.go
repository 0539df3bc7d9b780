package desk

import (
	"errors"
	"net/http"
	"time"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/words"
)

// Batch is a colleague's change that waits for a second signature.
type Batch struct {
	ID      string
	Bodies  []*declarationv1.Body
	Changes []changes.Change
	Erases  []string // the revisions whose texts it erases
	// Text holds every field of every record, in English.
	Text string
	// Stuck says why this officer can't sign it.
	Stuck error
}

// waitingPage is the data of templates/waiting.html.
type waitingPage struct {
	Signing *signing
	Open    bool // the tray was read
	Done    bool
	Batches []shownBatch
}

type shownBatch struct {
	Batch
	Names   []words.Phrase
	Effects []effect
}

// waiting shows the batches in the node's tray, and signs or rejects one. A batch's id is the hash of all that was shown.
func (v *visit) waiting() error {
	city := v.city(whileWriting)
	p, title := waitingPage{Signing: v.signing("")}, v.Say("desk.waiting")
	if p.Signing == nil || p.Signing.Locked && !v.posted() {
		return v.show(http.StatusOK, "waiting", title, p)
	}
	ctx, office, passphrase, status := v.r.Context(), v.desk.opts.Office, v.r.PostFormValue("passphrase"), http.StatusOK
	if id := v.r.PostFormValue("batch"); id != "" {
		reject := v.r.PostFormValue("reject") != ""
		err := office.Approve(ctx, id, reject, passphrase)
		if p.Done = err == nil && !reject; err != nil && !errors.Is(err, ErrPassphrase) {
			v.Trouble, status = v.troubleOf("desk.error.refused", err), http.StatusConflict
		}
		v.desk.known.at = time.Time{}
	}
	batches, err := office.Waiting(ctx, passphrase)
	if p.Signing.Wrong = errors.Is(err, ErrPassphrase); p.Signing.Wrong {
		return v.show(http.StatusConflict, "waiting", title, p)
	} else if err != nil {
		return err
	}
	p.Open = true
	for _, b := range batches {
		shown := shownBatch{Batch: b, Effects: v.effectsOf(changes.Group(b.Changes))}
		for _, body := range b.Bodies {
			shown.Names = append(shown.Names, city.Name(body, v.Language))
		}
		p.Batches = append(p.Batches, shown)
	}
	return v.show(status, "waiting", title, p)
}
