package mapping

import (
	"cmp"
	"maps"
	"slices"

	"github.com/cityproof/cityproof/internal/register/table"
)

// This file holds two mappings of one table against each other. Both must be sealed, or neither.

func isSameHeader(a, b string) bool { return table.Key(a) == table.Key(b) }

// ColumnLike is like Column, but the header may be spelt in other letters.
func (m *Mapping) ColumnLike(header string) *Column {
	if c := m.Column(header); c != nil {
		return c
	}
	if i := slices.IndexFunc(m.Columns, func(c Column) bool { return isSameHeader(c.Head, header) }); i >= 0 {
		return &m.Columns[i]
	}
	return nil
}

// IsUsed reports whether a column, which may be nil, is published or decides about rows.
func (c *Column) IsUsed() bool {
	return c != nil && (c.To.IsPublished() || c.To == Publish || c.To == Filter)
}

// IsPrivate reports whether somebody has decided that a column, which may be nil, stays private.
func (c *Column) IsPrivate() bool { return c != nil && c.To == Unused && !c.Undecided }

// isUsedAlike reports whether two columns, which may be nil, publish the same and let the same rows out.
func isUsedAlike(a, b *Column) bool {
	if !a.IsUsed() || !b.IsUsed() {
		return a.IsUsed() == b.IsUsed()
	}
	for value, term := range a.Values {
		if other := b.Values[value]; term != "" && other != "" && term != other {
			return false
		}
	}
	return a.To == b.To && a.Label == b.Label && a.Secrets == b.Secrets
}

// Disagreement is a point in which a mapping would undo what another has decided.
type Disagreement struct {
	// About is the header of a column, or else a key of the mapping's file.
	About    string
	IsColumn bool
	// HoldsBack says that the mapping keeps something private here, which the other publishes.
	HoldsBack bool
	// Widens says that the mapping publishes a column which the other does not.
	Widens bool
}

// Disagreements lists where m says something else than decided does. What m leaves open is none.
func (m *Mapping) Disagreements(decided *Mapping) (all []Disagreement) {
	if m.Rows != "" && m.Rows != decided.Rows {
		all = append(all, Disagreement{About: "rows"})
	}
	if m.Hidden && !decided.Hidden {
		all = append(all, Disagreement{About: "hidden"})
	}
	for _, q := range RowQuestions(Places) {
		if !m.answersAlike(decided, q) {
			isNarrower := q == Public && (m.AsksPublic || decided.RowAnswers[q].IsFile)
			all = append(all, Disagreement{About: string(q), HoldsBack: m.Restricts(q) || isNarrower})
		}
	}

	isListed := map[string]bool{}
	for _, c := range slices.Concat(m.Columns, decided.Columns) {
		ours, theirs := m.ColumnLike(c.Head), decided.ColumnLike(c.Head)
		isFound := ours == nil && theirs.To == Publish // Guess adds that column to any mapping.
		if len(m.Columns) > 0 && !isListed[table.Key(c.Head)] && !isFound && !isUsedAlike(ours, theirs) {
			widens := ours != nil && ours.To.IsPublished() && (theirs == nil || !theirs.To.IsPublished())
			all = append(all, Disagreement{About: c.Head, IsColumn: true, HoldsBack: ours.IsPrivate(), Widens: widens})
		}
		isListed[table.Key(c.Head)] = true
	}
	return all
}

func (m *Mapping) answersAlike(decided *Mapping, q RowQuestion) bool {
	ours, isAnswered := m.RowAnswers[q]
	theirs, isDecided := decided.RowAnswers[q]
	switch {
	case q == Public && m.IsDecided() && decided.IsDecided() && m.asks() != decided.asks():
		return false
	case !isAnswered || !isDecided:
		return true
	}

	for value, yes := range ours.Values {
		if was, isListed := theirs.Values[value]; isListed && was != yes {
			return false
		}
	}
	return ours.All == theirs.All && ours.IsFile == theirs.IsFile && isSameHeader(ours.Column, theirs.Column)
}

// asks reports whether the mapping's file says "public: ask".
func (m *Mapping) asks() bool { return m.AsksPublic && !m.Restricts(Public) }

