package logtime

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"sort"
	"time"
)

// Anchor is an anchor that a quorum of witnesses has signed.
type Anchor struct {
	// Index is the anchor's index in the log.
	Index uint64
	// Size is the size of the anchored head. The anchor covers the leaves below it.
	Size uint64
	// Time is the upper median of the witnesses' timestamps, in Unix seconds.
	Time int64
}

// Clock holds the anchors of one log. The zero value has none. Anchors are only appended, so a copy of a Clock is not
// affected when the original grows.
type Clock struct {
	anchors []Anchor // Index and Size increase; Time never decreases
}

// MaxLead is how far a signed time may lie after a later moment before a clock must have been wrong.
const MaxLead = time.Hour

// ErrOldHead is returned for an anchor whose head does not cover the last anchor. It does not show that the log is
// alive (T-23).
var ErrOldHead = errors.New("its head does not cover the last anchor")

// Add appends the next anchor in log order. On error the clock is unchanged. A time earlier than the last anchor's is
// raised to that time.
func (c *Clock) Add(a Anchor) error {
	if a.Size > a.Index {
		return fmt.Errorf("it is of size %d at index %d", a.Size, a.Index)
	}
	if len(c.anchors) > 0 {
		last := c.anchors[len(c.anchors)-1]
		if a.Size <= last.Index {
			return ErrOldHead
		}
		a.Time = max(a.Time, last.Time)
	}
	c.anchors = append(c.anchors, a)
	return nil
}

// Len is the number of anchors that count.
func (c *Clock) Len() int { return len(c.anchors) }

// Last returns the last anchor: the log's heartbeat. ok is false where there is none.
func (c *Clock) Last() (a Anchor, ok bool) {
	if len(c.anchors) == 0 {
		return Anchor{}, false
	}
	return c.anchors[len(c.anchors)-1], true
}

// LastAt returns the last anchor at or before t, in Unix seconds.
func (c *Clock) LastAt(t int64) (a Anchor, ok bool) {
	n := len(c.anchors)
	for n > 0 && c.anchors[n-1].Time > t {
		n--
	}
	earlier := Clock{c.anchors[:n]}
	return earlier.Last()
}

// Of returns the first anchor that covers a leaf, whose time is the leaf's log time. ok is false while none does: the leaf's
// time is pending.
func (c *Clock) Of(leaf uint64) (a Anchor, ok bool) {
	i, _ := slices.BinarySearchFunc(c.anchors, leaf, func(a Anchor, leaf uint64) int {
		if a.Size <= leaf {
			return -1
		}
		return 1
	})
	if i == len(c.anchors) {
		return Anchor{}, false
	}
	return c.anchors[i], true
}

// Before returns the last anchor in front of a leaf. The leaf was logged after its time. ok is false if there is none.
func (c *Clock) Before(leaf uint64) (a Anchor, ok bool) {
	earlier := Clock{c.anchors[:sort.Search(len(c.anchors), func(i int) bool { return c.anchors[i].Index >= leaf })]}
	return earlier.Last()
}

// At returns the anchor at an index. ok is false if there is no valid anchor there.
func (c *Clock) At(index uint64) (a Anchor, ok bool) {
	i, ok := c.find(index)
	if !ok {
		return Anchor{}, false
	}
	return c.anchors[i], true
}

func (c *Clock) find(index uint64) (int, bool) {
	return slices.BinarySearchFunc(c.anchors, index, func(a Anchor, index uint64) int { return cmp.Compare(a.Index, index) })
}

// Newest returns a clock of the last n anchors.
func (c *Clock) Newest(n int) Clock { return Clock{slices.Clone(c.anchors[max(0, len(c.anchors)-n):])} }

// With returns a clock that also has some anchors that were left out. Each must fit between two of
// c's, both by its size and by its time.
func (c *Clock) With(between []Anchor) Clock {
	all := slices.Concat(c.anchors, between)
	slices.SortFunc(all, func(a, b Anchor) int { return cmp.Compare(a.Index, b.Index) })
	return Clock{all}
}

// Clone returns an independent copy of the clock.
func (c *Clock) Clone() Clock { return Clock{slices.Clip(c.anchors)} }
