package node

import (
	"context"
	"crypto/ed25519"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"slices"
	"sync"
	"sync/atomic"

	ledgerv1 "github.com/cityproof/cityproof/api/cityproof/ledger/v1"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/ledger/mirrorstore"
	"github.com/cityproof/cityproof/internal/node/federation"
	"github.com/cityproof/cityproof/internal/node/folder"
	"github.com/cityproof/cityproof/internal/peers/mirror"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/serve/priority"
	"github.com/cityproof/cityproof/internal/serve/tileserver"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// cityRole is a city's log in an alliance. The registry says who may publish, and witnesses make
// its heads final.
type cityRole struct {
	*allied
	host   *cityRole      // the secretariat, for a city in a pilot; otherwise nil
	lone   *loneRole      // answers for the door until the registry has admitted the city
	mirror *mirror.Mirror // nil without its key or its heads
	begun  atomic.Bool    // a moved log was checked to begin with the entries of the old one
	last   lastAnchor     // guarded by rounding

	anchoredBy int64 // the version that brought the witnesses of that anchor, or 0; likewise
}

// publisher looks at the registry again if it does not know the key of a new entry, which may just
// have been added.
func (c *cityRole) publisher(id declaration.KeyID, index uint64) (ed25519.PublicKey, bool) {
	size, _ := c.log.Head()
	key, ok := c.publisherAt(id, index, size)
	if !ok && index >= size {
		c.alliance.Refresh(id)
		key, ok = c.publisherAt(id, index, size)
	}
	return key, ok
}

// publisherAt lets the registry decide once the city is a member. A stopped key may sign no new
// entry.
func (c *cityRole) publisherAt(id declaration.KeyID, index, size uint64) (ed25519.PublicKey, bool) {
	isNew := index >= size
	if isNew && !c.alliance.Freshness().KnowsMembers() {
		return nil, false
	}
	own := c.local.Entry()
	if own == nil {
		return c.lone.publisher(id, index)
	}
	key, ok := own.Publisher(id, index)
	if !isNew {
		return key, ok
	}
	// trust.json may end a key before the registry does, and the door obeys whichever is first.
	if _, ended := c.site.trust.Current().Ended(id, index); ended {
		return nil, false
	}
	return key, ok && slices.ContainsFunc(c.alliance.Officers(own), func(k ed25519.PublicKey) bool { return k.Equal(key) })
}

func (c *cityRole) publishers() []ed25519.PublicKey {
	if !c.alliance.Freshness().KnowsMembers() {
		return nil
	}
	if own := c.local.Entry(); own != nil {
		return c.alliance.Officers(own)
	}
	return c.lone.publishers()
}

// obey waits until a notice is final, because the door may have accepted a key that the registry
// had just ended.
func (c *cityRole) obey(notice *declaration.Signed, index uint64) (now, never bool) {
	final := c.witnessed.Load() // Read it first: the roster is then no older.
	r := c.alliance.Roster()
	if r.Root() == nil {
		return false, false
	}
	own := r.Member(c.cfg.City)
	if own == nil || own != r.ByOrigin(c.origin) {
		return c.lone.obey(notice, index)
	}
	if !c.local.SignedFor(own) {
		return false, false
	}
	frozen := own.Left || own.InDoubt() || own.Origin() != c.origin
	if index >= final && !frozen { // Nothing of a frozen log becomes final, so that can't wait.
		return false, false
	}
	ruling := own.Judge(notice, index)
	return ruling == roster.Valid, ruling == roster.Void
}

func (c *cityRole) refusalReason() string {
	if err := c.alliance.Freshness().MayPublish(); err != nil {
		return err.Error()
	}
	e := c.alliance.Roster().Member(c.cfg.City)
	switch {
	case e == nil:
		return c.lone.refusalReason()
	case e.Origin() != c.origin:
		return fmt.Sprintf("by the registry the log of %s is %s, and this one is %s", e.ID(), e.Origin(), c.origin)
	case !c.local.SignedFor(e):
		return federation.ErrOtherKeys.Error()
	case e.Left:
		return "the city has left the alliance. " + roster.EraseAfterLeaving +
			". If it was restored just now, try again in a minute. To go on alone for good, remove the root setting"
	case e.InDoubt():
		return "there is a proof that this log's key signed two histories: change the log's keys unless that is done, " +
			"and ask the root holders to settle it (cityproof alliance show " + e.ID() + ")"
	}
	return c.waitsForBeginning(e.Earlier != nil)
}

// waitsForBeginning says why a log that goes on from another one must not grow yet.
func (c *cityRole) waitsForBeginning(moved bool) string {
	if !moved || c.begun.Load() {
		return ""
	}
	begin := c.beginning()
	if begin == nil {
		return "it goes on from another log, and the registry does not say yet where that one ended"
	}
	if size, _ := c.log.Head(); size < begin.Size {
		return fmt.Sprintf("it goes on from another log, whose %d entries are being fetched from the mirrors", begin.Size)
	}
	hash, err := c.log.Root(context.Background(), begin.Size)
	if err != nil {
		return fmt.Sprintf("its first entries can't be checked: %v", err)
	}
	if hash != begin.Root {
		return fmt.Sprintf("its first %d entries differ from those of the previous log, so no witness will sign it. Make another new log and move there", begin.Size)
	}
	c.begun.Store(true)
	return ""
}

func (c *cityRole) earlier() (out []*ledgerv1.EarlierLog) {
	own := c.local.Entry()
	if own == nil {
		return c.lone.earlier()
	}
	for _, e := range own.Earlier {
		if e.End != nil {
			out = append(out, &ledgerv1.EarlierLog{Origin: e.Origin, Size: e.End.Size})
		}
	}
	return out
}

func (c *cityRole) provable(ctx context.Context, city string) *provableLog {
	var standingOrigin string
	if standing := c.alliance.Roster().Member(city); standing != nil {
		standingOrigin = standing.Origin()
	}
	origin := c.origin
	if city != c.cfg.City {
		origin = standingOrigin
	}
	stored, err := c.alliance.StoredLog(origin)
	if err != nil {
		return nil
	}
	log := &provableLog{Stored: stored, origin: origin, roster: c.alliance.Roster()}
	if origin == standingOrigin {
		// An older one will do while too few witnesses answer.
		if final, _ := c.alliance.Final(ctx, origin); final != nil {
			log.heads = append(log.heads, final)
		}
		if last := c.alliance.LastFinal(origin); last != nil {
			log.heads = append(log.heads, last)
		}
	}
	if origin == c.origin {
		log.heads = append(log.heads, c.ownHeads()...)
	} else if note := c.alliance.StoredHead(origin); note != nil {
		log.heads = append(log.heads, &client.Final{Checkpoint: note})
	}
	return log
}

func (c *cityRole) mayCosign() error              { return c.local.Ready() }
func (c *cityRole) inAlliance(origin string) bool { return c.alliance.Covers(origin) }

// open opens the city's witness, and its mirror if it has that key too.
func (c *cityRole) open(context.Context) error {
	c.local.SetLedger(c.ledger)
	if c.whole.Witnesses.Policy != "" {
		c.logger.Info("this log is in an alliance, so its outside witnesses are not asked", slog.String("log", c.origin))
	}
	if a := c.whole.Anchor; a.Quiet != 0 && a.Rest() == 0 {
		c.logger.Info("anchor.quiet has no effect, because anchor.interval is under a minute", slog.String("log", c.origin))
	}
	if c.host != nil {
		// Its own witness and mirror could only repeat the secretariat's work, on the same disk.
		// Readers still expect the copies at every member's address.
		c.mirror = c.host.mirror
		return nil
	}
	signer, err := c.site.witnessKey()
	if err != nil {
		return err
	}
	heads, err := c.site.openHeads(signer)
	if heads == nil {
		return err
	}
	c.site.witness, err = c.local.OpenWitness(heads, signer)
	if err != nil || c.site.mirrorKey == nil {
		return err
	}
	copies, err := mirrorstore.Open(c.cfg.Mirror, mirrorstore.Options{Logger: c.logger})
	if err != nil {
		return err
	}
	c.stores = append(c.stores, copies)
	c.mirror, err = c.local.OpenMirror(copies, c.site.mirrorKey)
	return err
}

func (c *cityRole) routes(mux *http.ServeMux, files *tileserver.Server, gate *priority.Gate) {
	c.alliance.Routes(mux, c.cfg.BasePath, gate.Handler)
	if c.mirror != nil {
		files.Mirror(mux, c.cfg.BasePath, c.mirror)
	}
}

func (c *cityRole) run(ctx context.Context) {
	var g sync.WaitGroup
	g.Go(func() { c.recover(ctx, c) })
	g.Go(func() { c.cosign(ctx, c.round, c.untilRound) })
	g.Go(func() { c.local.RunMirror(ctx) })
	g.Wait()
}

// round makes the newest head final, and anchors it when that is due.
func (c *cityRole) round(ctx context.Context) error {
	newest, err := c.beginRound(ctx)
	if err != nil {
		return err
	}
	own := c.local.Entry()
	if c.host != nil && c.alliance.Known().Member(c.cfg.City) == nil { // It is only invited.
		return errNothingToShow
	}
	if c.local.IsFollower() || c.alliance.Crossing.Stage() != folder.Open || own == nil && c.hasLeftHost() {
		return errNothingToShow
	}
	if own == nil {
		return fmt.Errorf("%s is not in the registry yet with this log and its keys, as far as this node has read it", c.cfg.City)
	}
	if turned, err := c.turnKeys(own.Entry.GetLogVkeys()); turned || err != nil {
		return err
	}
	c.recall(ctx, own, newest.Checkpoint.Size)
	untilAnchor, untilCosigning := c.untilDue(newest.Checkpoint.Size, c.whole.Now())
	if untilCosigning <= 0 || !c.isFinal(newest) {
		if _, err := c.finalize(ctx, newest.Note, c.cfg.City, own.Entry.GetOperator()); err != nil {
			return err
		}
	}
	if untilAnchor > 0 {
		return nil
	}
	return c.anchor(ctx, func(ctx context.Context, note []byte) error { return c.appendAnchor(ctx, own, note) })
}

func (c *cityRole) appendAnchor(ctx context.Context, own *roster.Member, note []byte) error {
	out, err := c.ledger.Append(ctx, note, nil)
	if err == nil {
		c.remember(ctx, own, c.version, out.Placed[0].Index, note)
	}
	return err
}

// findBeginning has nothing to ask: the registry says where a city's earlier log ended.
func (*cityRole) findBeginning(context.Context) {}

func (c *cityRole) beginning() *checkpoint.Checkpoint {
	own := c.local.Entry()
	if own == nil || len(own.Earlier) == 0 {
		return nil
	}
	end := own.Earlier[len(own.Earlier)-1].End
	if end == nil {
		return nil
	}
	return &checkpoint.Checkpoint{Origin: c.origin, Size: end.Size, Root: end.Root}
}

func (c *cityRole) mayRefill() error {
	if err := c.alliance.Freshness().MayRefill(); err != nil {
		return err
	}
	if c.local.Entry() == nil {
		return errors.New("the registry does not have this log with this node's keys")
	}
	return nil
}

func (c *cityRole) signersOf(note []byte) ([]*checkpoint.Verifier, error) {
	return c.alliance.Newest().LogKeys(note)
}

func (c *cityRole) keepsKeys() bool { return c.cfg.KeepLogKeys }
