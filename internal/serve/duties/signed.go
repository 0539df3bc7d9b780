package duties

import (
	"context"
	"crypto/sha256"
	"encoding/hex"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
)

// Attachments returns a file of a member's log.
type Attachments func(member string, sum [sha256.Size]byte) ([]byte, error)

// SignedScorecard is one that the secretariat has published. Pages show no other rank than its.
type SignedScorecard struct {
	Day, Key string

	hash      string
	standings map[string]rulebook.Standing // nil without a table that can be read
}

// FindSigned returns the scorecard of a day, or the latest one if day is empty. It returns nil if
// the secretariat has signed none. files may be nil.
func FindSigned(ctx context.Context, v *index.View, day string, files Attachments) (*SignedScorecard, error) {
	r, err := v.SignedScorecard(ctx, day)
	if r == nil || err != nil {
		return nil, err
	}
	return signedIn(r, files), nil
}

// signedIn returns nil if a record is no scorecard of a day.
func signedIn(r *index.Record, files Attachments) *SignedScorecard {
	sum := r.Body.GetFinding().GetScorecardSha256()
	s := &SignedScorecard{Day: r.Body.GetFinding().GetAsOf(), Key: r.Key(), hash: hex.EncodeToString(sum)}
	if r.Body.GetFinding().GetType() != declarationv1.FindingType_FINDING_TYPE_SCORECARD || !rulebook.IsDay(s.Day) {
		return nil
	}
	if files == nil || len(sum) != sha256.Size {
		return s
	}
	if table, _ := files(r.City, [sha256.Size]byte(sum)); sha256.Sum256(table) == [sha256.Size]byte(sum) {
		s.standings, _ = rulebook.ParseStandings(table, s.Day) // Whoever recounts the finding is told what is wrong.
	}
	return s
}

// SignedRank is a city's place in a signed scorecard.
type SignedRank struct {
	words.Link              // the rank, which leads to the count of its day
	Shared     words.Phrase // nil unless other cities have it too
	Source     words.Link   // who signed it for which day, which leads to the finding
}

// RankOf returns nil if a city has no signed rank. A proved fork voids it. s may be nil.
func (s *SignedScorecard) RankOf(rd *describe.Reader, city string) *SignedRank {
	if s == nil || s.standings[city].Rank == 0 || isForked(rd, city) {
		return nil
	}
	place := s.standings[city]
	return &SignedRank{
		Link:   words.Link{Text: rd.Say("fair.rank", "rank", place.Rank, "total", len(s.standings)), Href: s.whyAddress(rd, city)},
		Shared: rulebook.Place{Rank: place.Rank, Sharing: place.Sharing}.SayShared(rd.Language),
		Source: s.source(rd),
	}
}

func isForked(rd *describe.Reader, city string) bool {
	return rd.Members[city].InDoubt || rd.Members[city].DoubtedLater
}

// onItsDay returns a reader whose links lead to the scorecard's day.
func (s *SignedScorecard) onItsDay(rd *describe.Reader) *describe.Reader {
	if rd.Archived { // It has only one day.
		return rd
	}
	return rd.LinkingTo(s.Day)
}

// whyAddress leads to the rules behind a city's signed score.
func (s *SignedScorecard) whyAddress(rd *describe.Reader, city string) string {
	return s.onItsDay(rd).Link("/scores", "city", city) + "#why"
}

// source links to today's page of the finding, which was logged after its day.
func (s *SignedScorecard) source(rd *describe.Reader) words.Link {
	return words.Link{Text: rd.Say("fair.signed.for", "date", rd.Date(s.Day)), Href: rd.LinkingTo("").Link("/records/" + s.Key)}
}

// Confirms reports whether the scorecard is the report's own. s may be nil.
func (s *SignedScorecard) Confirms(report *rulebook.Report) bool {
	return s != nil && s.Day == report.Day && s.hash == report.Hash()
}
