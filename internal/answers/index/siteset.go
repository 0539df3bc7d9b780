package index

import (
	"cmp"
	"iter"
	"math"
	"slices"
)

// SiteSet is some sites with a position, list by list. Its methods take whole branches of the lists'
// trees where they can, so their work grows with what they return, and with the square root of the
// sites along the edge of a box. The zero value is empty. No method changes a set.
type SiteSet struct{ parts []sitePart }

// sitePart is at least one site of a list.
type sitePart struct {
	*SiteList
	tree   *siteTree
	window rect
	// marks holds ascending indexes of the tree's spots. The part has only those if isMarked is
	// set, and else only the others.
	marks    []int32
	isMarked bool
	count    int
}

// kept returns how many of spots[from:to] the marks let into the part.
func (p *sitePart) kept(from, to int) int {
	n := 0
	if len(p.marks) > 0 {
		first, _ := slices.BinarySearch(p.marks, int32(from)) //nolint:gosec // at most declaration.MaxSites
		last, _ := slices.BinarySearch(p.marks, int32(to))    //nolint:gosec // the same
		n = last - first
	}
	if p.isMarked {
		return n
	}
	return to - from - n
}

func (p *sitePart) has(i int) bool {
	return p.window.overlaps(p.tree.spots[i].rect) && p.kept(i, i+1) == 1
}

func (p *sitePart) site(i int) Site { return Site{p.SiteList, p.tree.spots[i]} }

// walk visits each of the part's sites in a branch once, in ascending order: alone, or with all of
// a branch whose box is small enough.
func (p *sitePart) walk(b branch, small func(rect) bool, visit func(from, to int, r rect)) {
	r := p.tree.summaries[b.number].rect
	if !p.window.overlaps(r) {
		return
	}
	switch kept := p.kept(b.from, b.to); {
	case kept == 0:
	case kept == b.to-b.from && p.window.holds(r) && small(r):
		visit(b.from, b.to, r)
	case b.isLeaf():
		for i := b.from; i < b.to; i++ {
			if p.has(i) {
				visit(i, i+1, p.tree.spots[i].rect)
			}
		}
	default:
		left, right := b.halves()
		p.walk(left, small, visit)
		p.walk(right, small, visit)
	}
}

func anySize(rect) bool { return true }

// add counts a part's sites, and appends it if there are any.
func (s *SiteSet) add(p sitePart) {
	p.count = 0
	p.walk(p.tree.root(), anySize, func(from, to int, _ rect) { p.count += to - from })
	if p.count > 0 {
		s.parts = append(s.parts, p)
	}
}

// Len returns the number of sites.
func (s SiteSet) Len() (n int) {
	for _, p := range s.parts {
		n += p.count
	}
	return n
}

// Lists yields the lists with their numbers of sites. One whose sites are found in part comes twice.
func (s SiteSet) Lists() iter.Seq2[*SiteList, int] {
	return func(yield func(*SiteList, int) bool) {
		for _, p := range s.parts {
			if !yield(p.SiteList, p.count) {
				return
			}
		}
	}
}

// Keep returns the sites of the lists for which keep holds.
func (s SiteSet) Keep(keep func(*SiteList) bool) (out SiteSet) {
	for _, p := range s.parts {
		if keep(p.SiteList) {
			out.parts = append(out.parts, p)
		}
	}
	return out
}

// Plus returns the sites of s, and after them those of a set of other lists.
func (s SiteSet) Plus(other SiteSet) SiteSet { return SiteSet{slices.Concat(s.parts, other.parts)} }

// Within returns the sites that lie in a box, and the areas whose own box touches it. s must not be
// the result of Within.
func (s SiteSet) Within(b Box) (out SiteSet) {
	for _, p := range s.parts {
		p.window = rectOf(b)
		out.add(p)
	}
	return out
}

// Near returns the sites that are within any of the boxes. s must not be the result of Within.
func (s SiteSet) Near(boxes []Box) (out SiteSet) {
	for _, p := range s.parts {
		var marks []int32
		one := p
		for _, b := range boxes {
			one.window = rectOf(b)
			one.walk(p.tree.root(), anySize, func(from, to int, _ rect) {
				for i := from; i < to; i++ {
					marks = append(marks, int32(i)) //nolint:gosec // at most declaration.MaxSites
				}
			})
		}
		slices.Sort(marks)
		p.marks, p.isMarked = slices.Compact(marks), true
		out.add(p)
	}
	return out
}

// Without returns the set without a few of its sites.
func (s SiteSet) Without(sites []Site) (out SiteSet) {
	for _, p := range s.parts {
		var gone []int32
		for _, one := range sites {
			if one.SiteList == p.SiteList {
				i, _ := p.tree.find(one.n)
				gone = append(gone, i)
			}
		}
		slices.Sort(gone)
		if p = p.without(gone); p.count > 0 {
			out.parts = append(out.parts, p)
		}
	}
	return out
}

