package erasure

import (
	"context"
	"fmt"
	"slices"
	"strings"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/pairing"
	"github.com/cityproof/cityproof/internal/ground/lazy"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/publication"
)

// This file finds the source ids and the nicknames that an import has made of what goes. Such an id is a public
// hash, so it must go too: from later revisions, and from the data uses and assessments that share it.

// digestSize is the number of hex digits that end a made-up id.
const digestSize = 16

// replacementOf returns the id that takes a digest's place. index is that of any entry which has it.
func replacementOf(id string, index uint64) string {
	return fmt.Sprintf("%s%0*x", id[:len(id)-digestSize], digestSize, index)
}

// findSources notes the ids and nicknames among all revisions that may be made of the words.
func (s *search) findSources(all []publication.Published) {
	named := s.Named.Statement.Subject
	hasLostText := slices.ContainsFunc(all, func(r publication.Published) bool { return r.Statement.Subject == named && r.Body == nil })

	s.findNicknames(all)

	isHarmless := map[string]bool{}
	for _, r := range all {
		id := r.Body.GetSourceId()
		if !pairing.MayBeDigest(id) {
			continue
		}
		if made := madeOf(r.Body); made != nil && !s.hasWholeWords(append(made, id)...) {
			isHarmless[id] = true
		}
		if s.sources[id] == "" && (hasLostText && r.Statement.Subject == named || s.hasWholeWords(textsOf(r.Body)...)) {
			s.sources[id] = replacementOf(id, r.Index)
		}
	}

	for id := range isHarmless {
		delete(s.sources, id)
	}
}

// shortDigest is what an import adds to the nickname of a name in another script. A row without an id
// has it of that name, also if its source id is disguised.
var shortDigest = lazy.Regexp(`-[0-9a-f]{6}(-|$)`)

// rowsDigest is shortDigest in the nickname of a row's own record. That of a part has a word after it.
var rowsDigest = lazy.Regexp(`-[0-9a-f]{6}(-[0-9]+)?$`)

// findNicknames notes the nicknames that may be made of a name which has the words. An assessment
// has no name, and gets its nickname from that of its row.
func (s *search) findNicknames(all []publication.Published) {
	mayBeMadeOfWords := func(b *declarationv1.Body) bool {
		return beginsToSpell(b.GetNickname(), s.words) || pairing.IsMadeUp(b.GetSourceId()) && shortDigest.MatchString(b.GetNickname())
	}

	hasWordsInName := map[string]bool{} // by made-up source id
	for _, r := range all {
		if mayBeMadeOfWords(r.Body) && s.hasWholeWords(namesOf(r.Body)...) {
			s.nicknames[r.Body.GetNickname()] = true
			hasWordsInName[r.Body.GetSourceId()] = pairing.IsMadeUp(r.Body.GetSourceId())
		}
	}

	for _, r := range all {
		if hasWordsInName[r.Body.GetSourceId()] && mayBeMadeOfWords(r.Body) {
			s.nicknames[r.Body.GetNickname()] = true
		}
	}
}

// findGoingSources is findSources for an order without words. An id must go with the last revision that has the
// name of which it may be made, and so must a digest in a nickname. It fills in Found.Reissued.
func (s *search) findGoingSources(ctx context.Context) {
	for _, gone := range slices.Clone(s.Chosen) {
		id := gone.Body.GetSourceId()
		isRow := gone.Statement.Subject.Kind == declaration.Deployment || madeOf(gone.Body) != nil
		hasDigestInID := isRow && pairing.MayBeDigest(id)
		hasDigestInNickname := pairing.IsMadeUp(id) && rowsDigest.MatchString(gone.Body.GetNickname())
		if !hasDigestInID && !hasDigestInNickname || s.sources[id] != "" || gone.going.names == nil {
			continue
		}

		all, err := s.newest(ctx, "")
		s.Warnings.noteFailure(RevisionsUnsearched, err)
		for _, r := range all {
			if r.Body.GetSourceId() == id {
				s.follow(gone.Group, r.Key())
			}
		}
		s.readFollowed(ctx)

		staying := slices.DeleteFunc(slices.Clone(s.Revisions), func(r *Revision) bool {
			return !r.IsPublic() || r.Body.GetSourceId() != id || slices.Contains(s.Chosen, r)
		})
		if slices.ContainsFunc(staying, func(r *Revision) bool {
			return madeOf(r.Body) != nil || slices.Equal(namesOf(r.Body), namesOf(gone.Body))
		}) {
			continue
		}

		if pairing.MayBeDigest(id) {
			s.sources[id] = replacementOf(id, gone.Index)
		}
		for _, r := range staying {
			r.newSource = s.sources[id]
			r.hasWordsInNickname = gone.going.isSpelledBy(letters(r.Body.GetNickname())) || shortDigest.MatchString(r.Body.GetNickname())
		}
	}

	for _, r := range s.Revisions {
		if !r.IsPublic() || !isSearched(r.Body) || slices.Contains(s.Chosen, r) {
			continue
		}
		r.quotedDigests = s.digestsIn(r.Body)
		r.HasWords = r.newSource != "" || r.hasWordsInNickname || r.quotedDigests != nil
		r.HasWholeWords = r.HasWords
		if r.HasWords && r.IsLive {
			s.Reissued = append(s.Reissued, r)
		}
	}
}

// digestsIn returns the digests that a notice quotes of the ids which are to go.
func (s *search) digestsIn(b *declarationv1.Body) (digests []string) {
	if b.GetNotice() == nil || len(s.sources) == 0 {
		return nil
	}

	text := strings.Join(textsOf(b), "\n")
	for id := range s.sources {
		if digest := id[len(id)-digestSize:]; strings.Contains(text, digest) {
			digests = append(digests, digest)
		}
	}
	slices.Sort(digests)
	return digests
}

// beginsToSpell reports whether a nickname has one of some words, or the beginning of one, as where a long name was cut.
func beginsToSpell(nickname, words string) bool {
	const shortest = 3
	for piece := range strings.SplitSeq(nickname, "-") {
		for word := range strings.FieldsSeq(strings.ReplaceAll(words, "-", " ")) {
			if len(piece) >= shortest && strings.HasPrefix(letters(word), piece) {
				return true
			}
		}
	}
	return spells(nickname, words)
}

// madeOf returns the organisation and the name in a body of which its made-up id is the digest, or nil.
func madeOf(b *declarationv1.Body) []string {
	for _, name := range namesOf(b) {
		for _, organisation := range []string{"", changes.Organisation(b)} {
			if importer.IsMadeOf(b.GetSourceId(), organisation, name) {
				return []string{organisation, name}
			}
		}
	}
	return nil
}

func namesOf(b *declarationv1.Body) (names []string) {
	for _, t := range declaration.Name(b).GetTexts() {
		names = append(names, t.GetValue())
	}
	return names
}

func (s *search) hasWholeWords(texts ...string) bool { return s.name.isWholeIn(texts...) }
