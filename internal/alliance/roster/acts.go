package roster

import (
	"crypto/ed25519"
	"errors"
	"fmt"
	"slices"

	"google.golang.org/protobuf/reflect/protoreflect"

	registryv1 "github.com/cityproof/cityproof/api/cityproof/registry/v1"
	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// memberKeys is the number of its own keys that must sign a member's act, so that one stolen key is not enough.
const memberKeys = 2

// maxOwnStanding is the maximum size of a standing, in bytes, after an act that the root holders did not sign.
const maxOwnStanding = 48 << 10

// ErrTooFew is wrapped when too few authorized keys have signed.
var ErrTooFew = errors.New("too few have signed")

// checkAct checks an act by the rules of docs/spec/registry.md and returns its effect.
func (r *Roster) checkAct(file []byte) (*change, error) {
	a, err := act.Parse(file)
	if err != nil {
		return nil, err
	}
	if got, want := a.Message.GetAlliance(), r.Root().Terms.Alliance; got != want {
		return nil, fmt.Errorf("the act is of the alliance %s, this is %s", got, want)
	}
	id := a.Member.ID()
	m := r.members[id]
	switch {
	case a.Kind() == act.Admit && m != nil:
		return nil, fmt.Errorf("the id %s was used before; a former member returns by RESTORE", id)
	case a.Kind() != act.Admit && m == nil:
		return nil, fmt.Errorf("%s is no member", id)
	case m != nil && a.Previous != m.LastAct && (a.Kind() != act.Remove || !slices.Contains(m.acts, a.Previous)):
		return nil, fmt.Errorf("the act does not follow the last one about %s: make and sign it anew", id)
	case m != nil && m.Left && a.Kind() != act.Restore:
		return nil, fmt.Errorf("%s is no member any more; the root holders can take it back by RESTORE", id)
	}
	if err := r.checkSigners(a, m); err != nil {
		return nil, err
	}
	next := &Member{Member: a.Member, LastAct: a.Hash(), Act: a.Message, Served: a.Member.ServedKeys()}
	if m != nil {
		next.Stopped, next.Left, next.Doubts, next.Earlier, next.acts = m.Stopped, m.Left, m.Doubts, m.Earlier, m.acts
		next.lostDisks = m.lostDisks
		next.tenures = m.tenures
		next.Served = append(slices.DeleteFunc(next.Served, func(id declaration.KeyID) bool { return slices.Contains(m.Served, id) }), m.Served...)
	}
	if err := r.rules(a, m, next); err != nil {
		return nil, err
	}
	next.noteOperator()
	next.SharesProcess = r.sharesProcess(next.Member, m)
	next.LeftPilot = next.Left && (m.LeftPilot || r.Root().IsPilot())
	holders := r.holders()
	byHolders := holders.signed(a) >= holders.want
	if byHolders {
		next.acts = nil // This cancels any REMOVE that the holders signed earlier and that is not yet logged.
		next.noteLostDisk(r.Size())
	}
	next.acts = append(slices.Clip(next.acts), a.Hash())
	if err := r.checkKeys(next.Member, m); err != nil {
		return nil, err
	}
	r.stopKeys(next, m)
	if !byHolders {
		if err := checkGrowth(next); err != nil {
			return nil, err
		}
	}
	return &change{what: act.Word(a.Kind()), member: next, decided: byHolders || a.Kind() == act.Admit}, nil
}

// checkGrowth limits what a member's own keys can add to its standing, because every receipt carries the standing.
func checkGrowth(m *Member) error {
	b, err := m.Format()
	if err == nil && len(b) > maxOwnStanding {
		err = fmt.Errorf("%s has stopped so many keys that only the root holders can change its entry now", m.ID())
	}
	return err
}

// checkSigners checks that enough authorized keys, and every new key, have signed an act.
func (r *Roster) checkSigners(a *act.Act, m *Member) error {
	var groups []keyGroup
	var old *act.Member
	switch a.Kind() {
	case act.Admit:
		s := r.Root().Terms.Secretariat
		groups = []keyGroup{{"the secretariat's keys", toKeys(s.Keys), s.Threshold}}
	case act.Change, act.Leave:
		own := keyGroup{"the member's keys (officers' and recovery)", append(m.Officers(), m.Entry.GetRecoveryKey()), memberKeys}
		groups = []keyGroup{own, r.holders()}
	default:
		groups = []keyGroup{r.holders()}
	}
	if m != nil {
		old = m.Member
	}
	if a.Kind() == act.Remove {
		old = a.Member // the entry in it changes nothing, so no key is new
	}
	var may []ed25519.PublicKey
	for _, k := range a.Member.NewKeys(old) {
		if k.Ed25519() {
			may = append(may, k.Raw)
		}
	}
	for _, v := range groups {
		may = append(may, v.keys...)
	}
	if err := a.Verify(may...); err != nil {
		return err
	}
	if err := a.VerifyPossession(old); err != nil {
		return err
	}
	var errs []error
	for _, v := range groups {
		n := v.signed(a)
		if n >= v.want {
			return nil
		}
		errs = append(errs, fmt.Errorf("%w: %d of %s, want %d", ErrTooFew, n, v.who, v.want))
	}
	return errors.Join(errs...)
}

// keyGroup is a group of keys that decide together.
type keyGroup struct {
	who  string
	keys []ed25519.PublicKey
	want int
}

func (r *Roster) holders() keyGroup {
	return keyGroup{"the root keys", r.Root().Keys, r.Root().Threshold}
}

// signed counts the keys that are among the signers.
func (v keyGroup) signed(a *act.Act) (n int) {
	for _, k := range v.keys {
		if a.SignedBy(k) {
			n++
		}
	}
	return n
}

func toKeys(raw [][]byte) []ed25519.PublicKey {
	out := make([]ed25519.PublicKey, len(raw))
	for i, k := range raw {
		out[i] = k
	}
	return out
}

// rules checks what each kind of act may change, and applies its effects beyond replacing the member's entry.
func (r *Roster) rules(a *act.Act, m, next *Member) error {
	switch a.Kind() {
	case act.Admit:
		return r.admit(a.Member)
	case act.Leave:
		next.Left = true
		if !a.Member.Equal(m.Member) {
			return errors.New("an act that ends a membership changes nothing else of the entry")
		}
		return nil
	case act.Remove:
		// Collecting the root holders' signatures takes days. Changes that the member made meanwhile are kept, but do
		// not invalidate the act.
		next.Left, next.Member = true, m.Member
		return nil
	case act.Restore:
		if err := r.restore(a, m, next); err != nil {
			return err
		}
	case act.Move:
		return r.move(a, m, next)
	}
	return unchanged(m.Member, a.Member, "id", "kind", "country", "origin")
}

func (r *Roster) admit(m *act.Member) error {
	if other, ok := r.skeletons[act.Skeleton(m.ID())]; ok {
		return fmt.Errorf("the id %s can be taken for %s", m.ID(), other)
	}
	if err := r.checkNewOrigin(m.Origin()); err != nil {
		return err
	}
	if w := r.Root().Witness(m.ID()); w != nil {
		return matches(w, m)
	}
	return nil
}

// restore readmits a former member and settles the proofs against keys that were replaced.
func (r *Roster) restore(a *act.Act, m, next *Member) error {
	if !m.Left && len(a.Message.GetSettled()) == 0 {
		return fmt.Errorf("%s is a member, and the act settles nothing", m.ID())
	}
	next.Left, next.Doubts = false, nil
	left := len(a.Message.GetSettled())
	for _, d := range m.Doubts {
		if !slices.ContainsFunc(a.Message.GetSettled(), func(h []byte) bool { return [32]byte(h) == d.Proof }) {
			next.Doubts = append(next.Doubts, d)
			continue
		}
		left--
		if slices.ContainsFunc(a.Member.Keys(), func(k act.Key) bool { return string(k.Raw) == string(d.Key.Key) }) {
			return fmt.Errorf("the proof %x accuses %v, which %s still uses: change the key first", d.Proof[:8], d.Key, m.ID())
		}
		if r.witness(d.Key) != nil {
			return fmt.Errorf("the proof %x accuses %v, which root.json still names: replace the witness first", d.Proof[:8], d.Key)
		}
	}
	if left > 0 {
		return fmt.Errorf("the act settles %d proofs that are not open against %s", left, m.ID())
	}
	return nil
}

// move continues the member's log under a new origin with new keys.
func (r *Roster) move(a *act.Act, m, next *Member) error {
	// Holders who agree to a move must not hand the city to other people unawares.
	if err := unchanged(m.Member, a.Member, "id", "kind", "country", "publishers", "recovery_key"); err != nil {
		return err
	}
	if err := r.checkNewOrigin(a.Member.Origin()); err != nil {
		return err
	}
	if string(a.Member.Log[0].Key) == string(m.Log[0].Key) {
		return errors.New("a log that moves needs new keys: the old ones may have signed two histories")
	}
	next.Earlier = slices.Clone(m.Earlier)
	// The current log starts only when the previous one has an end. If it has not started, the new log replaces it.
	if n := len(next.Earlier); n == 0 || next.Earlier[n-1].End != nil {
		next.Earlier = append(next.Earlier, Earlier{Origin: m.Origin(), at: r.Size()})
	}
	return m.nameEnd(next.Earlier, a.Message.GetEnd())
}

// nameEnd records the end of the last of some logs. The root holders must name it if the log has forked. It must cover
// everything that an END made final. It replaces larger ends that they named before, because nobody may have those entries.
func (m *Member) nameEnd(logs []Earlier, end *registryv1.LogHead) error {
	of := &logs[len(logs)-1]
	if end == nil {
		if slices.ContainsFunc(m.Doubts, func(d Doubt) bool { return d.Key.Name == of.Origin }) {
			return fmt.Errorf("there is a proof that %s showed two histories: the act must name the head at which it ends", of.Origin)
		}
		return nil
	}
	if end.GetOrigin() != of.Origin {
		return fmt.Errorf("the act names an end of %s, but the log that needs one is %s", end.GetOrigin(), of.Origin)
	}
	named := End{end.GetSize(), proof.Hash(end.GetRoot())}
	for _, final := range m.FinalEnds() {
		if named.Size < final.Size || named.Size == final.Size && named.Root != final.Root {
			return fmt.Errorf("%s can't end at size %d: size %d was final when a key ended there, and had the root %v", of.Origin, named.Size, final.Size, final.Root)
		}
	}
	for i := range logs {
		if e := &logs[i]; e == of || e.Named && e.End.Size >= named.Size {
			e.End, e.Named = &named, true
		}
	}
	return nil
}

// unchanged refuses an entry that changes one of these fields.
func unchanged(old, now *act.Member, fields ...string) error {
	a, b := old.Entry.ProtoReflect(), now.Entry.ProtoReflect()
	for _, f := range fields {
		d := a.Descriptor().Fields().ByName(protoreflect.Name(f))
		if !a.Get(d).Equal(b.Get(d)) {
			return fmt.Errorf("this act can't change %s of %s", f, old.ID())
		}
	}
	return nil
}

// checkKeys rejects keys that were used before, except those that root.json reserves for the member (T-06).
func (r *Roster) checkKeys(now *act.Member, m *Member) error {
	var old *act.Member
	if m != nil {
		old = m.Member
	}
	logs := 0
	for _, k := range now.NewKeys(old) {
		if was := r.claimed(k.Raw); was != "" && was != root.Reserved(string(k.Role), now.ID()) {
			return fmt.Errorf("the new %s key with the id %s is %s already, or was", k.Role, declaration.KeyIDOf(k.Raw), was)
		}
		if k.Role == act.RoleLog {
			logs++
		}
	}
	if logs == 1 {
		return errors.New("the two log keys are changed together")
	}
	if now.Log[0].ID() == now.Log[1].ID() {
		return errors.New("the two log keys have the same short id: make others")
	}
	if logs == 0 || m == nil {
		return nil
	}
	// A signature line names its key by 32 bits, and not by its type. A new key with an old one's id would make the old heads
	// unverifiable.
	for _, was := range m.logKeys(now.Origin(), 0) {
		if slices.ContainsFunc(was[:], func(k checkpoint.VKey) bool { return k.ID() == now.Log[0].ID() || k.ID() == now.Log[1].ID() }) {
			return errors.New("a new log key has the same short id as an earlier one: make another")
		}
	}
	return nil
}

// stopKeys marks the officer and log keys that are missing from the new entry as stopped. A later END sets their end.
func (r *Roster) stopKeys(next, m *Member) {
	if m == nil {
		return
	}
	next.Stopped = slices.Clone(next.Stopped)
	for _, key := range m.Officers() {
		if !next.Has(act.Key{Role: act.RolePublisher, Raw: key}) {
			next.Stopped = append(next.Stopped, Stopped{Officer: key, at: r.Size()})
		}
	}
	if !next.Log[0].Equal(m.Log[0]) {
		next.Stopped = append(next.Stopped, Stopped{Log: &m.Log, at: r.Size()})
	}
	for _, e := range next.Earlier {
		if e.End != nil {
			endLog(next.Stopped, e.Origin, e.End.Size)
		}
	}
	if next.Origin() != m.Origin() && next.From(next.Origin()).Origin != m.Origin() { // The current log never started.
		endLog(next.Stopped, m.Origin(), 0)
	}
}

// endLog ends a log's stopped keys at a size, unless they end earlier.
func endLog(stopped []Stopped, origin string, size uint64) {
	for i := range stopped {
		if s := &stopped[i]; s.Log != nil && s.Log[0].Name == origin && (s.End == nil || *s.End > size) {
			s.End = &size
		}
	}
}