// Inherit fills in from decided what m leaves open.
func (m *Mapping) Inherit(decided *Mapping) {
	decided = decided.Clone()
	m.Rows = cmp.Or(m.Rows, decided.Rows)
	m.Type = cmp.Or(m.Type, decided.Type)
	m.Uses = withAbsent(m.Uses, decided.Uses)
	if m.Systems == nil {
		m.Systems = decided.Systems
	}
	if m.Own == nil && m.OwnRows == "" {
		m.Own = decided.Own
		m.UnownedAreOthers = m.UnownedAreOthers || decided.UnownedAreOthers
	}

	if !m.IsDecided() {
		m.AsksPublic = decided.AsksPublic
	}
	for q, was := range decided.RowAnswers {
		switch a, isAnswered := m.RowAnswers[q]; {
		case !isAnswered && (q != Public || !m.AsksPublic):
			m.AnswerRows(q, was)
		case a.Column != "" && isSameHeader(a.Column, was.Column):
			a.Values = withAbsent(a.Values, was.Values)
			m.AnswerRows(q, a)
		}
	}

	listsColumns := len(m.Columns) > 0
	for _, was := range decided.Columns {
		switch c := m.ColumnLike(was.Head); {
		case c == nil && listsColumns && was.IsUsed() && was.To != Publish:
			m.Columns = append(m.Columns, Column{Head: was.Head, To: Unused})
		case c == nil:
			m.Columns = append(m.Columns, was)
		case c.To == was.To:
			maps.DeleteFunc(c.Values, func(value, term string) bool { return term == "" && was.Values[value] != "" })
			c.Values = withAbsent(c.Values, was.Values)
			c.Undecided = c.Undecided && was.Undecided
			c.Unit = cmp.Or(c.Unit, was.Unit)
		}
	}
}

// Within returns m with all its noes, and with only those yeses that earlier has too.
func (m *Mapping) Within(earlier *Mapping) *Mapping {
	out := m.Clone()
	out.Hidden = m.Hidden && earlier.Hidden
	out.Columns = nil
	for _, c := range m.Clone().Columns {
		was := earlier.ColumnLike(c.Head)
		switch {
		case !c.To.IsPublished() || isUsedAlike(&c, was):
			out.Columns = append(out.Columns, c)
		case was != nil:
			out.Columns = append(out.Columns, *was)
		}
	}

	ours, theirs := out.RowAnswers[Public], earlier.Clone().RowAnswers[Public]
	switch {
	case m.Restricts(Public) && earlier.Restricts(Public) && isSameHeader(ours.Column, theirs.Column):
		maps.DeleteFunc(ours.Values, func(value string, yes bool) bool { return yes && !theirs.Values[value] })
		ours.Values = withAbsent(ours.Values, theirs.Values)
		out.AnswerRows(Public, ours)
	case earlier.Restricts(Public):
		out.AnswerRows(Public, theirs)
	case !m.Restricts(Public) && (earlier.asks() || !earlier.IsDecided()):
		out.AsksPublic = true
	case ours.IsFile && !theirs.IsFile:
		out.AnswerRows(Public, theirs)
	}
	return out
}

// IsWholeFile reports whether the mapping says "public: file", and keeps no row private all the same.
func (m *Mapping) IsWholeFile() bool {
	_, hasRule := m.RuleColumn()
	return m.RowAnswers[Public].IsFile && !m.AsksPublic && !hasRule
}

// FindsColumns reports whether a table has all columns that the mapping uses.
func (m *Mapping) FindsColumns(t *table.Table) bool {
	return !slices.ContainsFunc(m.Columns, func(c Column) bool { return c.IsUsed() && t.Column(c.Head) < 0 })
}

// MayKeepPrivate reports whether a table's mapping keeps a column of another file private, which is read as other
// says. That is so if it has that header, or if the file is like its own but for the headers of private columns.
func (m *Mapping) MayKeepPrivate(header string, other *Mapping) bool {
	if known := m.ColumnLike(header); known != nil {
		return known.IsPrivate()
	}

	lacksPrivate := false
	for _, c := range m.Columns {
		isLacking := other.ColumnLike(c.Head) == nil
		if isLacking && c.IsUsed() {
			return false
		}
		lacksPrivate = lacksPrivate || isLacking && c.IsPrivate()
	}
	return lacksPrivate && len(other.Columns) == len(m.Columns)
}
