package membership

import (
	"crypto/ed25519"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/audit/remote"
	"github.com/cityproof/cityproof/internal/office"
)

// Proposal says which partner is to be replaced, and by whom.
type Proposal struct {
	// Old is the id of the partner that goes. Nothing is asked of it.
	Old string
	// Request is the newcomer's request to join. If it is nil, Member is the id of a member.
	Request *act.Act
	Member  string
	// OldKey and NewKey are their root keys. If they are nil, Holders and Request must tell them.
	OldKey, NewKey ed25519.PublicKey
	Holders        Holders
	Reason         string
}

// Propose returns the unsigned replacement. Its version of root.json is good for at least a year.
func (p Proposal) Propose(in *remote.Registry, now time.Time) (*Replacement, error) {
	prev := in.Newest
	if err := p.checkOld(in); err != nil {
		return nil, err
	}
	r := new(Replacement)
	newcomer, err := p.newcomer(in.Roster)
	if err != nil {
		return nil, err
	}
	if in.Member(newcomer.ID()) == nil {
		r.Admit = &Paper{What: p.Request.Message, Signed: p.Request}
	}
	oldKey, err := p.oldKey(prev)
	if err != nil {
		return nil, err
	}
	newKey, err := p.newKey(in.Roster, newcomer.ID())
	if err != nil {
		return nil, err
	}
	d := NextVersion(prev)
	if inAYear := now.UTC().AddDate(1, 0, 0); inAYear.After(d.Expires) {
		d.Expires = inAYear
	}
	d.Keys = append(slices.DeleteFunc(slices.Clone(d.Keys), func(k ed25519.PublicKey) bool { return k.Equal(oldKey) }), newKey)
	t := &d.Terms
	t.Witnesses = append(slices.DeleteFunc(t.Witnesses, func(w root.Party) bool { return w.Member == p.Old }), PartyOf(newcomer))
	t.WitnessesSince = d.Version
	root.SortWitnesses(t.Witnesses)
	if r.Root, err = checkedVersion(d, in.Roots()); err != nil {
		return nil, office.Refusal.Of(err, "nothing was written")
	}
	if old := in.Member(p.Old); old != nil && !old.Left {
		r.Remove = &Paper{What: ActOn(now, in.Roster, old, act.Remove, old.Entry, p.Reason)}
		if r.Remove.Signed, err = act.Sign(r.Remove.What, standIn()); err != nil {
			return nil, office.Misuse.Of(err, "fix this and run the command again")
		}
	}
	return r, nil
}

func checkedVersion(d root.Draft, before []*root.Root) (*root.Root, error) {
	v, err := root.New(d)
	if err != nil {
		return nil, err
	}
	if err := before[len(before)-1].CheckNext(v); err != nil {
		return nil, err
	}
	return v, root.CheckHistory(before, v)
}

func (p Proposal) checkOld(in *remote.Registry) error {
	switch v := in.Newest; {
	case v.IsPilot():
		return office.Refusal.Of(errors.New("a pilot has no partners"), "cityproof-node grow makes it an alliance")
	case !in.Root().Same(v):
		return office.Refusal.Of(fmt.Errorf("version %d of root.json is not in the registry yet", v.Version), "cityproof alliance status says what it waits for")
	case v.Witness(p.Old) == nil:
		return office.Misuse.Of(fmt.Errorf("%q is no witness", p.Old),
			"cityproof alliance status lists the witnesses. If a former one still has a root key, name all keys with cityproof alliance next-root --root-key")
	case v.Terms.Registry.Operator == p.Old:
		return office.Refusal.Of(fmt.Errorf("%s keeps the registry", p.Old), "move the registry first: cityproof alliance next-root --help")
	}
	return nil
}

