package checkpoint

import "slices"

// OnlyBy returns a note with the lines of these keys alone. It verifies none of them.
func OnlyBy(note []byte, keys ...VKey) ([]byte, error) {
	n, err := ParseNote(note)
	if err != nil {
		return nil, err
	}
	n.Sigs = slices.DeleteFunc(n.Sigs, func(s Signature) bool {
		return !slices.ContainsFunc(keys, func(k VKey) bool { return s.Name == k.Name && s.KeyID == k.ID() })
	})
	return FormatNote(n)
}
