package duties

import (
	"context"
	"crypto/sha256"
	"encoding/hex"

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
	table     []byte                       // nil if this site lacks it
	standings map[string]rulebook.Standing // nil without a table that can be read
}

// FindSigned returns the scorecard of a day, or the latest one if day is empty. It returns nil if
// the secretariat has signed none. files may be nil.
func FindSigned(ctx context.Context, v *index.View, day string, files Attachments) (*SignedScorecard, error) {
	r, err := index.SignedScorecard(ctx, v, day)
	if r == nil || err != nil {
		return nil, err
	}
	sum := r.Body.GetFinding().GetScorecardSha256()
	s := &SignedScorecard{Day: r.Body.GetFinding().GetAsOf(), Key: r.Key(), hash: hex.EncodeToString(sum)}
	if !rulebook.IsDay(s.Day) {
		return nil, nil
	}
	if files == nil || len(sum) != sha256.Size {
		return s, nil
	}
	if table, _ := files(r.City, [sha256.Size]byte(sum)); sha256.Sum256(table) == [sha256.Size]byte(sum) {
		s.table = table
		s.standings, _ = rulebook.ParseStandings(table, s.Day) // Whoever recounts the finding is told what is wrong.
	}
	return s, nil
}

// SignedRank is a city's place in a signed scorecard.
type SignedRank struct {
	words.Link              // the rank, which leads to the count of its day
	Shared     words.Phrase // nil unless other cities have it too
	Source     words.Link   // who signed it for which day, which leads to the finding
}

// RankOf returns nil if a city has no signed rank. A proved fork voids it. s may be nil.
func (s *SignedScorecard) RankOf(rd *describe.Reader, city string) *SignedRank {
	if s == nil || s.standings[city].Rank == 0 || rd.Members[city].InDoubt || rd.Members[city].DoubtedLater {
		return nil
	}
	place, then := s.standings[city], rd.LinkingTo(s.Day)
	if rd.Archived { // It has only one day.
		then = rd
	}
	return &SignedRank{
		Link:   words.Link{Text: rd.Say("fair.rank", "rank", place.Rank, "total", len(s.standings)), Href: then.Link("/scores", "city", city) + "#why"},
		Shared: rulebook.Place{Rank: place.Rank, Sharing: place.Sharing}.SayShared(rd.Language),
		Source: s.source(rd),
	}
}

// source links to today's page of the finding, which was logged after its day.
func (s *SignedScorecard) source(rd *describe.Reader) words.Link {
	return words.Link{Text: rd.Say("fair.signed.for", "date", rd.Date(s.Day)), Href: rd.LinkingTo("").Link("/records/" + s.Key)}
}

// Confirms reports whether the scorecard is the report's own. s may be nil.
func (s *SignedScorecard) Confirms(report *rulebook.Report) bool {
	return s != nil && s.Day == report.Day && s.hash == report.Hash()
}

// AddSigned gives each city its signed rank. On the scorecard's own day, it also gives each whose
// recount differs its signed figure: an erasure can change a past day. s may be nil.
func (t *ScoreTable) AddSigned(rv *Review, s *SignedScorecard) {
	if s == nil {
		return
	}
	t.Source = s.source(rv.Reader)
	if s.standings == nil {
		t.Notes = append(t.Notes, rv.Say("fair.signed.lacking"))
	}
	figures := map[string]words.Phrase{}
	if s.Day == rv.Report.Day && !rv.Report.Unfinished && !s.Confirms(rv.Report) {
		t.Notes = append(t.Notes, rv.Say("fair.signed.note", "record", words.Own(s.Key, "")))
		differences, _ := rv.Report.Differences(s.table) // Without a table there is only the note.
		for _, d := range differences {
			figure := rv.Say("duties.unranked")
			if d.Theirs >= 0 {
				figure = rulebook.SayPoints(rv.Language, d.Theirs)
			}
			figures[d.City] = rv.Say("fair.signed", "name", shortPrinciple(rv, 0), "score", figure)
		}
	}
	for _, rows := range [][]ScoreRow{t.Rows, t.Unranked} {
		for i := range rows {
			rows[i].Signed, rows[i].Rank = figures[rows[i].ID], s.RankOf(rv.Reader, rows[i].ID)
			t.HasRanks = t.HasRanks || rows[i].Rank != nil
		}
	}
	if t.HasRanks && rv.Group.Members != nil {
		t.Notes = append(t.Notes, rv.Say("trend.group.ranks"))
	}
}
