package erasure

import (
	"fmt"
	"maps"
	"slices"

	"google.golang.org/protobuf/proto"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// Revision is a revision that an order may erase, or has erased.
type Revision struct {
	*client.Record
	// IsNamed says that it is the one that the query names.
	IsNamed bool
	// IsLive says that it is its record's newest, and no withdrawal.
	IsLive bool
	// Ordered is the last notice of its erasure, or nil. In an alliance, its body is served until that is final.
	Ordered *declaration.Statement

	// HasWords says that the query's words stand in it or in an attached text, if only inside a longer word.
	HasWords bool
	// HasWholeWords says that they stand there as whole words, and not just in its nickname or its source's id.
	// Both also hold if that id may be a hash of them.
	HasWholeWords bool
	// MayQuote marks a notice of change about a chosen revision whose text can't be read any more.
	MayQuote bool
	// Duties has the rules that it shows to be met.
	Duties []string

	// newSource replaces a source id that may be a hash of the words, or is empty. See sources.
	newSource string

	files    map[string]string // see filesWith
	filesErr error
	going    *going // nil unless the query has chosen it
}

// ID returns a name such as dep/1@2.
func (r *Revision) ID() string {
	return fmt.Sprintf("%s@%d", r.Statement.Subject, r.Statement.Revision)
}

// IsPublic reports whether its text can be read, and no notice says that it is to go.
func (r *Revision) IsPublic() bool { return r.Body != nil && r.Ordered == nil }

// lookFor notes where a name stands in the revision.
func (r *Revision) lookFor(sought name, get declaration.Getter) {
	r.files, r.filesErr = filesWith(r.Body, sought, get)
	r.HasWords = r.newSource != "" || slices.ContainsFunc(r.texts(), sought.whole.MatchString)

	prose := proto.CloneOf(r.Body)
	prose.Nickname, prose.SourceId = nil, nil
	r.HasWholeWords = r.newSource != "" || slices.ContainsFunc(slices.AppendSeq(textsOf(prose), maps.Values(r.files)), func(text string) bool {
		_, n, _ := withoutPhrase(text, sought.whole)
		return n > 0
	})
}

// texts returns those of its body, and the files that lookFor has kept.
func (r *Revision) texts() []string { return slices.AppendSeq(textsOf(r.Body), maps.Values(r.files)) }

// isSearched reports whether words are looked for in a body. A notice of erasure can't be erased.
func isSearched(body *declarationv1.Body) bool {
	return body != nil && body.GetNotice().GetErasure() == nil
}

func isNoticeOfChange(body *declarationv1.Body) bool {
	return body.GetNotice().GetType() == declarationv1.NoticeType_NOTICE_TYPE_CHANGE
}
