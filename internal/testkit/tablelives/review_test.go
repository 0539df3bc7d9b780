package tablelives_test

import (
	"regexp"
	"strings"
)

// This file has a review as its reader sees it, and what she approves of it.

type review struct {
	rows []shownRow
	// shown has all its canaries, also those that would be taken back.
	shown canaries
	code  string // only a script's has one
}

type shownRow struct {
	tick string // its key, its number or its box
	// values has the canaries that are shown as going out. Those of its margin and its old values are not among them.
	values                  canaries
	isNew, isList, isWarned bool
}

var (
	rowTitle    = regexp.MustCompile(`(?s)^(?:\[(\S+)\]|\s{0,2}(\d+) ) (.*?)\s\(([a-z,\s]+)\)\n`)
	notGoingOut = regexp.MustCompile(`(?m)^   - .*|^   \? .*|^.* \(private\): .*`)
)

// parseReview reads the review in a file or on a terminal. It returns nil if the text has none.
func parseReview(text string) *review {
	_, text, hasReview := strings.Cut(text, "The review: ")
	if !hasReview {
		return nil
	}

	r := &review{shown: canariesIn(text)}
	for paragraph := range strings.SplitSeq(text, "\n\n") {
		title := rowTitle.FindStringSubmatch(paragraph + "\n")
		if title == nil {
			continue
		}
		cells := strings.TrimPrefix(paragraph+"\n", title[0])
		r.rows = append(r.rows, shownRow{
			tick:     title[1] + title[2],
			values:   canariesIn(title[3], notGoingOut.ReplaceAllString(cells, "")),
			isNew:    title[4] == "new",
			isList:   strings.HasPrefix(title[3], "the list "),
			isWarned: strings.HasPrefix(cells, "   ! "),
		})
	}
	return r.withListsApart()
}

// withListsApart takes the cells of places out of the row of their whole list, so that a yes to it is none to them.
func (r *review) withListsApart() *review {
	ofRows := canaries{}
	for _, row := range r.rows {
		if !row.isList {
			ofRows.add(row.values)
		}
	}
	for i, row := range r.rows {
		if row.isList {
			r.rows[i].values = row.values.without(ofRows)
		}
	}
	return r
}

// consent is what somebody has said of one file.
type consent struct {
	// approved has the values of the rows that got a yes, and ticked those of the rows that got one of their own.
	approved, ticked canaries
	// unticked has the values of the rows that got none, and declined those of the new rows about which she was asked.
	unticked, declined canaries
	// insisted has those of the new rows that she has ticked against a warning, which may be that they double a record.
	insisted canaries
	// shown has all canaries of the reviews that she has read.
	shown canaries
}

func newConsent() *consent {
	return &consent{approved: canaries{}, ticked: canaries{}, unticked: canaries{}, declined: canaries{}, insisted: canaries{}, shown: canaries{}}
}

// approve notes a yes to all rows that have no warning, as "Tick all" and a code give it.
func (c *consent) approve(r *review) {
	c.shown.add(r.shown)
	for _, row := range r.rows {
		if row.isWarned && !row.isList {
			c.unticked.add(row.values)
		} else {
			c.approved.add(row.values)
		}
	}
}

func (c *consent) tick(row shownRow) {
	c.approved.add(row.values)
	if !row.isList {
		c.ticked.add(row.values)
	}
	if row.isNew && row.isWarned {
		c.insisted.add(row.values)
	}
}

// choose draws the answers of a person who is asked for ticks. She presses "Tick all" and adds a few, or ticks row by row.
func (l *life) choose(r *review, c *consent) (ticksAll bool, ticked []shownRow) {
	c.shown.add(r.shown)
	if ticksAll = !l.oneIn(3); ticksAll {
		c.approve(r)
	}
	for _, row := range r.rows {
		switch {
		case row.tick == "" && row.isWarned:
			c.unticked.add(row.values)
		case row.tick == "":
			c.approved.add(row.values)
		case ticksAll && !row.isWarned:
		case row.isList || row.isWarned && l.oneIn(3) || !row.isWarned && !l.oneIn(4):
			c.tick(row)
			ticked = append(ticked, row)
		case row.isNew:
			c.declined.add(row.values)
			fallthrough
		default:
			c.unticked.add(row.values)
		}
	}
	return ticksAll, ticked
}
