package finding

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync/atomic"

	"golang.org/x/sync/errgroup"
	"google.golang.org/protobuf/proto"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// The rules that are about what a node answers. They read the secretariat's findings, because a
// query can't use the network.
const (
	textsRule   = "O-22"
	exportRule  = "O-28"
	reportsRule = "O-29"
)

// IsOfNode reports whether a finding is the result of checking a node.
func IsOfNode(f *declarationv1.Finding) bool {
	return slices.Contains([]string{textsRule, exportRule, reportsRule}, f.GetRuleId())
}

// IsPlainPass reports whether a body says that a node has passed a check, and nothing else. So one
// line can stand for many of them.
func IsPlainPass(book *rulebook.Book, b *declarationv1.Body) bool {
	f := b.GetFinding()
	if !IsOfNode(f) {
		return false
	}
	plain := &declarationv1.Finding{
		Type: declarationv1.FindingType_FINDING_TYPE_OBLIGATION.Enum(), Verdict: declarationv1.Verdict_VERDICT_MET.Enum(),
		RuleId: f.RuleId, About: &declarationv1.FindingAbout{City: new(f.GetAbout().GetCity())}, TreeSize: f.TreeSize, TreeRoot: f.TreeRoot,
	}
	want := Body(&rulebook.Report{Day: f.GetAsOf(), Book: book}, plain)
	want.Nonce, plain.RulesetSha256 = b.Nonce, f.RulesetSha256
	return proto.Equal(b, want)
}

// Checkable returns those of some members whose nodes the member by checks.
func Checkable(members []index.City, by string) []index.City {
	return slices.DeleteFunc(slices.Clone(members), func(c index.City) bool { return c.Secretariat || c.Left || c.ID == by })
}

// ErrUnasked means that a node gave no answer, which says nothing about what it serves.
var ErrUnasked = errors.New("asking the node")

// Check is what a city's own node served, compared with the verified register.
type Check struct {
	Report  *rulebook.Report // of the day that was compared
	City    index.City
	Results []Result // by rule; a rule with nothing to ask for is absent
}

// Result is what a node lacks by one rule.
type Result struct {
	Rule   string
	Faults []Fault
}

// Verdict returns Met or NotMet.
func (r Result) Verdict() rulebook.Verdict {
	if len(r.Faults) > 0 {
		return rulebook.NotMet
	}
	return rulebook.Met
}

// FaultKind says how a node's answer differs from the log.
type FaultKind int

// The kinds of fault.
const (
	Missing FaultKind = iota // the node lacks something of a record
	Surplus                  // its list has a revision that does not stand in the log
	NoList                   // it offers no list of records
)

// Fault is one difference between a node and its log.
type Fault struct {
	Kind FaultKind
	// Record is a key. For Surplus it is the node's own word, and may be any text.
	Record   string
	Revision uint32 // 0 if the record is missing from the list
}

// String says the fault in English, with the record's number.
func (f Fault) String() string {
	switch {
	case f.Kind == NoList:
		return "the node offers no list of records"
	case f.Kind == Surplus:
		return fmt.Sprintf("not in the log: %s, revision %d", f.Record, f.Revision)
	case f.Revision == 0:
		return "missing: " + f.Record
	}
	_, subject, _ := strings.Cut(f.Record, "/")
	return fmt.Sprintf("missing: %s, revision %d", subject, f.Revision)
}

// Failed reports whether the node lacks anything. The city must then be told before the check is
// published.
func (c *Check) Failed() bool {
	return slices.ContainsFunc(c.Results, func(r Result) bool { return len(r.Faults) > 0 })
}

// Findings returns the results as records. told is the day on which the city heard of its faults.
func (c *Check) Findings(told string) (bodies []*declarationv1.Body) {
	for _, r := range c.Results {
		m, toldOn := rulebook.Mark{City: c.City.ID, Rule: r.Rule, Verdict: r.Verdict()}, ""
		if m.Verdict != rulebook.Met {
			toldOn = told
		}
		bodies = append(bodies, Of(c.Report, &c.City, &m, toldOn))
	}
	return bodies
}

// Check compares a city's node with the register of yesterday. It returns index.ErrNotFound if the
// city was no member then, and ErrUnasked if its node does not answer.
func (r *Register) Check(ctx context.Context, city string) (*Check, error) {
	report, err := r.Judge.Report(ctx, r.Yesterday(), 0, city)
	if err != nil {
		return nil, err
	}
	if isUnjudged(report, city) {
		return nil, fmt.Errorf("the log of %s could not be read or judged in full", city)
	}
	c := &Check{Report: report}
	err = r.Index.Read(ctx, report.Day, func(v *index.View) (err error) {
		if c.City, _, err = (&Case{City: city}).parties(ctx, v); err != nil {
			return err
		}
		faults, err := r.askNode(ctx, v, &c.City)
		if err != nil {
			return fmt.Errorf("%w of %s: %w", ErrUnasked, city, err)
		}
		for _, id := range slices.Sorted(maps.Keys(faults)) {
			if report.Book.Rule(id) != nil {
				c.Results = append(c.Results, Result{id, faults[id]})
			}
		}
		return nil
	})
	if err != nil {
		return nil, err
	}
	return c, nil
}

