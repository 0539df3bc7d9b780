package duties

import (
	"context"
	"crypto/sha256"
	"encoding/hex"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/register/words"
)

// Attachments returns a file of a member's log.
type Attachments func(member string, sum [sha256.Size]byte) ([]byte, error)

// SignedScorecard is the secretariat's newest one of a day.
type SignedScorecard struct {
	key, hash string
	table     []byte // nil if this site lacks it
}

// FindSigned returns nil if the secretariat has signed none. The view must be today's, and files may be nil.
func FindSigned(ctx context.Context, v *index.View, day string, files Attachments) (*SignedScorecard, error) {
	members, err := v.CitiesByID(ctx)
	if err != nil {
		return nil, err
	}
	found, _, err := v.Findings(ctx, index.FindingQuery{ScorecardOf: day, Limit: 1}) // The secretariat's come first.
	if len(found) == 0 || !members[found[0].City].Secretariat {
		return nil, err
	}
	sum := found[0].Body.GetFinding().GetScorecardSha256()
	s := &SignedScorecard{key: found[0].Key(), hash: hex.EncodeToString(sum)}
	if files == nil || len(sum) != sha256.Size {
		return s, nil
	}
	if table, _ := files(found[0].City, [sha256.Size]byte(sum)); sha256.Sum256(table) == [sha256.Size]byte(sum) {
		s.table = table
	}
	return s, nil
}

// AddSigned gives each city whose recount differs its signed figure. An erasure can change a past day. s may be nil.
func (t *ScoreTable) AddSigned(rv *Review, s *SignedScorecard) {
	if s == nil || rv.Report.Unfinished || s.hash == rv.Report.Hash() {
		return
	}
	t.Notes = append(t.Notes, rv.Say("fair.signed.note", "record", words.Own(s.key, "")))
	differences, _ := rv.Report.Differences(s.table) // Without a table there is only the note.
	figures := map[string]words.Phrase{}
	for _, d := range differences {
		figure := rv.Say("duties.unranked")
		if d.Theirs >= 0 {
			figure = rulebook.SayPoints(rv.Language, d.Theirs)
		}
		figures[d.City] = rv.Say("fair.signed", "name", shortPrinciple(rv, 0), "score", figure)
	}
	for _, rows := range [][]ScoreRow{t.Rows, t.Unranked} {
		for i := range rows {
			rows[i].Signed = figures[rows[i].ID]
		}
	}
}
