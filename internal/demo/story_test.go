package demo

import (
	"crypto/rand"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"
	"unicode"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/publication"
	"github.com/cityproof/cityproof/internal/register/withholding"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// town is the invented city's records, as a node would hold them.
type town struct {
	*publication.Memory
	dir    string
	next   map[declaration.Kind]uint32
	byName map[string]declaration.Subject
	bodies map[declaration.Subject]*declarationv1.Body
}

func (c *town) Next(kind declaration.Kind) (uint32, error) { return c.next[kind] + 1, nil }

func (c *town) Lookup(kind declaration.Kind, nickname string) (declaration.Subject, bool, error) {
	s, ok := c.byName[string(kind)+" "+nickname]
	return s, ok, nil
}

// folder is the officer's folder.
type folder struct{ fs.FS }

func (f folder) ReadFile(name string) ([]byte, error) { return fs.ReadFile(f.FS, name) }

func readWorkspace(t *testing.T, files folder) shorthand.Workspace {
	t.Helper()
	b, err := files.ReadFile(shorthand.WorkspaceFile)
	if err != nil {
		t.Fatal(err)
	}
	ws, err := shorthand.ParseWorkspace(b)
	if err != nil {
		t.Fatal(err)
	}
	return ws
}

// publish runs every rule of the door and returns the warnings.
func (c *town) publish(t *testing.T, ws shorthand.Workspace, drafts []*draft.Draft, now time.Time) (warnings []string) {
	t.Helper()
	if err := draft.Number(drafts, c); err != nil {
		t.Fatalf("numbering:\n%v", err)
	}
	records := make([]publication.Record, len(drafts))
	leaves := make([]proof.Hash, len(drafts))
	for i, d := range drafts {
		records[i] = draft.Preview(d, ws.City, now)
		hidden, secrets, err := withholding.Hide(d.Body, d.Subject, 1, rand.Reader)
		if err != nil {
			t.Fatal(err)
		}
		records[i].Body.Withheld = hidden.Withheld
		for name, secret := range secrets {
			if err := os.WriteFile(filepath.Join(c.dir, name), secret, 0o600); err != nil {
				t.Fatal(err)
			}
		}
		leaves[i] = proof.Hash{byte(i), byte(i >> 8), 1}
		if head, err := c.Newest(d.Subject); err == nil && head != nil {
			records[i].Statement.Revision, records[i].Statement.Previous = head.Head.Revision+1, head.Head.Leaf
		}
	}
	live, err := publication.CheckLive(records, leaves, c)
	if err != nil {
		t.Fatal(err)
	}
	for i, d := range drafts {
		for _, r := range slices.Concat(publication.CheckRecord(records[i], now), live[i]) {
			line := fmt.Sprintf("%s %s %s %s %q", r.Level, r.Rule, d.Nickname(), r.Field, r.Value)
			if r.Level == publication.Reject {
				t.Errorf("%s:%d: %s\n  %s %s", d.File, draft.Line(d, r.Field), line, r.Message, r.Hint)
			} else if !r.Incomplete { // A copy says only what its observer could see.
				warnings = append(warnings, line)
			}
		}
		c.Apply(records[i], leaves[i])
		s := d.Subject
		c.next[s.Kind] = max(c.next[s.Kind], s.Number)
		c.bodies[s] = records[i].Body
		if name := d.Body.GetNickname(); name != "" {
			c.byName[string(s.Kind)+" "+name] = s
		}
	}
	return warnings
}

// publishFile publishes one file as cityproof publish does, with a notice for each change.
func (c *town) publishFile(t *testing.T, files folder, name string, now time.Time) []*draft.Draft {
	t.Helper()
	ws := readWorkspace(t, files)
	b, err := files.ReadFile(name)
	if err != nil {
		t.Fatal(err)
	}
	drafts, err := shorthand.Parse(name, b, ws, files)
	if err == nil {
		err = draft.Number(drafts, c)
	}
	if err != nil {
		t.Fatal(err)
	}
	for _, d := range drafts {
		if d.Operation == declaration.Publish {
			continue
		}
		if err := shorthand.Amend(d, c.bodies[d.Subject], ws, files); err != nil {
			t.Fatal(err)
		}
		if notice := draft.Announce(d, draft.Explain([]*draft.Draft{d}, changes.Alone{Old: c.bodies[d.Subject]}, time.Time{})[0]); notice != nil {
			drafts = append(drafts, notice)
		}
	}
	want := ""
	if strings.HasSuffix(name, "-beach-drones.yaml") { // One city contradicts its denial.
		want = `WARN V-43 beach-drones deployment.capabilities "unmanned_aircraft_system"`
	}
	if got := strings.Join(c.publish(t, ws, drafts, now), "\n"); got != want {
		t.Errorf("%s gives the warnings\n%s\nwant %q", name, got, want)
	}
	return drafts
}

// publishStory publishes each of a member's files on its day.
func publishStory(t *testing.T, id string, today time.Time) (all []*draft.Draft) {
	t.Helper()
	dir := t.TempDir()
	byDate, err := writeStory(id, dir, today)
	if err != nil || len(byDate) == 0 {
		t.Fatalf("writeStory(%q) = %v, %v, want files", id, byDate, err)
	}
	c := &town{publication.NewMemory(), dir, map[declaration.Kind]uint32{}, map[string]declaration.Subject{}, map[declaration.Subject]*declarationv1.Body{}}
	for now := today.AddDate(0, 0, -storyDays); now.Before(today); now = now.Add(day) {
		for _, file := range slices.DeleteFunc(byDate[now.Format(time.DateOnly)], isErasure) {
			all = append(all, c.publishFile(t, folder{os.DirFS(dir)}, filepath.Base(file), now.Add(officeOpens))...)
		}
		delete(byDate, now.Format(time.DateOnly))
	}
	if len(byDate) > 0 {
		t.Errorf("these files are not dated within the year: %v", byDate)
	}
	return all
}

func TestStoryKeepsEveryRuleOnAnyDay(t *testing.T) {
	testenv.Variant(t)
	for _, today := range []time.Time{storyToday, time.Date(2040, 2, 29, 0, 0, 0, 0, time.UTC)} {
		for _, p := range people {
			t.Run(today.Format("2006/")+p.id, func(t *testing.T) { publishStory(t, p.id, today) })
		}
	}
}

func TestStoryShowsTheModel(t *testing.T) {
	kinds, operations := map[declaration.Kind]int{}, map[declaration.Operation]int{}
	var text strings.Builder
	for _, p := range people {
		for _, d := range publishStory(t, p.id, storyToday) {
			kinds[d.Kind()]++
			operations[d.Operation]++
			text.WriteString(d.Body.String())
		}
	}
	for _, kind := range declaration.Kinds() {
		if kind != declaration.Finding && kinds[kind] < 10 { // Findings come from oversight.go.
			t.Errorf("%d statements of kind %s, want at least 10", kinds[kind], kind)
		}
	}
	for op, want := range map[declaration.Operation]int{declaration.Publish: 280, declaration.Amend: 20, declaration.Withdraw: 2} {
		if operations[op] < want {
			t.Errorf("%d statements %s, want at least %d", operations[op], op, want)
		}
	}
	t.Logf("statements: %v, %v", operations, kinds)
	for _, script := range []string{"Arabic", "Cyrillic", "Han", "Hangul"} {
		if !strings.ContainsFunc(text.String(), func(r rune) bool { return unicode.Is(unicode.Scripts[script], r) }) {
			t.Errorf("no record is written in %s", script)
		}
	}
}

func TestShiftDates(t *testing.T) {
	const text, want = "2026-11-13-a.yaml, by 2026-11-15, since 2022-09", "2028-02-29-a.yaml, by 2028-03-02, since 2022-09"
	if got := shiftDates(text, time.Date(2028, 3, 1, 0, 0, 0, 0, time.UTC)); got != want {
		t.Errorf("shiftDates(%q) = %q, want %q", text, got, want)
	}
}
