package rulebook

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

func TestThirdBookPassesItsCases(t *testing.T) {
	testenv.Variant(t)
	testenv.SkipInRace(t)
	t.Parallel()
	must(t, Third().Check(t.Context()))
}

func TestThirdBookIsFrozenAndLeavesRoom(t *testing.T) {
	if Third().Hash != index.ThirdBook {
		t.Errorf("book 3 has the hash %s, want %s", Third().Hash, index.ThirdBook)
	}
	changes, err := Third().FormatChanges()
	must(t, err)
	t.Logf("book 3 takes %d of %d bytes", len(changes), MaxChanges)
	if len(changes) > MaxChanges-8<<10 {
		t.Errorf("book 3 takes %d bytes, and leaves an alliance less than 8 KiB", len(changes))
	}
}

// Book 3 leaves out many cases to fit into root.json. They must hold all the same.
func TestThirdBookDiffersFromTheSecondOnlyWhereItMeansTo(t *testing.T) {
	testenv.Variant(t)
	testenv.SkipInRace(t)
	t.Parallel()
	second, third := newTown(t, Second()), newTown(t, Third())
	var got []string
	for _, earlier := range []*Book{Shipped(), Second()} {
		for _, r := range earlier.Rules {
			cases, err := r.parseCases()
			must(t, err)
			for _, c := range cases {
				if Third().try(t.Context(), third.Scratch, Third().Rule(r.ID), c, false) != nil && Second().try(t.Context(), second.Scratch, Second().Rule(r.ID), c, false) == nil {
					got = append(got, r.ID+" "+c.title)
				}
			}
		}
	}
	want := []string{
		"O-01 An assessment that is promised is not met until its date, and overdue after it. Another exemption holds until its review.",
		`O-10 A pledge earns nothing before it is kept. "Done" needs a document.`, // A year now ends on its last day.
		"O-01 One system is assessed, one is not, one is promised, one is exempt, and one is erased.",
		"O-26 Two policies have a document, one lacks it, one is absent, and one is promised.",
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("these cases hold in book 2, and fail in book 3 (-want +got):\n%s", diff)
	}
}

func TestFaultyOverallIsRefused(t *testing.T) {
	for file, want := range map[string]string{"O-34.sql": `no rule "O-34"`, ScoringFile: "and the file scores.sql"} {
		if _, err := Third().with(map[string]string{file: ""}); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("without %s the error is %v, want one with %q", file, err, want)
		}
	}
}

func TestComingBookIsToldInSentences(t *testing.T) {
	edition := func(b *Book, day string) Edition {
		changes, err := b.FormatChanges()
		must(t, err)
		return Edition{index.RuleBook{SHA256: b.Hash, Changes: string(changes)}, day}
	}
	all := []Edition{edition(Second(), "2026-01-01"), edition(Shipped(), "2027-06-01"), edition(Third(), "2027-03-01")}
	coming := ComingAfter(all, "2027-02-28")
	if len(coming) != 1 || ComingAfter(all, "2027-03-01") != nil {
		t.Fatalf("%d books come, want only book 3 until it starts", len(coming))
	}
	told := words.Join("\n", coming[0].Say(words.English())...).String()
	for _, want := range []string{"“Duties of membership” gives the rank", "will read: " + Third().Rule(PledgeRule).Sentence, "is new: " + Third().Rule(PolicyRule).Sentence} {
		if !strings.Contains(told, want) || strings.Contains(told, Third().Rule("O-12").Title) {
			t.Errorf("want %q, and nothing about O-12, in:\n%s", want, told)
		}
	}
}
