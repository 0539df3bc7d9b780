package evidence

// NewE3 proves that a log signed two histories with different leaves at index. leafA belongs to head a and leafB to
// head b. The sizes must differ; use NewE1 for equal sizes.
func NewE3(index uint64, a Head, leafA Leaf, b Head, leafB Leaf) (*Evidence, error) {
	return build(&Evidence{kind: TwoLeaves, index: index, leaves: &[2]Leaf{leafA, leafB}}, a, b)
}
