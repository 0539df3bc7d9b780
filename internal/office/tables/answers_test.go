package tables_test

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/office/tables"
	"github.com/cityproof/cityproof/internal/office/workspace"
)

const (
	townsTable    = "Name,Description,Grade\nPermit check,Compares applications.,A\nBin forecast,Predicts full bins.,B\n"
	railwaysTable = "Name,Description,Grade\nPlatform watcher,Finds people.,A\nFare checker,Flags dodgers.,B\n"
)

// bring opens a table under a name, with its own mapping if the folder has one, and makes its first plan.
func bring(t *testing.T, folder, name, content string, hasPerson bool) *tables.Sheet {
	t.Helper()
	s := newSheet(folder, name, []byte(content))
	s.HasPerson, s.IsChosen = hasPerson, hasPerson
	check(t, s.Read(&mapping.Mapping{}))
	draftsOf(t, s)
	return s
}

func answerAndCommit(t *testing.T, s *tables.Sheet, answers map[mapping.RowQuestion]mapping.RowAnswer) {
	t.Helper()
	for q, a := range answers {
		s.AnswerRows(s.In.Mapping, q, a)
	}
	check(t, draftsOf(t, s).Commit())
}

func TestAPlainAnswerBelongsToOneTable(t *testing.T) {
	type answers = map[mapping.RowQuestion]mapping.RowAnswer
	yes, no := mapping.RowAnswer{All: true}, mapping.RowAnswer{}
	rule := mapping.RowAnswer{Column: "Grade", Values: map[string]bool{"A": true, "B": false}}
	folder := t.TempDir()
	answerAndCommit(t, bring(t, folder, "town.csv", townsTable, true), answers{mapping.Ours: yes, mapping.Public: yes, mapping.Have: rule})

	has := func(what string, s *tables.Sheet, want answers) {
		t.Helper()
		if diff := cmp.Diff(want, s.In.Mapping.RowAnswers); diff != "" {
			t.Errorf("%s (-want +got):\n%s", what, diff)
		}
	}
	has("a script reads another table as before", bring(t, folder, "railway.csv", railwaysTable, false), answers{mapping.Ours: yes, mapping.Have: rule})
	posted := bring(t, folder, "railway.csv", railwaysTable, true)
	posted.LeaveToScript()
	has("so does a program that answers the desk's page", posted, answers{mapping.Ours: yes, mapping.Have: rule})
	railway := bring(t, folder, "railway.csv", railwaysTable, true)
	has("a person's other table has only the rule", railway, answers{mapping.Have: rule})
	answerAndCommit(t, railway, answers{mapping.Ours: no, mapping.Public: yes})
	own, err := workspace.Folder(folder).ReadFile("railway.mapping.yaml")
	check(t, err)
	if !strings.Contains(string(own), "ours: no\npublic: ask\n") {
		t.Errorf("the second table's own mapping lacks its answers:\n%s", own)
	}
	for range 2 { // Bringing either again must not give its answers to the other.
		town := bring(t, folder, "town 2028.csv", townsTable, true)
		has("the first table under another name", town, answers{mapping.Ours: yes, mapping.Have: rule})
		answerAndCommit(t, town, nil)
		railway = bring(t, folder, "railway.csv", railwaysTable, true)
		has("the second table", railway, answers{mapping.Ours: no, mapping.Have: rule})
		answerAndCommit(t, railway, nil)
	}
}

func TestOnlyAFirstYesIsSavedAsAsk(t *testing.T) {
	for yaml, want := range map[string]string{"": "ask", "public: ask": "ask", "public: yes": "yes", "public: no": "yes"} {
		s := openSheet(t, t.TempDir(), "", []byte(townsTable), yaml)
		s.AnswerRows(s.In.Mapping, mapping.Public, mapping.RowAnswer{All: true})
		if got := string(s.In.Mapping.Format(nil)); !strings.Contains(got, "public: "+want+"\n") {
			t.Errorf("a yes after %q gives:\n%s\nwant public: %s", yaml, got, want)
		}
	}
}
