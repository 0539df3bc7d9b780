package paging

import (
	"math/rand/v2"
	"slices"
	"testing"
)

func keyOfRow(row int) Key { return KeyOf("", int64(row)) }

func TestAReaderGetsEachRowOnceHoweverTheListChanges(t *testing.T) {
	for seed := range uint64(300) {
		r, m := rand.New(rand.NewPCG(seed, 0)), &Memory{}
		list, got, bookmark := r.Perm(5+r.IntN(60)), []int{}, ""
		for more := true; more; {
			switch r.IntN(5) {
			case 0:
				r.Shuffle(len(list), func(i, j int) { list[i], list[j] = list[j], list[i] })
			case 1:
				list = slices.DeleteFunc(list, func(int) bool { return r.IntN(4) == 0 })
			case 2:
				list = slices.Insert(list, r.IntN(len(list)+1), 100+len(got))
			case 3:
				m.size = maxKeys // Other readers have filled a generation.
			}
			c, err := m.Open(bookmark, len(got))
			if err != nil {
				t.Fatal(err)
			}
			for range 2 {
				got = append(got, Take(c, list[:min(len(list), len(got)+3)], len(got), 3, keyOfRow)...)
			}
			if c.Lost {
				t.Fatalf("seed %d: the bookmark is lost", seed)
			}
			bookmark, more = c.Bookmark(), c.Left || len(got) < len(list)
		}
		lacks := slices.ContainsFunc(list, func(row int) bool { return !slices.Contains(got, row) })
		if lacks || len(slices.Compact(slices.Sorted(slices.Values(got)))) != len(got) {
			t.Fatalf("seed %d: got %v of %v", seed, got, list)
		}
	}
}

func TestI8MemoryForgets(t *testing.T) {
	var m Memory
	part := make([]Key, maxKeys/2)
	for sum := range Key(20) {
		m.keep(sum, part)
	}
	if n := len(m.young) + len(m.old); n > 4 {
		t.Errorf("it holds %d parts of half a generation, want at most 4", n)
	}
}
