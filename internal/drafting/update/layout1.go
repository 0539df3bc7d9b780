package update

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
)

// This file reads what release 0.9.0 has stored: cards of layout 1, the files of its runs, and its MemoryFile.

// layout1 has the keys of such a card that today's lacks, and that still count.
type layout1 struct {
	Hidden     []string `json:"hidden"`
	Aside      []string `json:"aside"`
	WithoutID  []string `json:"without_id"`
	Twinned    []string `json:"twinned"`
	Untraced   []string `json:"untraced"`
	Suspect    []string `json:"suspect"`
	IsWorkbook bool     `json:"workbook"`
	Rows       []struct {
		Said notedSecrets `json:"said"`
	} `json:"rows"`
}

// notedSecrets tells whether a row, or a place of a list, had a filled private cell.
type notedSecrets struct {
	Secrets string `json:"secrets"`
	Listed  struct {
		Secrets map[string]json.RawMessage `json:"secrets"`
	} `json:"listed"`
	Places []struct {
		Secrets string `json:"p"`
	} `json:"places"`
}

func (n notedSecrets) exist() bool {
	for _, place := range n.Places {
		if place.Secrets != "" {
			return true
		}
	}
	return n.Secrets != "" || len(n.Listed.Secrets) > 0
}

// takeLayout1 adds to a card what its content of layout 1 has under other keys. Each list of marks becomes rows that were kept out.
func (k *Card) takeLayout1(content []byte) error {
	var old layout1
	if err := json.Unmarshal(content, &old); err != nil {
		return fmt.Errorf("%w: %w", ErrCard, err)
	}

	k.Layout = cardLayout
	k.Declined = withDeclined(k.Declined, slices.Concat(
		keptOutBy(slices.Concat(old.Hidden, old.WithoutID), declined{}),
		keptOutBy(slices.Concat(old.Twinned, old.Untraced, old.Aside), declined{IsOwn: true})))
	k.NeedsReview = len(old.Suspect) > 0
	for _, row := range old.Rows {
		k.HasHadMargin = k.HasHadMargin || row.Said.exist()
	}
	if old.IsWorkbook { // The marks of its other sheets' names are among those.
		k.OtherSheets = old.Aside
		if k.Offered != nil {
			k.Offered.OtherSheets = old.Aside
		}
	}
	return nil
}

// keptOutBy returns a row like one for each of some marks. Those of one row may be joined by spaces.
func keptOutBy(marks []string, like declined) (rows []declined) {
	for _, joined := range marks {
		like.Marks = strings.Fields(joined)
		rows = append(rows, like)
	}
	return rows
}

// takeLayout1 does that for the card of a run. Nothing tells what kind its file was, so its drafts need a review.
func (r *Run) takeLayout1(content []byte) error {
	var old struct {
		Card json.RawMessage `json:"card"`
		New  []struct {
			Said notedSecrets `json:"said"`
		} `json:"new"`
	}
	if err := json.Unmarshal(content, &old); err != nil {
		return fmt.Errorf("%w: %w", ErrCard, err)
	}

	for _, row := range old.New {
		r.Card.HasHadMargin = r.Card.HasHadMargin || row.Said.exist()
	}
	return r.Card.takeLayout1(old.Card)
}

// takeEarlierNoes makes declined rows of those that such a folder has seen hidden, or has had a no for.
func (m *memory) takeEarlierNoes() {
	m.Declined = withDeclined(m.Declined, keptOutBy(slices.Concat(m.Hidden, m.NotAll), declined{}))
	m.Hidden, m.NotAll = nil, nil
}
