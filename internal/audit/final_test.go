package audit_test

import (
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/cityproof/cityproof/internal/audit"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/policy"
)

func TestT16AuditComparesALoneLogWithItsFinalHead(t *testing.T) {
	witness, err := checkpoint.NewSigner("w.example", checkpoint.TypeEd25519Cosignature, officer(77))
	must(t, err)
	p, err := policy.ParseLines([]string{"witness w " + checkpoint.FormatVKey(witness.Key()), "quorum w"})
	must(t, err)
	c := newCity(t)
	c.squares(1, 1)
	early := c.sign()
	c.squares(2, 2)
	newest := c.sign()
	// cosigned returns the log's note of one head, with the witness's signature of another.
	cosigned := func(shown, seen client.Head) []byte {
		n, err := checkpoint.ParseNote(c.note(seen))
		must(t, err)
		sig, err := witness.Sign(n.Text, time.Unix(1_800_000_000, 0))
		must(t, err)
		line, err := checkpoint.FormatSignatures([]checkpoint.Signature{sig})
		must(t, err)
		return append(c.note(shown), line...)
	}
	fork, twin := early, newest
	fork.Root[0]++
	twin.Root[0]++
	for name, tc := range map[string]struct {
		final []byte
		want  audit.Verdict
		size  uint64
		why   string
	}{
		"all is final":            {cosigned(newest, newest), audit.True, 6, ""},
		"a part is final":         {cosigned(early, early), audit.True, 3, ""},
		"no head is shown":        {nil, audit.CouldNotTell, 0, "nothing is final"},
		"no witness has signed":   {c.note(newest), audit.CouldNotTell, 0, "0 of 1 outside witnesses"},
		"a cosignature is forged": {cosigned(newest, early), audit.False, 0, "does not verify"},
		"they saw another past":   {cosigned(fork, fork), audit.False, 0, "two histories"},
		"they saw another head":   {cosigned(twin, twin), audit.False, 0, "two histories"},
	} {
		t.Run(name, func(t *testing.T) {
			opts := c.options()
			trust := *opts.Trust
			trust.Policy = p
			opts.Trust, opts.Final = &trust, tc.final
			r := run(t, opts)
			wantVerdict(t, r, tc.want)
			var want *audit.Witnessed
			if tc.size > 0 {
				want = &audit.Witnessed{Size: tc.size, By: []string{"w.example"}, Of: 1, Rule: "w.example"}
			}
			if diff := cmp.Diff(want, r.Witnessed); diff != "" || !strings.Contains(strings.Join(r.Reasons, ";"), tc.why) {
				t.Errorf("reasons %q, want %q in them; Witnessed: %s", r.Reasons, tc.why, diff)
			}
		})
	}
}
