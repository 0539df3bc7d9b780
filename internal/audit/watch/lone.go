package watch

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/cityproof/cityproof/internal/alliance/evidence"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/audit"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/audit/remote"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// Lone is a log outside any alliance, such as that of an observer.
type Lone struct {
	Log   *client.LogReader
	Trust *receipt.Trust
	// Place is its address or folder, as the user has named it.
	Place string
	// Find, if set, replaces a Log that is nil or could not be read.
	Find func(context.Context) (*client.LogReader, error)
}

// lone returns the state of the lone log. Its id is the origin until an entry names the member.
func (w *Watcher) lone() *city {
	c, trust := w.city(""), w.opts.Lone.Trust
	c.ID = cmp.Or(c.ID, trust.City, trust.Origin)
	return c
}

// advise adds the way out to a reason that an old trust file may have caused.
func (w *Watcher) advise(why string) string {
	if w.opts.Lone != nil && w.opts.Lone.Trust.MayBeOutdated(why) {
		return why + "; " + receipt.OutdatedAdvice
	}
	return why
}

// lookAlone takes the news of a lone log. It has no anchors, so only a new entry is a sign of life.
func (c *city) lookAlone(ctx context.Context) {
	patience := c.w.opts.Patience
	if !c.begun {
		patience *= firstPatience
	}
	limited, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	c.first = c.News == notYet
	err := c.readAlone(limited)
	if ctx.Err() != nil {
		return
	}
	two, forked := errors.AsType[*audit.TwoHistoriesError](err)
	_, damaged := errors.AsType[*client.DamagedError](err)
	switch {
	case errors.Is(err, errTold):
	case forked:
		c.sayFork(two.Evidence)
	case damaged:
		c.once(Event{Kind: Trouble, name: "damaged", Text: c.w.advise(err.Error())})
	case err != nil && !c.Away:
		c.Away = true
		c.report(Event{Kind: Away, Text: "its log can't be read: " + err.Error()})
	case err == nil && c.Away:
		c.Away = false
		c.report(Event{Kind: Back, Text: "its log can be read again"})
	}
	if c.first && err == nil || c.News < c.live.Size() {
		c.News, c.Heard = c.live.Size(), c.w.opts.Now().Unix()
	}
	if !c.w.accused(c.ID, c.loneKey()) {
		c.w.saySilence(c.ID, "its log", &c.Presence, *c.live.Clock())
	}
	c.begun, c.w.current = c.begun || err == nil, err == nil
	c.w.mu.Lock()
	c.w.unsure = c.w.unsure || err != nil || len(c.Unread) > 0
	c.w.mu.Unlock()
	if err != nil || !c.first {
		return
	}
	seen := "no witness has seen it, so it could show others another history"
	if c.w.opts.Lone.Trust.Policy != nil {
		seen = "its outside witnesses have signed them"
	}
	c.report(Event{Kind: State, Size: c.live.Size(), Text: fmt.Sprintf("%s: %s; %s", c.Origin, c.entries(), seen)})
}

// loneKey returns the lone log's Ed25519 key, wherever its trust file lists it.
func (c *city) loneKey() checkpoint.VKey {
	return audit.KeysOf(c.w.opts.Lone.Trust)[0].Key()
}

func (c *city) sayFork(proof *evidence.Evidence) {
	c.once(Event{Kind: Evidence, name: proofName(c.loneKey()), Text: "there is proof: the log's keys signed two histories", Proof: proof.Format()})
}

// admit checks a lone log's head, and has the log read again if its trust file has changed. Under a
// new key it is the same log only if it has the same entries.
func (c *city) admit(ctx context.Context, log *client.LogReader, trust *receipt.Trust, note []byte) error {
	head, err := checkpoint.Verify(note, trust.Log, nil)
	if err != nil {
		return &client.DamagedError{From: log.String(), Path: "checkpoint", Err: err}
	}
	key := c.loneKey().String()
	i := slices.IndexFunc(trust.Earlier, func(e receipt.Earlier) bool { return e.Origin == c.Origin })
	if loss := root.Span(trust.Losses(c.Origin)); loss != nil && i >= 0 {
		c.once(Event{Kind: Member, Text: "its log was " + loss.String(), Loss: loss})
		c.forgetFrom(trust.Earlier[i].Size)
	} else if c.Key != key {
		if err = c.live.VerifyPrefixOf(ctx, log, head.Checkpoint); errors.Is(err, audit.ErrOtherEntries) {
			c.w.broken = fmt.Errorf("%w, with other entries and the key %s", ErrForeign, c.Key)
		}
	}
	if err == nil {
		err = c.w.recall(ctx, c.ID, note, &c.passed)
	}
	if err != nil {
		return err
	}
	file, err := trust.Format()
	if sum := digest(string(file)); err == nil && (c.Trust != sum || c.Schema != declaration.Schema) {
		c.Trust, c.Key = sum, key
		c.restart(trust.Origin)
	}
	return err
}

func (c *city) readAlone(ctx context.Context) (err error) {
	if lone := c.w.opts.Lone; lone.Find != nil && (lone.Log == nil || c.Away) {
		if lone.Log, err = lone.Find(ctx); err != nil {
			return err
		}
	}
	log, trust := c.w.opts.Lone.Log, c.w.opts.Lone.Trust
	note, final := remote.LoneFinal(ctx, trust, log)
	if trust.Policy != nil && !final {
		return errors.New("the node shows no head that the trust file's witnesses have signed; " + receipt.OutdatedAdvice)
	}
	if trust.Policy == nil {
		if note, err = log.Checkpoint(ctx); err != nil {
			return err
		}
	}
	if err := c.admit(ctx, log, trust, note); err != nil {
		return err
	}
	c.retry(ctx, log)
	defer c.drain(ctx, log, 0)
	return c.live.UpdateOwn(ctx, nil, trust, log, note, func(e audit.Entry) {
		if e.Statement != nil && e.Void == "" {
			c.ID = e.Statement.City
		}
		c.take(ctx, log, e)
	})
}
