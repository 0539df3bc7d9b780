package trillianstore_test

import (
	"context"
	"slices"
	"sync"

	"github.com/google/trillian"
	"github.com/google/trillian/types"

	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// fakeTrillian is one preordered tree in memory. It integrates a leaf at once, and gives no proofs.
type fakeTrillian struct {
	trillian.UnimplementedTrillianAdminServer
	trillian.UnimplementedTrillianLogServer

	mu     sync.Mutex // guards leaves
	leaves []*trillian.LogLeaf
}

func (f *fakeTrillian) all() []*trillian.LogLeaf {
	f.mu.Lock()
	defer f.mu.Unlock()
	return slices.Clone(f.leaves)
}

func (*fakeTrillian) CreateTree(context.Context, *trillian.CreateTreeRequest) (*trillian.Tree, error) {
	return &trillian.Tree{TreeId: 1}, nil
}

func (*fakeTrillian) InitLog(context.Context, *trillian.InitLogRequest) (*trillian.InitLogResponse, error) {
	return &trillian.InitLogResponse{}, nil
}

// AddSequencedLeaves keeps the first leaf at each index, as Trillian does.
func (f *fakeTrillian) AddSequencedLeaves(_ context.Context, req *trillian.AddSequencedLeavesRequest) (*trillian.AddSequencedLeavesResponse, error) {
	f.mu.Lock()
	defer f.mu.Unlock()

	for _, leaf := range req.GetLeaves() {
		if leaf.GetLeafIndex() == int64(len(f.leaves)) {
			f.leaves = append(f.leaves, leaf)
		}
	}

	return &trillian.AddSequencedLeavesResponse{}, nil
}

func (f *fakeTrillian) GetLeavesByRange(_ context.Context, req *trillian.GetLeavesByRangeRequest) (*trillian.GetLeavesByRangeResponse, error) {
	leaves := f.all()
	end := min(req.GetStartIndex()+req.GetCount(), int64(len(leaves)))
	return &trillian.GetLeavesByRangeResponse{Leaves: leaves[min(req.GetStartIndex(), end):end]}, nil
}

func (f *fakeTrillian) GetLatestSignedLogRoot(context.Context, *trillian.GetLatestSignedLogRootRequest) (*trillian.GetLatestSignedLogRootResponse, error) {
	leaves := f.all()
	var tree proof.Range
	for _, leaf := range leaves {
		tree.Append(proof.LeafHash(leaf.GetLeafValue()))
	}

	hash := tree.Root()
	root, err := (&types.LogRootV1{TreeSize: uint64(len(leaves)), RootHash: hash[:]}).MarshalBinary()
	return &trillian.GetLatestSignedLogRootResponse{SignedLogRoot: &trillian.SignedLogRoot{LogRoot: root}}, err
}