// without returns the part without some of its spots, given by their ascending indexes.
func (p *sitePart) without(gone []int32) sitePart {
	rest := *p
	rest.count -= len(gone)
	switch {
	case len(gone) == 0:
	case p.isMarked:
		rest.marks = slices.DeleteFunc(slices.Clone(p.marks), func(i int32) bool {
			_, isGone := slices.BinarySearch(gone, i)
			return isGone
		})
	default:
		rest.marks = slices.Concat(p.marks, gone)
		slices.Sort(rest.marks)
	}
	return rest
}

// Among returns the sites of s with SiteList.Found set, and after them the other sites of all. s
// must be a result of Sites, SitesOf or Labelled, and all one of Sites or empty. Where s has whole lists,
// they stand for their record, so all's lists of it are left out even if they are another revision's.
func (s SiteSet) Among(all SiteSet) (out SiteSet) {
	type listOf struct {
		key  string
		list int64
	}
	marks, whole := map[listOf][]int32{}, map[string]bool{}
	for _, p := range s.parts {
		found := *p.SiteList
		found.Found, p.SiteList = true, &found
		out.parts = append(out.parts, p)
		marks[listOf{p.Key, p.list}], whole[p.Key] = p.marks, !p.isMarked
	}
	for _, p := range all.parts {
		if p.marks = marks[listOf{p.Key, p.list}]; !whole[p.Key] {
			out.add(p)
		}
	}
	return out
}

// Extent returns the smallest box that holds all sites and does not cross the antimeridian. The set
// must not be empty.
func (s SiteSet) Extent() Box {
	all := noRect
	for _, p := range s.parts {
		p.walk(p.tree.root(), anySize, func(_, _ int, r rect) { all = all.union(r) })
	}
	return all.box()
}

// Group is sites of one list that lie close together.
type Group struct {
	Site      // one of them
	Count int // at least 1
	Box   Box // the smallest around them
}

// Groups visits each site once: alone, or in a group for whose box small holds.
func (s SiteSet) Groups(small func(Box) bool, visit func(Group)) {
	for _, p := range s.parts {
		p.walk(p.tree.root(), func(r rect) bool { return small(r.box()) }, func(from, to int, r rect) {
			visit(Group{p.site(from), to - from, r.box()})
		})
	}
}

// Areas returns up to limit of the sites that are more than a point, and for whose box large holds.
func (s SiteSet) Areas(limit int, large func(Box) bool) (out []Site) {
	for _, p := range s.parts {
		for _, i := range p.tree.areas {
			if len(out) == limit {
				return out
			}
			if p.has(int(i)) && large(p.tree.spots[i].box()) {
				out = append(out, p.site(int(i)))
			}
		}
	}
	return out
}

// Slice returns up to limit sites from an offset on, in the order of the lists and of their rows.
func (s SiteSet) Slice(offset, limit int) (out []Site) {
	out = slices.Grow(out, max(0, min(limit, s.Len()-offset)))
	for _, p := range s.parts {
		end := min(offset+limit-len(out), p.count)
		switch {
		case offset >= end:
		case p.count == len(p.tree.spots):
			for _, i := range p.tree.byNumber[offset:end] {
				out = append(out, p.site(int(i)))
			}
		default:
			for _, one := range p.first(end)[offset:] {
				out = append(out, Site{p.SiteList, one})
			}
		}
		offset = max(0, offset-p.count)
	}
	return out
}

// first returns the n spots of the part that have the lowest numbers, in their order. Once it has
// n, it passes by the branches that have only later ones.
func (p *sitePart) first(n int) (found []spot) {
	latest := int32(math.MaxInt32)
	trim := func() {
		slices.SortFunc(found, func(a, b spot) int { return cmp.Compare(a.n, b.n) })
		found, latest = found[:n], found[n-1].n
	}
	var search func(branch)
	search = func(b branch) {
		switch s := p.tree.summaries[b.number]; {
		case s.first > latest || !p.window.overlaps(s.rect) || p.kept(b.from, b.to) == 0:
		case b.isLeaf():
			for i := b.from; i < b.to; i++ {
				if p.tree.spots[i].n < latest && p.has(i) {
					found = append(found, p.tree.spots[i])
				}
			}
			if len(found) >= 2*n {
				trim()
			}
		default:
			left, right := b.halves()
			if p.tree.summaries[right.number].first < p.tree.summaries[left.number].first {
				left, right = right, left
			}
			search(left)
			search(right)
		}
	}
	search(p.tree.root())
	trim()
	return found
}
