package index

import (
	"context"
	"strings"
	"unicode"
)

// named returns the sites of a list that have a text in their label, in any case, or as their id.
// The north of one without a position is nowhere, and that of the others is not filled in.
func (v *View) named(ctx context.Context, l *SiteList, text string) []Site {
	lower := strings.ToLower(text)
	// SQLite knows the case of ASCII letters only, so for other cased letters it must hand over all labels.
	narrow := lower
	if strings.ContainsFunc(lower, func(r rune) bool { return r > unicode.MaxASCII && unicode.SimpleFold(r) != r }) {
		narrow = ""
	}
	const query = `SELECT n, ifnull(label, ''), site_id IS ?3, latitude IS NULL FROM site_row
		WHERE list = ?1 AND (instr(lower(label), ?2) OR site_id = ?3) ORDER BY n`
	var out []Site
	for scan := range v.rows(ctx, query, l.list, narrow, text) {
		s := Site{SiteList: l}
		var label string
		var isID, isUnlocated bool
		scan(&s.n, &label, &isID, &isUnlocated)
		if isUnlocated {
			s.north = nowhere
		}
		if isID || strings.Contains(strings.ToLower(label), lower) {
			out = append(out, s)
		}
	}
	return out
}

// Labelled returns a function that reports whether one of the sites has a text in its label, in any
// case, or as its id.
func (v *View) Labelled(ctx context.Context, sites []Site, text string) (func(Site) bool, error) {
	found := map[int64]map[int32]bool{}
	var last *SiteList
	for _, s := range sites {
		if text == "" || s.SiteList == last || found[s.list] != nil {
			continue
		}
		last = s.SiteList
		found[s.list] = map[int32]bool{}
		for _, hit := range v.named(ctx, s.SiteList, text) {
			found[s.list][hit.n] = true
		}
	}
	return func(s Site) bool { return found[s.list][s.n] }, v.err
}

// LabelledUnlocated returns the sites without a position that q.Text names, as for Labelled, of
// the records that fit q. They can be counted and described, but not drawn.
func (v *View) LabelledUnlocated(ctx context.Context, q Query) ([]Site, error) {
	lists, _, err := v.siteLists(ctx, q, unlocated)
	if err != nil {
		return nil, err
	}
	var out []Site
	for _, l := range lists {
		for _, s := range v.named(ctx, l, q.Text) {
			if s.north == nowhere {
				out = append(out, s)
			}
		}
	}
	return out, v.err
}

// LabelledOf returns the sites of one revision that a text names, as for Labelled, with or without
// a position. They can be counted and described, but not drawn.
func (v *View) LabelledOf(ctx context.Context, r *Record, text string) ([]Site, error) {
	var out []Site
	for _, l := range list[int64](ctx, v.conn, "SELECT list FROM site_use WHERE id = ? ORDER BY n", r.ID) {
		out = append(out, v.named(ctx, &SiteList{Key: r.Key(), list: l}, text)...)
	}
	return out, v.err
}
