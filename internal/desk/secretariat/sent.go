package secretariat

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"net/http"
	"slices"

	"github.com/cityproof/cityproof/internal/answers/finding"
	"github.com/cityproof/cityproof/internal/register/words"
)

// This file keeps the copy of a letter that the clerk says she has sent. A city's time to reply
// rests on that copy, so it must not depend on whether the register can be read just then.

// Shown remembers the letters of the last pages. Its zero value is ready.
type Shown struct{ pages []shownPage }

type shownPage struct {
	seal    string
	letters []*finding.Letter
}

// add remembers some letters, and returns the seal by which a form says that it has shown them.
func (s *Shown) add(letters ...*finding.Letter) string {
	const most = 100 // pages
	sum := sha256.New()
	for _, l := range letters {
		_, _ = fmt.Fprintf(sum, "%q %q\n", l.City, l.Copy()) // A hash takes all.
	}
	seal := fmt.Sprintf("%x", sum.Sum(nil))
	s.pages = append(slices.DeleteFunc(s.pages, func(p shownPage) bool { return p.seal == seal }), shownPage{seal, letters})
	s.pages = slices.Delete(s.pages, 0, max(0, len(s.pages)-most))
	return seal
}

// stillTrue returns the letters that were shown under a seal to the cities that isSent chooses.
// current are those that the desk would write now, as far as it can tell. It returns nil if one of
// them says something else, because the copy would allow findings of which the city was not told.
func (s *Shown) stillTrue(seal, today string, current []*finding.Letter, isSent func(city string) bool) (sent []*finding.Letter) {
	at := slices.IndexFunc(s.pages, func(p shownPage) bool { return p.seal == seal })
	if at < 0 {
		return nil
	}
	for _, l := range s.pages[at].letters {
		if !isSent(l.City) {
			continue
		}
		holds := l.Day == today
		if i := slices.IndexFunc(current, func(now *finding.Letter) bool { return now.City == l.City }); i >= 0 {
			holds = bytes.Equal(l.Copy(), current[i].Copy())
		}
		if !holds {
			return nil
		}
		sent = append(sent, l)
	}
	return sent
}

// keepSent answers a form that says which letters were sent. m has the letters of now, and unread
// is the error of writing them. It returns false if it has kept none, and the page must show m.
func (v *Visit) keepSent(m mailing, unread error, isSent func(city string) bool) (isAnswered bool, _ error) {
	if unread != nil {
		m.letters = nil
	}
	v.Shown.add(m.letters...)
	sent := v.Shown.stillTrue(v.R.PostFormValue("seal"), v.today(), m.letters, isSent)
	for _, l := range sent {
		if err := v.Drafts.Folder.Write(letterFile(m.topic(l.City), v.today()), l.Copy()); err != nil {
			return true, err
		}
	}
	switch {
	case sent == nil && len(m.letters) > 0:
		return false, nil
	case sent == nil:
		return true, v.show(http.StatusConflict, "sent", v.Say("settle.letter.unkept"), sentPage{v.Say("settle.letter.unkept.why"), m.back})
	case unread != nil || len(v.Gaps) > 0: // The list would not show the letter.
		return true, v.show(http.StatusOK, "sent", v.Say("settle.letter.kept"), sentPage{v.Say("settle.letter.kept.on", "date", v.Date(v.today())), m.back})
	}
	return true, v.GoTo(m.back)
}

// sentPage is the data of templates/sent.html.
type sentPage struct {
	Text words.Phrase
	Back string
}

// keepOne is keepSent for the page of one letter, which is nil if the desk would write none now.
func (v *Visit) keepOne(l *finding.Letter, unread error, city, topic, back string) (isAnswered bool, _ error) {
	m := mailing{back: back, topic: func(string) string { return topic }}
	if l != nil {
		m.letters = []*finding.Letter{l}
	}
	return v.keepSent(m, unread, func(to string) bool { return to == city })
}