// askNode returns what a city's node lacks, by rule. A rule with nothing to ask for is absent.
func (r *Register) askNode(ctx context.Context, v *index.View, c *index.City) (map[string][]Fault, error) {
	node, err := r.Open(c.URL)
	if err != nil {
		return nil, err
	}
	files, err := r.Open(c.URL + "/log")
	if err != nil {
		return nil, err
	}

	var owed []owedFile
	standing := map[string]uint32{}
	err = v.EachOf(ctx, c.ID, func(rec *index.Record) error {
		standing[rec.Key()] = rec.Revision
		if rec.Operation == declaration.Withdraw {
			delete(standing, rec.Key())
		}
		owed = append(owed, filesOf(rec)...)
		return nil
	})
	if err != nil {
		return nil, err
	}

	faults, err := askForFiles(ctx, client.NewLogReader(files), owed)
	if err == nil && len(standing) > 0 {
		faults[exportRule], err = compareList(ctx, node, c.ID, v.Day, standing)
	}
	return faults, err
}

// owedFile is a revision's text or its report, which the node must serve.
type owedFile struct {
	rule    string
	parts   [][sha256.Size]byte
	missing Fault // if it lacks one of the parts
}

func filesOf(rec *index.Record) []owedFile {
	if rec.Body == nil {
		return nil
	}
	missing := Fault{Missing, rec.Key(), rec.Revision}
	text := owedFile{rule: textsRule, parts: [][sha256.Size]byte{rec.BodySHA256}, missing: missing}
	attached := rec.Body.GetAssessment().GetReport()
	if attached.GetSize() == 0 || len(attached.GetSha256()) != sha256.Size {
		return []owedFile{text}
	}

	stored := declaration.Parts(rec.Body, attached.GetPart().GetSha256())
	if stored == nil {
		stored = append(stored, attached)
	}
	report := owedFile{rule: reportsRule, missing: missing}
	for _, a := range stored {
		report.parts = append(report.parts, [sha256.Size]byte(a.GetSha256()))
	}
	return []owedFile{text, report}
}

// askForFiles returns the faults by rule, in the order of the files. It asks for each file at its own
// address and takes no bundle, because the specification promises readers that address.
func askForFiles(ctx context.Context, log *client.LogReader, owed []owedFile) (map[string][]Fault, error) {
	const atOnce = 8

	isLacking := make([]bool, len(owed))
	group, ctx := errgroup.WithContext(ctx)
	var next atomic.Int64
	for range atOnce {
		group.Go(func() error {
			for i := int(next.Add(1)) - 1; i < len(owed); i = int(next.Add(1)) - 1 {
				err := owed[i].fetch(ctx, log)
				isLacking[i] = isLack(err)
				if err != nil && !isLacking[i] {
					return err
				}
			}
			return nil
		})
	}
	if err := group.Wait(); err != nil {
		return nil, err
	}

	faults := map[string][]Fault{textsRule: {}}
	for i, file := range owed {
		if faults[file.rule] == nil {
			faults[file.rule] = []Fault{}
		}
		if isLacking[i] {
			faults[file.rule] = append(faults[file.rule], file.missing)
		}
	}
	return faults, nil
}

func (f owedFile) fetch(ctx context.Context, log *client.LogReader) error {
	get := log.File
	if f.rule == reportsRule {
		get = log.Attachment
	}
	for _, sum := range f.parts {
		if _, err := get(ctx, sum); err != nil {
			return err
		}
	}
	return nil
}

// isLack reports whether a node answered, but without what was asked for.
func isLack(err error) bool {
	_, damaged := errors.AsType[*client.DamagedError](err)
	_, gone := errors.AsType[*client.GoneError](err)
	return client.IsNotFound(err) || damaged || gone
}

// compareList returns where a node's list of a city's records differs from their standing revisions.
func compareList(ctx context.Context, node client.Getter, city, day string, standing map[string]uint32) ([]Fault, error) {
	const maxPart = 32 << 20
	faults, missing := []Fault{}, maps.Clone(standing)
	for page, more := 1, true; more && len(faults) == 0; page++ { // Stop at a part that has no expected record.
		b, err := node.Get(ctx, fmt.Sprintf("en/records.json?city=%s&as_of=%s&page=%d", city, day, page), maxPart)
		if err != nil && !isLack(err) {
			return nil, err
		}
		var list struct {
			Next string
			Rows []struct {
				Record   string
				Revision uint32
			}
		}
		if err != nil || json.Unmarshal(b, &list) != nil || len(list.Rows) == 0 {
			return []Fault{{Kind: NoList}}, nil
		}
		for _, row := range list.Rows {
			if revision, ok := missing[row.Record]; !ok || revision != row.Revision {
				faults = append(faults, Fault{Surplus, row.Record, row.Revision})
			}
			delete(missing, row.Record)
		}
		more = list.Next != ""
	}
	for _, key := range slices.Sorted(maps.Keys(missing)) {
		faults = append(faults, Fault{Kind: Missing, Record: key})
	}
	return faults, nil
}
