package questionnaire

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/drafting/interview"
	"github.com/cityproof/cityproof/internal/drafting/spreadsheet"
	"github.com/cityproof/cityproof/internal/register/table"
	"github.com/cityproof/cityproof/internal/register/words"
)

// Returned is a workbook that came back.
type Returned struct {
	Language *words.Language
	// Draft is the name that Letter.Draft had. Anybody could have changed it.
	Draft   string
	Systems []*System
	// Notes are all texts of the colleague that are no reply.
	Notes []Note
}

// System is what a workbook says about one batch.
type System struct {
	ID, Name string // see IDOf and NameOf
	// Replies has one for each question that was answered, in its own cells or else for all systems.
	Replies []interview.Reply

	skips map[string]bool // the keys that it was not asked
}

// Note is a text outside the cells for answers, or in one that belongs to no question or system.
type Note struct {
	// Place names the sheet and the cell, and Label the question of the row, if it has one.
	Place, Label, Text string
}

// Is reports whether a file seems to be one of these workbooks. It is much quicker than Read.
func Is(data []byte) bool { return table.Mentions(data, mark) || table.Mentions(data, letterMark) }

// Errors of Read for a file of which Is holds.
var (
	ErrNoWorkbook = errors.New("the questions were not saved as a workbook")
	ErrNoCodes    = errors.New("the first row or the last column of the questions is gone")
	ErrMixed      = errors.New("the workbook has the questions of several drafts")
)

// Read returns all that a colleague wrote into a workbook.
func Read(data []byte) (*Returned, error) {
	grids, err := table.Grids(data)
	if _, ok := errors.AsType[*table.RefusedError](err); ok {
		return nil, ErrNoWorkbook
	}
	if err != nil {
		return nil, err
	}
	r, all := &Returned{}, &System{}
	for _, g := range grids {
		if g.Name == spreadsheet.ListsSheet {
			continue
		}
		if err := r.readSheet(g, all); err != nil {
			return nil, err
		}
	}
	if r.Language == nil {
		return nil, ErrNoCodes
	}
	for _, reply := range all.Replies {
		isUsed := false
		for _, s := range r.Systems {
			if !s.skips[reply.Key] && s.reply(reply.Key) == nil {
				s.Replies, isUsed = append(s.Replies, reply), true
			}
		}
		if !isUsed {
			r.Notes = append(r.Notes, Note{r.Language.Text("colleague.head.all"), reply.Label, strings.Join(reply.Texts, "\n")})
		}
	}
	return r, nil
}

func (s *System) reply(key string) *interview.Reply {
	if i := slices.IndexFunc(s.Replies, func(r interview.Reply) bool { return r.Key == key }); i >= 0 {
		return &s.Replies[i]
	}
	return nil
}

// layout is what the head and the codes of a sheet say.
type layout struct {
	name    string
	head    int             // its line, or 0
	systems map[int]*System // by their columns
	labels  map[string]bool // the checksums of all rows' labels
	letter  map[string]bool // those of the letter's lines
}

func (r *Returned) readSheet(g table.Grid, all *System) error {
	at := &layout{name: g.Name, systems: map[int]*System{}, labels: map[string]bool{}, letter: map[string]bool{}}
	for _, line := range g.Lines {
		for _, c := range line {
			if code := rowCode.FindStringSubmatch(c.Text); code != nil {
				at.labels[code[2]] = true
			}
			if sums, ok := strings.CutPrefix(c.Text, letterMark); ok {
				for _, sum := range append(strings.Fields(sums), checksum(c.Text)) {
					at.letter[sum] = true
				}
			}
			m := markHead.FindStringSubmatch(c.Text)
			if m != nil && r.Language != nil && r.Draft != m[2] {
				return ErrMixed
			}
			if m != nil && at.head == 0 {
				r.Language, r.Draft, at.head = words.In(m[1]), m[2], c.Line
				r.readHead(line, at, all)
			}
		}
	}
	for _, line := range g.Lines {
		if line[0].Line != at.head {
			r.readLine(line, at, all)
		}
	}
	return nil
}

func (r *Returned) readHead(line []table.GridCell, at *layout, all *System) {
	for _, c := range line {
		m := systemHead.FindStringSubmatch(c.Text)
		if m == nil {
			continue
		}
		switch i := slices.IndexFunc(r.Systems, func(s *System) bool { return s.ID == m[2] }); {
		case m[2] == allSystems:
			at.systems[c.Column] = all
		case i >= 0:
			at.systems[c.Column] = r.Systems[i]
		default:
			at.systems[c.Column] = &System{ID: m[2], Name: m[1], skips: map[string]bool{}}
			r.Systems = append(r.Systems, at.systems[c.Column])
		}
	}
}

func (r *Returned) readLine(line []table.GridCell, at *layout, all *System) {
	key, label, written := at.sift(line)
	for i, c := range written {
		s := at.systems[c.Column]
		switch {
		case c.Text == notAsked:
			if s != nil && s != all {
				s.skips[key] = true
			}
		case s != nil && key != "" && !c.Failed:
			if s.reply(key) == nil {
				s.Replies = append(s.Replies, interview.Reply{Key: key, Label: label, ForAll: s == all})
			}
			reply := s.reply(key)
			reply.Hidden = reply.Hidden || c.Hidden
			if !slices.Contains(reply.Texts, c.Text) {
				reply.Texts = append(reply.Texts, c.Text)
			}
		default:
			if s != nil && s != all && key != "" { // It has an answer of its own, which can't be read.
				s.skips[key] = true
			}
			if isMerged := i > 0 && written[i-1].Text == c.Text && s == nil; !isMerged {
				r.Notes = append(r.Notes, Note{fmt.Sprintf("%s, %s", at.name, spreadsheet.CellName(c.Column, c.Line)), label, c.Text})
			}
		}
	}
}

// sift returns the question of a line, and the cells that we did not write. There is no key if the
// line has the code of one question and the label of another. Somebody has then sorted only some of
// the columns, and nobody can tell to which of the two the answers belong.
func (at *layout) sift(line []table.GridCell) (key, label string, written []table.GridCell) {
	var labelSum, helpSum, otherLabel string
	for _, c := range line {
		if code := rowCode.FindStringSubmatch(c.Text); code != nil {
			key, labelSum, helpSum = code[1], code[2], code[3]
		}
	}
	for _, c := range line {
		switch sum := checksum(c.Text); {
		case rowCode.MatchString(c.Text):
		case at.systems[c.Column] != nil:
			written = append(written, c)
		case sum == labelSum:
			label = c.Text
		case sum == helpSum || at.letter[sum]:
		case at.labels[sum]:
			otherLabel = c.Text
		default:
			written = append(written, c)
		}
	}
	if label == "" && otherLabel != "" {
		return "", otherLabel, written
	}
	return key, label, written
}
