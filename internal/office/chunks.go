package office

import (
	"bytes"
	"cmp"
	"fmt"
	"slices"

	"github.com/cityproof/cityproof/internal/office/chunking"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/publication"
)

// This file divides a long file into batches, each of which the node can accept after those before it.

// maxChunk is the batch size for large files. A smaller batch loses less work when the connection breaks.
const maxChunk = 500

func (o *Office) chunkSize() int { return cmp.Or(o.BatchSize, maxChunk) }

// divide returns numbered drafts in batches, and numbers them again if that changes their order.
func (o *Office) divide(drafts []*draft.Draft, free *numbers, log *History) ([][]*draft.Draft, error) {
	most, limits := o.chunkSize(), o.Node.Known().Limits
	weights, bytes := make([]int, len(drafts)), 0
	for i, d := range drafts {
		size, _ := o.sizeOf(d) // checkSize reports a body that can't be written.
		weights[i], bytes = 1+size*most/limits.BatchBytes, bytes+size
		if hasBase(d) {
			weights[i]++ // for its notice
		}
	}
	if len(drafts) > 0 && len(drafts) <= most && bytes <= limits.BatchBytes {
		return [][]*draft.Draft{slices.Clone(drafts)}, nil
	}
	var batches [][]*draft.Draft
	for _, chunk := range chunking.Split(needsOf(drafts, log), weights, most) {
		batch := make([]*draft.Draft, len(chunk))
		for i, at := range chunk {
			batch[i] = drafts[at]
		}
		batches = append(batches, batch)
	}
	if ordered := slices.Concat(batches...); !slices.Equal(ordered, drafts) {
		return batches, cmp.Or(log.Err(), draft.Number(ordered, free))
	}
	return batches, log.Err()
}

// sizeOf returns the most bytes that a draft has when it is signed.
func (o *Office) sizeOf(d *draft.Draft) (int, error) {
	body, err := declaration.FormatBody(draft.Peek(d, "", o.Now()).Body)
	const envelope = 4 << 10 // ample for a statement and two signatures
	return len(body) + envelope, err
}

// checkSize refuses a batch that the node can't take at once.
func (o *Office) checkSize(file string, batch []*draft.Draft) error {
	limits, bytes := o.Node.Known().Limits, 0
	for _, d := range batch {
		size, err := o.sizeOf(d)
		if err != nil {
			return fmt.Errorf("%s: %s: %w", file, RecordName(d), err)
		}
		bytes += size
	}
	if len(batch) <= limits.BatchStatements && bytes <= limits.BatchBytes {
		return nil
	}
	return refusal(fmt.Errorf("%s: %s and %d other records need each other in a circle, and the node takes at most %d records or %d MiB at once",
		file, RecordName(batch[0]), len(batch)-1, limits.BatchStatements, limits.BatchBytes>>20),
		"nothing was sent; take out a link of the circle, and add it afterwards with cityproof amend. Name new records by nickname, because a number fixes their order")
}

// needsOf returns, for each numbered draft, the drafts that must be in its batch or an earlier one.
func needsOf(drafts []*draft.Draft, log *History) [][]int {
	at := map[string]int{}
	for i, d := range drafts {
		at[d.Subject.String()] = i
	}
	needs := make([][]int, len(drafts))
	// Before an erasure, pages would show its words as the change of the amendment that keeps their record. After
	// that of the newest revision, the record is lost without the amendment.
	for i, d := range drafts {
		about := d.Body.GetNotice().GetAbout()
		leaf := d.Body.GetNotice().GetErasure().GetLeaf()
		if leaf == nil || len(about) == 0 {
			continue
		}
		if j, ok := at[about[0]]; ok {
			needs[j] = append(needs[j], i)
			if bytes.Equal(drafts[j].Base[:], leaf) {
				needs[i] = append(needs[i], j)
			}
		}
	}
	inOrder := map[declaration.Kind]bool{} // the kinds whose numbers the file relies on
	for i, d := range drafts {
		names := d.References()
		if d.Operation != declaration.Publish { // A record can be withdrawn only once nothing names it.
			for _, former := range publication.Links(log.Record(d.Subject)) {
				names = append(names, former.String())
			}
		}
		for _, name := range names {
			j, ok := at[name]
			if !ok {
				continue
			}
			needs[i] = append(needs[i], j)
			// A system may need the assessment that covers it (V-10), and a change may be valid only
			// together with that of a linked record.
			bothChange := d.Operation != declaration.Publish && drafts[j].Operation != declaration.Publish
			if d.Kind() == declaration.Assessment || bothChange {
				needs[j] = append(needs[j], i)
			}
		}
		for _, name := range d.ByNumber() {
			if j, ok := at[name]; ok && drafts[j].Operation == declaration.Publish {
				inOrder[drafts[j].Kind()] = true
			}
		}
	}
	last := map[declaration.Kind]int{}
	for i, d := range drafts {
		if d.Operation == declaration.Publish && inOrder[d.Kind()] {
			if j, ok := last[d.Kind()]; ok {
				needs[i] = append(needs[i], j)
			}
			last[d.Kind()] = i
		}
	}
	return needs
}
