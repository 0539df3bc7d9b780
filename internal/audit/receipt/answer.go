package receipt

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/register/canonical"
)

// Read is Parse for a file that a person brings, which may also hold the JSON that the API's
// GetReceipt or Publish returns. That is written as a receipt file first, so both pass the same checks.
func Read(b []byte) (*Receipt, error) {
	var answer, members map[string]json.RawMessage
	if len(b) > MaxFile || bytes.HasPrefix(b, []byte(statementPrefix)) || json.Unmarshal(b, &answer) != nil ||
		answer["statement"] != nil || json.Unmarshal(answer["receipt"], &members) != nil || members == nil {
		return Parse(b)
	}
	for _, key := range slices.Sorted(maps.Keys(answer)) {
		if key != "receipt" && key != "repeat" && key != "warnings" {
			return nil, foreignMember(key)
		}
	}
	var envelope, body, vouching, note []byte
	var path []string
	index := "0" // which the API leaves out
	// A struct would also take "Body", so a file could show other programs a body that was not checked.
	into := map[string]any{"envelope": &envelope, "body": &body, "authority": &vouching, "checkpoint": &note,
		"index": &index, "inclusion_path": &path, "inclusionPath": &path}
	for _, key := range slices.Sorted(maps.Keys(members)) {
		if into[key] == nil {
			return nil, foreignMember(key)
		}
		if err := json.Unmarshal(members[key], into[key]); err != nil {
			return nil, &FalseError{ClaimFile, fmt.Errorf("%s: %w", key, err)}
		}
	}
	if bytes.ContainsRune(slices.Concat(envelope, body, vouching, []byte(index+strings.Join(path, ""))), '\n') {
		return nil, &FalseError{ClaimFile, errors.New("a value that must be one line has a line break")}
	}
	text := "c2sp.org/tlog-proof@v1\nindex " + index + "\n" + strings.Join(append(path, "", string(note)), "\n")
	return Parse(join(envelope, body, vouching, text))
}

func newerMember(key string) error {
	return &CouldNotTellError{ClaimFile, fmt.Errorf("it has a member %s, which this program does not know: use a newer version", canonical.Quote(key))}
}

// foreignMember is for the API's form. Whoever reads the file would take any member for checked.
func foreignMember(key string) error {
	return &CouldNotTellError{ClaimFile, fmt.Errorf("it has a member %s, which this program does not know as a part of a node's answer, and can't check: "+
		"save the answer unchanged, or get the entry's .receipt file", canonical.Quote(key))}
}
