package audit_test

import (
	"context"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cityproof/cityproof/internal/audit"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
)

// delayed is a node that takes a while over each question.
type delayed struct {
	client.Getter
	by time.Duration
}

func (d delayed) Get(ctx context.Context, path string, limit int) ([]byte, error) {
	select {
	case <-time.After(d.by):
		return d.Getter.Get(ctx, path, limit)
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}

func TestNobodyWaitsForOneNode(t *testing.T) {
	const hangs = time.Hour
	for name, tc := range map[string]struct {
		delays map[string]time.Duration
		late   []string
	}{
		"a witness that hangs is left out":         {map[string]time.Duration{minatoNode: hangs}, []string{minatoNode}},
		"so is a member that is no witness":        {map[string]time.Duration{"https://lakeside.example": hangs}, []string{"https://lakeside.example"}},
		"one that is a little slower is heard":     {map[string]time.Duration{minatoNode: 300 * time.Millisecond}, nil},
		"without a quorum the slow are waited for": {map[string]time.Duration{minatoNode: 5 * time.Second, busanNode: 5 * time.Second}, nil},
	} {
		t.Run(name, func(t *testing.T) {
			n := newInternet(t)
			n.Admit(alliancetest.NewCity(t, "us-lakeside"))
			for _, log := range n.Logs {
				log.Declare(3, "officer-1")
			}
			n.Beat(time.Hour)
			opts := audit.AllianceOptions{Root: n.Roster.Roots()[0], AsOf: n.Now, WithoutBodies: true}
			opts.Open = func(base string) (client.Getter, error) {
				get, err := n.Open(base)
				for node, by := range tc.delays {
					if strings.HasPrefix(base, node) {
						return delayed{get, by}, err
					}
				}
				return get, err
			}

			synctest.Test(t, func(t *testing.T) {
				began := time.Now()
				heads, err := audit.Heads(t.Context(), opts)
				must(t, err)
				if !slices.Equal(heads.Late, tc.late) {
					t.Errorf("Heads went on without %q, want %q", heads.Late, tc.late)
				}
				r, err := audit.Alliance(t.Context(), opts)
				must(t, err)
				wantFindings(t, "the alliance", r.Findings, audit.True)

				var named []string
				for _, trouble := range r.Observed.Troubles {
					named = append(named, trouble.From)
				}
				if !slices.Equal(named, tc.late) || time.Since(began) >= hangs {
					t.Errorf("after %v the audit names %q, want %q", time.Since(began), named, tc.late)
				}
			})
		})
	}
}