func (p Proposal) newcomer(r *roster.Roster) (*act.Member, error) {
	id := p.Member
	if p.Request != nil {
		id = p.Request.Member.ID()
	}
	m := r.Member(id)
	switch {
	case r.Root().Witness(id) != nil:
		return nil, office.Misuse.Of(fmt.Errorf("%s is a witness already", id), "name the partner that goes first, and then the one that comes")
	case m == nil && p.Request == nil:
		return nil, office.Misuse.Of(fmt.Errorf("%q is no member", id), "give the file of its request to join, which cityproof-node follow --name writes")
	case m == nil:
		if err := CheckPartnersRequest(r, p.Request); err != nil {
			return nil, office.Refusal.Of(fmt.Errorf("%s: %w", id, err), "ask for the file that cityproof-node follow --name has written")
		}
		return p.Request.Member, nil
	case m.Left || m.InDoubt():
		return nil, office.Refusal.Of(fmt.Errorf("%s has left, was removed or is in doubt", id), "cityproof alliance show "+id)
	case p.Request != nil && p.Request.Hash() != m.LastAct: // Nothing else vouches for the key in that file.
		return nil, office.Misuse.Of(fmt.Errorf("%s is a member, and this request is not the last act about it", id), "name it by its id, and give --new-root-key")
	}
	return m.Member, nil
}

// CheckPartnersRequest checks that a request to join comes from somebody with a node of their own, is
// signed by all its keys, and lacks nothing but the secretariat's signatures.
func CheckPartnersRequest(r *roster.Roster, request *act.Act) error {
	if e := request.Member.Entry; request.Kind() != act.Admit || e.GetOperator() != e.GetId() {
		return errors.New("this is no request to join from somebody with a node of their own")
	}
	if _, _, err := r.Entry(request.Format()); !errors.Is(err, roster.ErrTooFew) {
		return err
	}
	return nil
}

func (p Proposal) oldKey(v *root.Root) (ed25519.PublicKey, error) {
	var own, nameless []ed25519.PublicKey
	var all []string
	for _, key := range v.Keys {
		switch p.Holders.Of(key) {
		case p.Old:
			own = append(own, key)
		case "":
			nameless = append(nameless, key)
		}
		all = append(all, strings.TrimSpace(keyText(key)+" "+p.Holders.Of(key)))
	}
	hint := "give it as --old-root-key. It is the one that no other holder sees with cityproof keygen root.key --public. The root keys are " + strings.Join(all, ", ")
	switch holder := p.Holders.Of(p.OldKey); {
	case p.OldKey == nil && len(own) == 1:
		return own[0], nil
	case p.OldKey == nil && len(own) == 0 && len(nameless) == 1:
		return nameless[0], nil
	case p.OldKey == nil:
		return nil, office.Misuse.Of(fmt.Errorf("it is not on file which root key %s holds", p.Old), hint)
	case !HasRootKey(v, p.OldKey):
		return nil, office.Misuse.Of(fmt.Errorf("%s is no root key of version %d", keyText(p.OldKey), v.Version), hint)
	case holder != "" && holder != p.Old:
		return nil, office.Misuse.Of(fmt.Errorf("that root key is on file for %s", holder), "check the key. If the note is wrong, correct it in "+HoldersFile)
	}
	return p.OldKey, nil
}

func (p Proposal) newKey(r *roster.Roster, id string) (ed25519.PublicKey, error) {
	var key ed25519.PublicKey
	if m := r.Member(id); m != nil {
		key = RootKeyOf(m.Act)
	} else {
		key = RootKeyOf(p.Request.Message)
	}
	if key != nil && p.NewKey != nil && !key.Equal(p.NewKey) {
		return nil, office.Misuse.Of(fmt.Errorf("the request of %s carries another root key, %s", id, keyText(key)), "leave out --new-root-key, or ask for a new request")
	}
	if key == nil {
		key = p.NewKey
	}
	if key == nil {
		return nil, office.Misuse.Of(fmt.Errorf("%s has named no root key", id), "its holder runs cityproof keygen root.key --role root, and you give the public key as --new-root-key")
	}
	if HasRootKey(r.Root(), key) {
		return nil, office.Refusal.Of(fmt.Errorf("the key of %s is a root key already", id), "its holder makes a new one with cityproof keygen root.key --role root")
	}
	return key, nil
}
