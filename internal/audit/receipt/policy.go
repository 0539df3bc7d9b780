package receipt

import (
	"encoding/json"
	"fmt"

	"github.com/cityproof/cityproof/internal/register/canonical"
	"github.com/cityproof/cityproof/internal/tlog/policy"
)

// WithoutPolicy returns a copy of t that asks for no witnesses. It checks what the log itself has signed.
func (t *Trust) WithoutPolicy() *Trust {
	out := *t
	out.Policy = nil
	return &out
}

// witnesses checks that a quorum of the trust file's witnesses signed the checkpoint.
func (v *Verdict) witnesses(m *Verifier, note []byte, t *Trust) error {
	if t.Policy == nil {
		v.untold(ClaimWitness, "nobody beside the log's owner vouches for this checkpoint: whether others were shown the same log could not be told")
		return nil
	}
	tally, err := m.tally.of(func() (*policy.Tally, error) { return t.Policy.Count(note, t.Log) })
	if err != nil {
		return &FalseError{ClaimWitness, err}
	}
	if !tally.Final {
		v.untold(ClaimWitness, "%v signed this checkpoint, and the trust file asks for %s", tally, t.Policy.Rule())
		return &CouldNotTellError{ClaimWitness, fmt.Errorf("it is not final, with %v: renew the receipt (cityproof receipt renew)", tally)}
	}
	v.tell(ClaimWitness, "the trust file, which asks for "+t.Policy.Rule(), "%v saw this very log", tally)
	return nil
}

func readPolicy(d *json.Decoder) (*policy.Policy, error) {
	var lines []string
	err := list(d, policy.MaxLines, func() error {
		var line string
		err := readString(d, &line)
		lines = append(lines, line)
		return err
	})
	if err != nil {
		return nil, err
	}
	return policy.ParseLines(lines)
}

// appendPolicy appends the member witness_policy, if there is a policy.
func appendPolicy(b []byte, p *policy.Policy) []byte {
	if p == nil {
		return b
	}
	b = append(b, ",\n  \"witness_policy\": ["...)
	for i, line := range p.Lines() {
		b = canonical.AppendString(append(b, listSeparator(i)...), line)
	}
	return append(b, "\n  ]"...)
}
