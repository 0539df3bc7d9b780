package erasure

import (
	"fmt"
	"slices"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// Revision is a revision that an order may erase, or has erased.
type Revision struct {
	*client.Record
	// IsNamed says that it is the one that the query names.
	IsNamed bool
	// Group is the record to which it belongs: its own, or the one whose data use it is, whose row it shares, or
	// that it is a notice about. IsOwn says that this is the named record. Any other may mean a namesake.
	Group string
	IsOwn bool
	// IsLive says that it is its record's newest, and no withdrawal.
	IsLive bool
	// Ordered is the last notice of its erasure, or nil. In an alliance, its body is served until that is final.
	Ordered *declaration.Statement

	// HasWords says that the query's words stand in it or in an attached text, if only inside a longer word.
	HasWords bool
	// HasWholeWords says that they stand there as whole words. Both also hold if its nickname or its source's id
	// may be made of them, or of a name that an order without words erases.
	HasWholeWords bool
	// Sentences has those in which they stand, by which a namesake is told. It is empty if only an id has them.
	Sentences []string
	// MayQuote marks a notice of change about a chosen revision whose text can't be read any more.
	MayQuote bool
	// Duties has the rules that it shows to be met.
	Duties []string

	// newSource replaces a source id that may be a hash of the words, or is empty. See sources.
	newSource string

	hasWordsInNickname bool
	// quotedDigests are those of such ids that it quotes, as a notice of change does.
	quotedDigests []string

	files         map[string]attachedFile // see attachedFiles.with
	filesErr      error
	withoutColumn *Omission // nil unless it has the query's column
	going         *going    // nil unless the query has chosen it
}

// ID returns a name such as dep/1@2.
func (r *Revision) ID() string { return idOf(r.Statement) }

func idOf(s *declaration.Statement) string { return fmt.Sprintf("%s@%d", s.Subject, s.Revision) }

// IsPublic reports whether its text can be read, and no notice says that it is to go.
func (r *Revision) IsPublic() bool { return r.Body != nil && r.Ordered == nil }

// lookFor notes where a name stands in the revision.
func (r *Revision) lookFor(files *attachedFiles) {
	const mostSentences = 3
	r.files, _, r.filesErr = files.with(r.Body)
	texts := r.texts()
	hasID := r.newSource != "" || r.hasWordsInNickname || r.quotedDigests != nil
	r.HasWords = hasID || slices.ContainsFunc(texts, files.sought.whole.MatchString)

	texts = slices.DeleteFunc(texts, func(text string) bool { return !files.sought.isWholeIn(text) })
	r.HasWholeWords = hasID || len(texts) > 0
	r.Sentences = name{whole: files.sought.whole}.sentencesIn(texts)
	r.Sentences = r.Sentences[:min(len(r.Sentences), mostSentences)]
}

// texts returns those of its body, and the files that lookFor has kept.
func (r *Revision) texts() []string { return append(textsOf(r.Body), textsIn(r.files)...) }

// isSearched reports whether words are looked for in a body. A notice of erasure can't be erased.
func isSearched(body *declarationv1.Body) bool {
	return body != nil && body.GetNotice().GetErasure() == nil
}

func isNoticeOfChange(body *declarationv1.Body) bool {
	return body.GetNotice().GetType() == declarationv1.NoticeType_NOTICE_TYPE_CHANGE
}
