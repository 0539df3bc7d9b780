package chunking

import (
	"cmp"
	"math"
	"slices"
)

// Split divides items so that none needs one of a later chunk. Only a single circle makes a chunk
// weigh more than most. Where it can, a chunk ends at a place that no link crosses, so that an
// interruption leaves no data use without its system.
func Split(needs [][]int, weights []int, most int) (out [][]int) {
	groups := circles(needs)
	lastUser := make([]int, len(needs)) // the last group that needs each item
	for g, group := range groups {
		for _, i := range group {
			for _, j := range needs[i] {
				lastUser[j] = g
			}
		}
	}
	for start := 0; start < len(groups); {
		end, clean, reach, weight := start, 0, 0, 0
		for ; end < len(groups); end++ {
			for _, i := range groups[end] {
				weight, reach = weight+weights[i], max(reach, lastUser[i])
			}
			if weight > most && end > start {
				break
			}
			if reach <= end {
				clean = end + 1
			}
		}
		end = cmp.Or(clean, end)
		out = append(out, slices.Sorted(slices.Values(slices.Concat(groups[start:end]...))))
		start = end
	}
	return out
}

// circles returns the strongly connected components, each after all that it needs, and otherwise in
// the items' order (Tarjan's algorithm).
func circles(needs [][]int) (out [][]int) {
	var stack []int
	low := make([]int, len(needs)) // the lowest place on the stack that an item reaches, from 1
	var visit func(i int)
	visit = func(i int) {
		if low[i] != 0 {
			return
		}
		stack = append(stack, i)
		place := len(stack)
		low[i] = place
		for _, j := range needs[i] {
			visit(j)
			low[i] = min(low[i], low[j])
		}
		if low[i] == place {
			for _, j := range stack[place-1:] {
				low[j] = math.MaxInt
			}
			out, stack = append(out, slices.Clone(stack[place-1:])), stack[:place-1]
		}
	}
	for i := range needs {
		visit(i)
	}
	return out
}
