package update

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// This file lets the nickname that a user gives to a list decide which records it may continue.
// Places alone can't: a city's whole list of cameras also has those of one district.

// ErrWithheld means that a list under a new nickname would publish places that a record withholds.
var ErrWithheld = errors.New("the file may have places that are withheld")

// isByName reports whether the file is a list that the user has named.
func (c *comparison) isByName() bool { return c.isPlaces && c.opt.IsAsGiven }

// givenName returns what the memory keeps of the list's nickname.
func (c *comparison) givenName() string {
	switch {
	case c.isByName():
		return fingerprint(c.opt.As)
	case c.table != nil:
		return c.table.As
	}
	return ""
}

// mayContinue reports whether the file may continue the records of one table. as is that table's
// givenName. Where it is not known, the nicknames tell: those of several systems begin with it.
func (c *comparison) mayContinue(members []*candidate, as string) bool {
	if !c.isByName() || as == c.givenName() {
		return true
	}
	return slices.ContainsFunc(members, func(m *candidate) bool { return c.hasName(m, as == "" && len(members) > 1) })
}

// hasName reports whether a record has or had a nickname that the file would give. With orStem, it
// may also go on after the given one.
func (c *comparison) hasName(m *candidate, orStem bool) bool {
	_, first, _ := strings.Cut(m.record.Body.GetSourceId(), ":")
	return slices.ContainsFunc([]string{m.record.Body.GetNickname(), first}, func(name string) bool {
		return name == c.opt.As || orStem && strings.HasPrefix(name, c.opt.As+"-") ||
			slices.ContainsFunc(c.trace.Systems, func(s *importer.System) bool { return strings.HasSuffix(s.ID, ":"+name) })
	})
}

// noteOverlaps tells of the records under other names that have places of the file's new systems.
func (o *overlaps) noteOverlaps(apart []*candidate) error {
	isTold := map[*Record]bool{}
	for _, m := range apart {
		if isTold[m.record] || !m.record.Stands() {
			continue
		}
		isTold[m.record] = true
		if err := o.measure(m); err != nil {
			return err
		}
		r, shared := m.record, 0
		for _, p := range o.pairs {
			if p.candidate != nil {
				continue
			}
			shared += o.shared[m][p]
			if n := o.shared[m][p]; n > 0 && n == o.size[m] && n == p.distinct {
				o.doubled = r
			}
			if declaration.WithholdsSites(r.Body) && (shared > 0 || o.mayWithhold(m, p) && o.isSameGroup(p, m)) {
				return fmt.Errorf("%w: those of %s, whose nickname is %q", ErrWithheld, r.Key(), r.Body.GetNickname())
			}
		}
		if shared > 0 {
			o.Notes = append(o.Notes, Note{Key: r.Key(), Why: Overlaps, Name: title(r.Body), Subject: r.Statement.Subject,
				Nickname: r.Body.GetNickname(), Places: shared})
		}
	}
	return nil
}
