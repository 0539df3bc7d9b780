package changes

import "strings"

// Effect says whether a change weakens or strengthens people's protection.
type Effect string

// The effects.
const (
	Weakens     Effect = "WEAKENS"
	Strengthens Effect = "STRENGTHENS"
	Neutral     Effect = "NEUTRAL"
	// NotCompared is for changed words that may weaken. No rule counts it.
	NotCompared Effect = "NOT_COMPARED"
)

// Topics of changes that the table does not cover.
const (
	TopicWording = "wording" // a text says it in other words
	TopicRecord  = "record"  // a record is withdrawn, reinstated or replaced
	TopicOther   = "other"
)

// Change is one field that differs between two revisions. Old or New is zero if the field or
// the item is absent on that side.
type Change struct {
	Record string `json:"record"` // subject that holds the field; it may be a linked record
	Name   Value  `json:"name"`   // of that record
	// Field is a path such as "data_use.retention". For a whole record it ends in "withdrawn" or
	// "reinstated", or is "replaces", "disowned", "unknown" or FieldDay.
	Field  string `json:"field"`
	Topic  string `json:"topic"`         // one of Topics
	Item   Value  `json:"item,omitzero"` // names the item of a list that holds the field
	Old    Value  `json:"old,omitzero"`
	New    Value  `json:"new,omitzero"`
	Effect Effect `json:"effect"`
	// Of names the organisation if the record is an observer's copy. The Field of a change in what
	// the register said is "source." and the meaning of its Column, or "source.gone" or "source.back".
	Of Value `json:"of,omitzero"`
	// Disowned says that the revision calls the member's own record a copy. The change is the member's all the same.
	Disowned bool `json:"disowned,omitempty"`
	// Stated says that an imported record gets an answer or a code that it lacked. The effect is Neutral,
	// or NotCompared if the answer names a recipient, access, sensitive data or a watched technology.
	Stated bool `json:"stated,omitempty"`
	// Repeats says that an import gets a value whose words the revision before had in another place. The
	// effect is Neutral.
	Repeats bool `json:"repeats,omitempty"`
	// More counts further changes of this field and effect that Explain left out.
	More int `json:"more,omitempty"`
	// Edits shows what Old and New are too short for: the words of a text that went and came, or
	// the first of the places that they count.
	Edits Edits `json:"edits,omitempty"`
	// Places counts the places that this change tells of, and no other change of its kind does.
	Places Places `json:"places,omitzero"`
	// Named has the names of the first of them, if Old or New is their number.
	Named []string `json:"named,omitempty"`
}

// InRegister reports whether c is a change in what a copied register said.
func (c Change) InRegister() bool { return strings.HasPrefix(c.Field, copiedPrefix) }

// Corrects reports whether c moves the start of a system, and that weakens nothing.
func (c Change) Corrects() bool {
	return c.Field == fieldStart && c.Effect == Neutral && c.shape() == "changed"
}

// IsAboutPlaces reports whether c is a change in a list of sites, or in one of them.
func (c Change) IsAboutPlaces() bool { return within(c.Field, fieldSites) }

// within reports whether a path is that of a field, or of a part of it.
func within(path, field string) bool { return strings.HasPrefix(path+".", field+".") }

// countsPlaces reports whether c tells of a list of sites as a whole.
func (c Change) countsPlaces() bool {
	return c.Old.Type == placesType || c.New.Type == placesType || c.Field == FieldSitesUnread
}

// shape returns "added", "removed" or "changed".
func (c Change) shape() string {
	switch {
	case c.Old.IsZero() && !c.New.IsZero():
		return "added"
	case c.New.IsZero() && !c.Old.IsZero():
		return "removed"
	}
	return "changed"
}
