package erasure

import "slices"

// WarningKind says what a Warning is about.
type WarningKind int

const (
	// QuotesUnsearched means that more may quote the chosen revisions than was found.
	QuotesUnsearched WarningKind = iota
	// RevisionsUnsearched means that a record or an attached file could not be read, so more may have the words.
	RevisionsUnsearched
	// DutiesUnknown means that the register could not say which duties rest on the revisions.
	DutiesUnknown
	// PartStays means that a revision keeps a part of the words, such as a surname alone.
	PartStays
	// FileUnsearched means that a revision has a document or a picture, which may have the words.
	FileUnsearched
	// InNoticeOfErasure means that the notice of an earlier order has the words. Nothing can erase that.
	InNoticeOfErasure
)

// Warning is something that the officer must be shown before she signs. It stops no order.
type Warning struct {
	Kind WarningKind
	Err  error // the first cause of a failed read
	// Revision and Sentences say where a part stays. Those of a kept record are as they will read.
	Revision  *Revision
	Sentences []string
	// Where names the file and its record, or the notice of erasure.
	Where string
}

// Warnings are in the order in which they arose.
type Warnings []Warning

// Of returns the first warning of a kind, or nil.
func (w Warnings) Of(kind WarningKind) *Warning {
	if i := slices.IndexFunc(w, func(one Warning) bool { return one.Kind == kind }); i >= 0 {
		return &w[i]
	}
	return nil
}

// All returns the warnings of a kind.
func (w Warnings) All(kind WarningKind) Warnings {
	return slices.DeleteFunc(slices.Clone(w), func(one Warning) bool { return one.Kind != kind })
}

// noteParts adds a warning if some texts of a revision have a part of a name.
func (w *Warnings) noteParts(r *Revision, sought name, texts []string) {
	if sentences := sought.sentencesIn(texts); sentences != nil {
		*w = append(*w, Warning{Kind: PartStays, Revision: r, Sentences: sentences})
	}
}

// noteFailure keeps the first error of each kind. err may be nil.
func (w *Warnings) noteFailure(kind WarningKind, err error) {
	if err != nil && w.Of(kind) == nil {
		*w = append(*w, Warning{Kind: kind, Err: err})
	}
}
