package office_test

import (
	"errors"
	"testing"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/testkit/towntest"
)

// signFirst gives a change its first signature, and returns the batch as the colleague reads it.
func signFirst(t *testing.T) (first, second *clerk, b *office.Batch) {
	t.Helper()
	first = newClerk(t, towntest.TwoSignatures(t))
	first.publish("cameras.yaml", towntest.Cameras())
	_, err := first.send(first.plan(first.write("keep.yaml", keep(60))))
	if !errors.Is(err, client.ErrWaiting) || !office.AwaitsSecond(first.path("keep.yaml")) {
		t.Fatalf("Send() = %v, want a batch that waits", err)
	}
	second = first.colleague()
	all, err := second.Waiting(t.Context())
	must(t, err)
	if len(all) != 1 || all[0].Stuck != nil {
		t.Fatalf("the tray has %+v", all)
	}
	return first, second, all[0]
}

func TestOnlyAColleagueApproves(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	first, second, b := signFirst(t)
	ctx, file := t.Context(), first.path("keep.yaml")
	_, err := first.Batch(ctx, b.ID[:office.ShortID-1])
	wantFault(t, err, office.Misuse, "no batch")
	own, err := first.Batch(ctx, b.ID[:office.ShortID])
	must(t, err)
	_, err = first.Approve(ctx, own)
	wantFault(t, err, office.Refusal, "signed this yourself")
	if err := first.Follow(ctx, file, false); !errors.Is(err, client.ErrWaiting) {
		t.Errorf("Follow() = %v, want ErrWaiting", err)
	}

	entry, err := second.Approve(ctx, b)
	must(t, err)
	must(t, first.Follow(ctx, file, true)) // It is too late to take it back.
	receipts, err := first.send(first.plan(file))
	must(t, err)
	if receipts.First != entry {
		t.Errorf("the receipt is for entry %d, want %d", receipts.First, entry)
	}
	first.wantSize(4)
}

func TestBatchThatLeavesTheTrayIsADraftAgain(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	for _, takeBack := range []bool{true, false} {
		first, second, b := signFirst(t)
		if !takeBack {
			must(t, second.Reject(t.Context(), b))
		}
		if err := first.Follow(t.Context(), first.path("keep.yaml"), takeBack); !errors.Is(err, office.ErrReturned) || first.has("keep.pending") {
			t.Errorf("Follow(%t) = %v, want ErrReturned and no pending file", takeBack, err)
		}
		if _, err := second.Approve(t.Context(), b); err == nil {
			t.Error("the colleague's copy was published")
		}
	}
}
