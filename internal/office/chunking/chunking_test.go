package chunking

import (
	"math/rand/v2"
	"slices"
	"testing"
)

func TestNoChunkNeedsALaterOne(t *testing.T) {
	const maxChunk = 500
	random := rand.New(rand.NewPCG(1, 2))
	for round := range 300 {
		n, hasCircles := 1+random.IntN(3000), round%2 == 0
		needs, rank := make([][]int, n), random.Perm(n)
		for range random.IntN(2 * n) {
			if i, j := random.IntN(n), random.IntN(n); hasCircles || rank[j] < rank[i] {
				needs[i] = append(needs[i], j)
			}
		}
		sent := make([]int, n)
		for _, chunk := range Split(needs, slices.Repeat([]int{1}, n), maxChunk) {
			if !hasCircles && len(chunk) > maxChunk || !slices.IsSorted(chunk) {
				t.Fatalf("round %d: a chunk of %d is too large or out of order", round, len(chunk))
			}
			for _, i := range chunk {
				sent[i]++
			}
			for _, i := range chunk {
				if slices.ContainsFunc(needs[i], func(j int) bool { return sent[j] == 0 }) {
					t.Fatalf("round %d: %d comes before one of %v, which it needs", round, i, needs[i])
				}
			}
		}
		if slices.Min(sent) != 1 || slices.Max(sent) != 1 {
			t.Fatalf("round %d: an item is missing or repeated", round)
		}
	}
}

func TestChunkEndsBetweenRows(t *testing.T) {
	got := Split([][]int{nil, {2}, nil, {4}, nil}, []int{1, 1, 1, 1, 1}, 4)
	if want := [][]int{{0, 1, 2}, {3, 4}}; !slices.EqualFunc(got, want, slices.Equal) {
		t.Errorf("Split() = %v, want %v", got, want)
	}
}
