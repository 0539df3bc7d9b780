package audit

import (
	"fmt"
	"slices"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/logtime"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/register/publication"
	"github.com/cityproof/cityproof/internal/tlog/proof"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// Verdict is what an audit found: package audit says what each means.
type Verdict string

// The verdicts.
const (
	True         Verdict = "true"
	False        Verdict = "false"
	CouldNotTell Verdict = "could not tell"
)

// Findings holds a verdict and its reasons: failed checks first, then checks that could not be made.
type Findings struct {
	Verdict Verdict  `json:"verdict"`
	Reasons []string `json:"reasons,omitempty"`

	falsehoods int // of Reasons
}

// fail records what is false.
func (f *Findings) fail(why string) {
	f.Verdict = False
	if !slices.Contains(f.Reasons, why) && len(f.Reasons) < maxListed {
		f.Reasons = slices.Insert(f.Reasons, f.falsehoods, why)
		f.falsehoods++
	}
}

// unknown records a check that could not be made.
func (f *Findings) unknown(why string) {
	if f.Verdict != False {
		f.Verdict = CouldNotTell
	}
	if !slices.Contains(f.Reasons, why) {
		list(&f.Reasons, why)
	}
}

// add takes over the findings of a part.
func (f *Findings) add(part Findings) {
	for i, why := range part.Reasons {
		if i < part.falsehoods {
			f.fail(why)
		} else {
			f.unknown(why)
		}
	}
}

// Report is the result of an audit. The same head and trust file give the same JSON, except for Observed (invariant
// I9).
//
// Lists hold at most 1,000 items; the counts beside them count all.
type Report struct {
	Version int    `json:"version"` // of this format: 1
	Origin  string `json:"origin"`
	City    string `json:"city,omitempty"` // of the log's owner
	Size    uint64 `json:"size"`
	Root    string `json:"root,omitempty"` // base64
	// Losses are those that a lone log, or the log's pilot, has declared.
	Losses []root.Loss `json:"losses,omitempty"`
	Findings
	// Since is the comparison with a head seen before.
	Since *Comparison `json:"since,omitempty"`
	// Witnessed is absent unless outside witnesses have made a head final. It depends on Options.Final.
	Witnessed *Witnessed `json:"witnessed,omitempty"`

	// Leaves were read and proven into the tree. Each is a statement counted below,
	// an anchor, a list of complaints, former, void, late, a repeat, of a newer format, or unfollowed.
	Leaves uint64 `json:"leaves"`
	// Anchors are heads of the log itself, written down as its clock.
	Anchors uint64 `json:"anchors,omitempty"`
	// ComplaintLists counts the daily lists of complaints.
	ComplaintLists uint64 `json:"complaint_lists,omitempty"`
	// Former counts the acts and proofs that an alliance of the first release wrote. They are not checked.
	Former uint64 `json:"former,omitempty"`
	// LogTime is what the anchors' cosignatures say; nil where the log's witnesses are
	// not known.
	LogTime *LogTime `json:"log_time,omitempty"`
	// Subjects are all that were ever declared.
	Subjects    uint64            `json:"subjects"`
	Statements  uint64            `json:"statements"`
	Kinds       map[string]uint64 `json:"kinds"`
	Operations  map[string]uint64 `json:"operations"`
	Provenances map[string]uint64 `json:"provenances"`
	Void        uint64            `json:"void"`
	// Late leaves were accepted before the node learned that their key had ended. They are ignored.
	Late uint64 `json:"late,omitempty"`
	// Pending leaves were signed with a stopped key whose end is not in the registry yet. They are counted.
	Pending uint64 `json:"pending,omitempty"`
	Repeats uint64 `json:"repeats"`
	Newer   uint64 `json:"newer"`
	// Unfollowed leaves come after a gap. Their signatures are valid, but their chains can't be checked.
	Unfollowed uint64 `json:"unfollowed"`
	Bodies     Bodies `json:"bodies"`
	// Unexplained counts the verified statements that have fields or values of a later
	// schema. They don't change the verdict.
	Unexplained       uint64 `json:"unexplained,omitempty"`
	UnexplainedLeaves []Note `json:"unexplained_leaves,omitempty"`
	// Verifiers are the standalone verifiers that the owner's Member record attaches, as SHA-256 in hexadecimal.
	Verifiers []string `json:"verifiers,omitempty"`
	// Marked records break a publication rule of level REJECT.
	Marked uint64 `json:"marked"`
	// Warnings are counted by rule.
	Warnings map[string]uint64 `json:"warnings"`
	// RulesUntil is the entry after which the audit stopped running the rules because of too many marks. It is absent
	// if they ran on all entries.
	RulesUntil *uint64 `json:"rules_until,omitempty"`

	VoidLeaves  []Note   `json:"void_leaves,omitempty"`
	LateLeaves  []Note   `json:"late_leaves,omitempty"`
	RepeatsOf   []Note   `json:"repeats_of,omitempty"`
	NewerLeaves []Note   `json:"newer_leaves,omitempty"`
	Marks       []Mark   `json:"marks,omitempty"`
	Erased      []Absent `json:"erased,omitempty"`
	Missing     []Absent `json:"missing,omitempty"`
	// StillServed lists the bodies that a notice has erased, and that a source has given all the same.
	StillServed []Absent `json:"erased_but_served,omitempty"`
	// Lost lists the files that no source serves intact.
	Lost []Lost `json:"lost,omitempty"`

	// Observed is what the servers did on the way; it depends on them and not on the
	// log, and does not change the verdict by itself.
	Observed []Observation `json:"observed,omitempty"`

	clock        logtime.Clock
	compared     bool
	lastMarked   uint64 // index + 1 of the last marked leaf
	damagedFiles uint64
	absentFiles  uint64
}

// LogTime sums up when the leaves of a log were seen.
type LogTime struct {
	// Anchors counts the verified anchors that have a quorum and a new head. Uncounted counts the other
	// verified ones, which give no log time.
	Anchors   uint64 `json:"anchors"`
	Uncounted uint64 `json:"uncounted"`
	// Idle counts the anchors whose signatures were not verified, because they decide nothing.
	Idle uint64 `json:"idle"`
	// Heartbeat is the time of the last anchor; empty: there is none.
	Heartbeat string `json:"heartbeat,omitempty"`
	// Below is its size: leaves below have a log time, later ones are pending.
	Below uint64 `json:"below"`
	// WithoutTime says why anchors are uncounted.
	WithoutTime []Note `json:"without_time,omitempty"`
	// RanAhead lists anchors that were signed long before an earlier one's time. Log time never goes
	// back, so their entries are dated too late.
	RanAhead []Note `json:"ran_ahead,omitempty"`
}

// Clock returns the log time of each leaf. It is empty if the anchors were not verified. In the report
// of an alliance it has only the last logtime.Recent anchors.
func (r *Report) Clock() *logtime.Clock { return &r.clock }

// entry records an entry that is not a valid statement.
func (r *Report) entry(e *Entry) {
	switch {
	case e.Void != "":
		r.void(e.Index, e.Void)
	case e.Newer != "":
		r.newer(e.Index, e.Newer)
	case e.Anchor:
		r.Anchors++
	case e.Complaints:
		r.ComplaintLists++
	case e.Former:
		r.Former++
	case e.Repeats != nil:
		r.Repeats++
		list(&r.RepeatsOf, Note{e.Index, fmt.Sprintf("the same statement as entry %d", *e.Repeats)})
	case e.Late:
		r.Late++
		list(&r.LateLeaves, Note{e.Index, "signed with a key that had ended"})
	}
}

// timeOf writes a Unix second in UTC.
func timeOf(unix int64) string { return time.Unix(unix, 0).UTC().Format(time.RFC3339) }

// Bodies counts the bodies of statements. All are zero in an audit without bodies.
type Bodies struct {
	Verified uint64 `json:"verified"`
	Erased   uint64 `json:"erased"`  // by a notice in the log
	Missing  uint64 `json:"missing"` // not given by any source
	Damaged  uint64 `json:"damaged"` // served, but different from the commitment
}

// Comparison says whether the log continues a head seen before.
type Comparison struct {
	Size    uint64  `json:"size"`
	Root    string  `json:"root"`
	Verdict Verdict `json:"verdict"`
	Why     string  `json:"why,omitempty"`
}

// Note is a word on one leaf.
type Note struct {
	Index uint64 `json:"index"`
	Why   string `json:"why"`
}

// Mark is a publication rule that a record breaks.
type Mark struct {
	Index    uint64 `json:"index"`
	Subject  string `json:"subject"`
	Revision uint32 `json:"revision"`
	Rule     string `json:"rule"`
	Field    string `json:"field,omitempty"`
	Value    string `json:"value,omitempty"`
	Message  string `json:"message"`
}

// Absent is a leaf whose body is not there.
type Absent struct {
	Index   uint64  `json:"index"`
	Subject string  `json:"subject"`
	Body    string  `json:"body"`             // hex SHA-256
	Notice  *uint64 `json:"notice,omitempty"` // index of the notice that erased it
	Why     string  `json:"why,omitempty"`
}

// Lost is a file of the log that no source serves intact.
type Lost struct {
	Path string `json:"path"`
	Why  string `json:"why"` // "damaged", "missing" or "unreachable"
}

// Observation is a problem with one server.
type Observation struct {
	From    string `json:"from"`
	Path    string `json:"path"`
	Problem string `json:"problem"`
}

// maxListed bounds each list of a report.
const maxListed = 1000

func (t trouble) String() string {
	return [...]string{"fine", "unreachable", "missing", "damaged"}[t]
}

func newReport(opts Options) *Report {
	r := &Report{
		Version: 1, Origin: opts.Trust.Origin, City: opts.Trust.City, Losses: lossesOf(opts.Trust, opts.Roster),
		Kinds: map[string]uint64{}, Operations: map[string]uint64{}, Provenances: map[string]uint64{}, Warnings: map[string]uint64{},
	}
	if opts.Roster != nil {
		r.LogTime = &LogTime{}
	}
	if s := opts.Since; s != nil {
		r.Since = &Comparison{Size: s.Size, Root: s.Root.String(), Verdict: CouldNotTell}
	}
	return r
}

// list appends to a list that has room.
func list[T any](to *[]T, v T) {
	if len(*to) < maxListed {
		*to = append(*to, v)
	}
}

func (r *Report) setHead(h client.Head) { r.Size, r.Root = h.Size, h.Root.String() }

// compare checks the tree against the head seen before, once the tree reaches that head's size.
func (r *Report) compare(tree *proof.Range) {
	if r.Since == nil || r.Since.Size != tree.Size() {
		return
	}
	r.compared = true
	root := tree.Root().String()
	if r.Since.Root == root {
		r.Since.Verdict = True
		return
	}
	r.Since.Verdict, r.Since.Why = False, "at that size the log now has the root "+root
	r.fail(fmt.Sprintf("the log does not continue the head known before, of size %d", r.Since.Size))
}

// notCompared says why a comparison could not be made.
func (r *Report) notCompared() {
	if r.Since == nil || r.compared {
		return
	}
	if r.Since.Size > r.Size {
		r.Since.Why = "the sources show an older head: they are behind, or the log took entries back"
	} else {
		r.Since.Why = "the log could not be read that far"
	}
	r.unknown(fmt.Sprintf("the log could not be compared with the head known before, of size %d", r.Since.Size))
}

// count counts an accepted revision.
func (r *Report) count(l *leaf) {
	s := l.signed.Statement
	r.Statements++
	if s.Revision == 1 {
		r.Subjects++
	}
	if l.pending {
		r.Pending++
	}
	r.Kinds[string(s.Subject.Kind)]++
	r.Operations[string(s.Operation)]++
	r.Provenances[string(s.Provenance)]++
}

func (r *Report) void(index uint64, why string) {
	r.Void++
	list(&r.VoidLeaves, Note{index, why})
}

func (r *Report) newer(index uint64, why string) {
	r.Newer++
	list(&r.NewerLeaves, Note{index, why})
}

// lost records a bundle that no source serves. If its root is unknown too, it records the tile above instead.
func (r *Report) lost(b *bundle) {
	id := tile.ID{Entries: true, Index: b.first / tile.FullWidth, Width: b.width}
	if b.orphan {
		id = tile.ID{Level: 1, Index: id.Index / tile.FullWidth, Width: tile.FullWidth}
	}
	r.lostFile(id, b.trouble)
}

// lostTile records a bundle's hash tile that no source serves intact.
func (r *Report) lostTile(b *bundle) {
	r.lostFile(tile.ID{Index: b.first / tile.FullWidth, Width: b.width}, b.tile)
}

func (r *Report) lostFile(id tile.ID, t trouble) {
	if t == damaged {
		r.damagedFiles++
	} else {
		r.absentFiles++
	}
	list(&r.Lost, Lost{id.Path(), t.String()})
}

// result records what a publication rule says of a record.
func (r *Report) result(st *step, res publication.Result) {
	if res.Level != publication.Reject {
		r.Warnings[res.Rule]++
		return
	}
	if r.lastMarked != st.index+1 {
		r.lastMarked = st.index + 1
		r.Marked++
	}
	s := st.signed.Statement
	list(&r.Marks, Mark{st.index, s.Subject.String(), s.Revision, res.Rule, res.Field, res.Value, res.Message})
}

func (r *Report) missing(a absent) {
	if a.trouble == damaged {
		r.Bodies.Damaged++
	} else {
		r.Bodies.Missing++
	}
	list(&r.Missing, Absent{a.index, a.subject.String(), fmt.Sprintf("%x", a.body), nil, a.trouble.String()})
}

// finish draws the verdict from all that was recorded.
func (r *Report) finish(observed []Observation) {
	r.Observed = slices.DeleteFunc(observed, func(o Observation) bool { // A folder can't say why a file is gone.
		return o.Problem == notThere && slices.ContainsFunc(r.Erased, func(a Absent) bool { return o.Path == "bodies/"+a.Body })
	})
	r.notCompared()
	some := func(n uint64, one, many string) string {
		if n == 1 {
			return "1 " + one
		}
		return fmt.Sprintf("%d %s", n, many)
	}
	if r.damagedFiles > 0 {
		r.fail(some(r.damagedFiles, "tile is damaged", "tiles are damaged"))
	}
	if r.Void > 0 {
		r.fail(some(r.Void, "leaf is void", "leaves are void"))
	}
	if r.Bodies.Damaged > 0 {
		r.fail(some(r.Bodies.Damaged, "body is damaged", "bodies are damaged"))
	}
	if r.absentFiles > 0 {
		r.unknown(some(r.absentFiles, "tile is unavailable", "tiles are unavailable"))
	}
	if r.Bodies.Missing > 0 {
		r.unknown(some(r.Bodies.Missing, "body is missing", "bodies are missing"))
	}
	if r.Newer > 0 {
		r.unknown(some(r.Newer, "leaf needs a newer program", "leaves need a newer program"))
	}
	if r.Pending > 0 {
		r.unknown(some(r.Pending, "leaf was signed with a key that was stopped", "leaves were signed with a key that was stopped") + ": the registry will record the key's end in a few minutes")
	}
	if r.Unfollowed > 0 {
		r.unknown(some(r.Unfollowed, "leaf follows a gap", "leaves follow a gap"))
	}
	if r.Verdict == "" {
		r.Verdict = True
	}
}

func lossesOf(t *receipt.Trust, r *roster.Roster) []root.Loss {
	if r != nil {
		return root.Losses(r.Roots())
	}
	return t.Losses("")
}
