package index

import "context"

// Standards returns up to limit of a city's commitments to conform to a standard, and the number of all. The certificate
// that expires first comes first.
func (v *View) Standards(ctx context.Context, city string, limit int) ([]*Record, int, error) {
	return v.expiring(ctx, city, limit, "commitment_fields", "(f.kind = 'STANDARD_CONFORMANCE' OR f.conformity_kind IS NOT NULL)", "f.conformity_expires_on")
}

// CrisisPowers is like Standards for the data uses that give authorities access because of a crisis.
func (v *View) CrisisPowers(ctx context.Context, city string, limit int) ([]*Record, int, error) {
	return v.expiring(ctx, city, limit, "data_use_fields", `f.government_access_mode IS NOT 'NONE'
		AND (f.government_access_circumstances = 'CRISIS_ONLY' OR f.government_access_crisis_ends_on IS NOT NULL)`, "f.government_access_crisis_ends_on")
}

// OpenConsultations is like View.Standards for the consultations that are open on the view's day. One
// that closes in a month or a year is open to the end of it.
func (v *View) OpenConsultations(ctx context.Context, city string, limit int) ([]*Record, int, error) {
	const closesOn = "(SELECT b.json ->> '$.notice.consultation.closes_on' FROM body b WHERE b.id = f.id)"
	const isOpen = "f.type = 'CONSULTATION' AND f.consultation_opens_on <= ?2 AND " + closesOn + " >= substr(?2, 1, length(" + closesOn + "))"
	return v.expiring(ctx, city, limit, "notice_fields", isOpen, closesOn+" || '-99'", v.Day) // A month sorts after its days.
}

// expiring selects a city's own standing records by their row f in a table, in the order of a date.
// args are those of where, from ?2 on.
func (v *View) expiring(ctx context.Context, city string, limit int, table, where, date string, args ...any) ([]*Record, int, error) {
	s := &selection{table + " f CROSS JOIN record_revision r ON r.id = f.id",
		where + " AND r.logged_on <= ?1 AND r.gone_on > ?1 AND r.operation <> 'WITHDRAW' AND r.provenance <> 'IMPORTED_BY_OTHERS'", append([]any{v.upto}, args...)}
	s.inCity("f.id", city)
	total := v.count(ctx, s)
	query := "SELECT f.id" + s.String() + " ORDER BY " + date + " NULLS LAST, f.id" + s.page(limit)
	page, err := v.loadAll(ctx, v.numbers(ctx, query, s.args...))
	return page, total, err
}
