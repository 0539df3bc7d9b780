package rescue

import (
	"cmp"
	"context"
	"crypto/ed25519"
	"crypto/sha256"
	"errors"
	"fmt"
	"math"
	"os"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/ledger"
	"github.com/cityproof/cityproof/internal/ledger/cardfile"
	"github.com/cityproof/cityproof/internal/ledger/stopfile"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/office/profile"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// readReceipts returns the verified receipts that the options name, in the order of their entries. verify
// returns nil for one of another log. officers returns the keys of a city's officers.
func (o Options) readReceipts(verify func(*receipt.Receipt) *receipt.Verdict, officers func(city string) []ed25519.PublicKey) (all []proven, err error) {
	for _, path := range o.Receipts {
		before, unproven := len(all), 0
		files, err := office.ReceiptsIn(path)
		if err != nil {
			return nil, office.Misuse.Of(err, "nothing was restored; correct --erasures-from")
		}
		for _, file := range files {
			var v *receipt.Verdict
			r, err := office.ReadReceipt(file)
			if err == nil {
				v = verify(r)
			}
			if err == nil && v == nil {
				v = signedErasure(r, officers)
			}
			if v == nil || v.Statement == nil {
				unproven++
				continue
			}
			if v.Statement.Erasure(v.Body) == nil {
				r, v.Body = nil, nil // Only its city's keys are of use.
			}
			all = append(all, proven{v, r})
		}
		if len(all) == before && !hasDecisions(path) {
			return nil, office.Misuse.Of(fmt.Errorf("%s holds no receipt that these logs' keys have signed", path), "nothing was restored; correct --erasures-from, or leave it out")
		}
		if unproven > 0 {
			o.User.Warn(profile.Warning{Code: "unproven", Text: fmt.Sprintf("receipts in %s that do not verify were left out: %d.", path, unproven)})
		}
	}
	slices.SortStableFunc(all, func(a, b proven) int { return cmp.Compare(a.Index, b.Index) })
	return all, nil
}

// signedErasure returns the notice of erasure in a receipt if a known officer has signed it, and otherwise nil. So
// her order counts although a backup from before an earlier restore does not know the log in which it stands.
func signedErasure(r *receipt.Receipt, officers func(city string) []ed25519.PublicKey) *receipt.Verdict {
	signed, err := declaration.ParseSigned(r.Statement)
	if err != nil || sha256.Sum256(r.Body) != signed.Statement.BodySHA256 {
		return nil
	}
	body, _, err := signed.Statement.ReadBody(r.Body)
	if err != nil || signed.Statement.Erasure(body) == nil {
		return nil
	}

	keys := officers(signed.Statement.City)
	err = signed.Envelope.Verify(func(id declaration.KeyID) (ed25519.PublicKey, bool) {
		at := slices.IndexFunc(keys, func(key ed25519.PublicKey) bool { return declaration.KeyIDOf(key) == id })
		if at < 0 {
			return nil, false
		}
		return keys[at], true
	})
	if err != nil {
		return nil
	}
	return &receipt.Verdict{Statement: signed.Statement, Body: body, Index: r.Proof.Index, Leaf: proof.LeafHash(r.Statement)}
}

// hasDecisions reports whether a folder has cards or a stop list. Keeping something private leaves no receipt.
func hasDecisions(folder string) bool {
	entries, _ := os.ReadDir(folder) // A file has none.
	return slices.ContainsFunc(entries, func(e os.DirEntry) bool {
		return strings.HasPrefix(e.Name(), cardfile.FolderPrefix) || strings.HasPrefix(e.Name(), stopfile.FolderPrefix)
	})
}

type proven struct {
	*receipt.Verdict
	notice *receipt.Receipt // nil unless it erases
}

// carryErasures applies a city's later erasures to its data. Where the log has the erased entry, it also
// appends the notice as its officer signed it, if that counts at the log's end. That end is then part of
// the former log, although the former keys never sign it.
func (o Options) carryErasures(ctx context.Context, data ledger.Offline, city string, all []proven, counts func(*declaration.Signed, uint64) bool) (erased int, next uint32, err error) {
	bodies := ledger.Erased{}
	for _, p := range all {
		if p.notice == nil || p.Statement.City != city {
			continue
		}
		e := p.Statement.Erasure(p.Body)
		isThere, err1 := data.Has(p.Leaf)
		hasText, err2 := data.Has(e.Leaf)
		if err := errors.Join(err1, err2); err != nil {
			return 0, 0, err
		}
		signed, err := declaration.ParseSigned(p.notice.Statement)
		_, unread := data.File(ctx, p.Statement.BodySHA256) // A notice that was sent again has the same body.
		switch size, _ := data.Head(); {
		case isThere || unread == nil || err != nil:
		case !hasText:
			bodies[e.Body] = math.MaxUint64
		case counts(signed, size):
			bodies[e.Body], err = size, data.Append(ctx, p.notice.Statement, p.notice.Body)
		default:
			bodies[e.Body] = math.MaxUint64
			o.User.Warn(profile.Warning{Code: "notice-lost", Text: fmt.Sprintf("the text that %s/%s erased is left out, but the backup does not know that notice's key or log. "+
				"No audit of %[1]s passes until its officer has run cityproof resend with that receipt.", city, p.Statement.Subject)})
		}
		if err != nil {
			return 0, 0, err
		}
	}
	next, err = data.Settle(ctx, bodies)
	return len(bodies), next, err
}

// retired returns the officers' keys of a member that a receipt shows as stopped.
func retired(m *roster.Member, all []proven) []ed25519.PublicKey {
	return slices.DeleteFunc(m.Officers(), func(key ed25519.PublicKey) bool {
		return !slices.ContainsFunc(all, func(p proven) bool {
			return p.Member != nil && slices.ContainsFunc(p.Member.Stopped, func(s roster.Stopped) bool { return key.Equal(s.Officer) })
		})
	})
}
