package finding

import (
	"cmp"
	"slices"

	"github.com/cityproof/cityproof/internal/alliance/evidence"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/words"
)

// forkRule is the rule that a member fails while its log is in doubt.
const forkRule = "O-21"

// OperatorNames returns the registry's names of those who held the keys of a forked log.
func OperatorNames(operators evidence.Operators, members []index.City) (names []words.Phrase) {
	for _, id := range operators {
		name := id
		if i := slices.IndexFunc(members, func(c index.City) bool { return c.ID == id }); i >= 0 {
			name = cmp.Or(members[i].Name, id)
		}
		names = append(names, words.Own(name, ""))
	}
	return names
}

// HeldBy returns the sentence that names who held the keys of a forked log, or nil without names.
func HeldBy(l *words.Language, names []words.Phrase) words.Phrase {
	if len(names) == 0 {
		return nil
	}
	return l.Say("hosted.keys", "names", l.List(names...))
}
