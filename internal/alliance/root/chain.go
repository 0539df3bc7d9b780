package root

import (
	"fmt"
	"slices"
)

// Chain returns all versions up to a trusted one, oldest first, each with the signatures that the registry wants. get reads a
// version from one source, which need not be trusted. After an error, try another source.
//
// A fingerprint does not cover signatures, so a source can strip or pad a true version. A copy can be checked only against
// the version before it. So Chain goes back by fingerprints, and then verifies forwards.
func Chain(trusted *Root, get func(version int64) (*Root, error)) ([]*Root, error) {
	chain := []*Root{trusted}
	for v := trusted; v.Version > 1; v = chain[len(chain)-1] {
		older, err := get(v.Version - 1)
		if err != nil {
			return nil, err
		}
		if !v.Follows(older) || older.Version != v.Version-1 {
			return nil, fmt.Errorf("version %d of root.json does not follow this version %d, with the fingerprint %s", v.Version, older.Version, older.ID)
		}
		chain = append(chain, older)
	}
	slices.Reverse(chain)
	err := chain[0].Verify()
	for i := 1; i < len(chain) && err == nil; i++ {
		if err = chain[i-1].VerifyNext(chain[i]); err != nil && chain[i] == trusted { // People compare only its fingerprint.
			if whole, missing := get(trusted.Version); missing == nil && whole.Same(trusted) {
				chain[i], err = whole, chain[i-1].VerifyNext(whole)
			}
		}
	}
	if err != nil {
		return nil, err
	}
	return chain, nil
}

// Before returns a trusted version and, oldest first, as many before it as others has without a gap.
// Their fingerprints vouch for them, so their signatures are not checked.
func Before(trusted *Root, others []*Root) []*Root {
	chain := []*Root{trusted}
	for {
		i := slices.IndexFunc(others, chain[0].Follows)
		if i < 0 {
			return chain
		}
		chain = slices.Insert(chain, 0, others[i])
	}
}

// After extends a chain of trusted versions by those of others that [Accept] takes.
func After(chain, others []*Root) []*Root {
	for {
		i := slices.IndexFunc(others, func(next *Root) bool { return next.Follows(chain[len(chain)-1]) && Accept(chain, next) == nil })
		if i < 0 {
			return chain
		}
		chain = append(slices.Clip(chain), others[i])
	}
}
