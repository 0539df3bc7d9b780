package desk

import (
	"context"
	"errors"
	"net/http"
	"slices"
	"strings"
	"time"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/desk/frame"
	"github.com/cityproof/cityproof/internal/drafting/interview"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/words"
)

// waitingPage is the data of templates/waiting.html.
type waitingPage struct {
	Signing *frame.Signing
	Open    bool // the tray was read
	Done    bool
	Stopped string // the id of the batch that has erased words
	Batches []shownBatch
}

type shownBatch struct {
	*office.Batch
	Names   []words.Phrase
	Effects []effect
	Text    string // every field of every record, in English
}

// waiting shows the batches in the node's tray, and signs or rejects one. A batch's id is the hash of all that was shown.
func (v *visit) waiting() error {
	city := v.city(whileWriting)
	p, title := waitingPage{Signing: v.signing("")}, v.Say("desk.waiting")
	if p.Signing == nil || p.Signing.Locked && !v.Posted() {
		return v.show(http.StatusOK, "waiting", title, p)
	}
	ctx, status := v.R.Context(), http.StatusOK
	var batches []*office.Batch
	err := v.inOffice(ctx, func(o *office.Office) (err error) {
		if id := v.R.PostFormValue("batch"); id != "" {
			reject := v.R.PostFormValue("reject") != ""
			if err := decide(ctx, o, id, reject); err != nil {
				v.Trouble, status = v.TroubleOf("desk.error.refused", v.desk.hinted(err)), http.StatusConflict
				p.Stopped = id
				offerAllowing(v, p.Signing, stoppedIn(err))
			} else {
				p.Done = !reject
			}
			v.desk.known.at = time.Time{}
		}
		batches, err = o.Waiting(ctx)
		return err
	})
	p.Signing.Wrong = errors.Is(err, signingkey.ErrPassphrase)
	if p.Signing.Wrong {
		return v.show(http.StatusConflict, "waiting", title, p)
	}
	if err != nil {
		return err
	}
	p.Open = true
	for _, b := range batches {
		p.Batches = append(p.Batches, v.showBatch(city, b))
	}
	return v.show(status, "waiting", title, p)
}

// decide signs or rejects the batch with an id.
func decide(ctx context.Context, o *office.Office, id string, reject bool) error {
	b, err := o.Batch(ctx, id)
	if err != nil {
		return err
	}
	if reject {
		return o.Reject(ctx, b)
	}
	_, err = o.Approve(ctx, b)
	return err
}

func (v *visit) showBatch(city *interview.City, b *office.Batch) shownBatch {
	shown := shownBatch{Batch: b, Effects: v.effectsOf(changes.Group(slices.Concat(b.Changes...)))}
	var texts []string
	for _, r := range b.Records {
		texts = append(texts, v.desk.opts.Spell(r))
		// A notice of change only repeats the other records.
		if r.Body.GetNotice().GetType() != declarationv1.NoticeType_NOTICE_TYPE_CHANGE || len(b.Records) == 1 {
			shown.Names = append(shown.Names, city.Name(r.Body, v.Language))
		}
	}
	shown.Text = strings.Join(texts, "\n")
	return shown
}
