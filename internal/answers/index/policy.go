package index

import (
	"context"
)

const createPolicyIndex = "CREATE INDEX notice_decision ON notice_fields (id) WHERE type = 'DECISION' AND due_on NOT NULL;\n"

// policyQuery selects the secretariat's standing request for each policy. That is a decision with a date, about a
// template that held the policy then. A date that is brought forward, or a reinstatement, leaves publication.PolicyDays anew.
// Book 3 reads this, so its results must never change.
const policyQuery = `SELECT max(id) AS id, city, subject, template, policy, asked_on, max(due_on, date(asked_on, '+30 days')) AS due_on
  FROM (SELECT *, min(logged_on) OVER (PARTITION BY subject, policy ORDER BY due_on) AS asked_on FROM (
    SELECT r.id, r.city, r.subject, min(l.target) AS template, b.json ->> '$.notice.template.commitment.target.code' AS policy,
      min(r.logged_on, day) AS logged_on, r.gone_on > upto AS stands,
      CASE length(own.json ->> '$.notice.due_on') WHEN 4 THEN substr(f.due_on, 1, 5) || '12-31'
        WHEN 7 THEN date(substr(date(f.due_on, '+31 days'), 1, 8) || '01', '-1 days') ELSE f.due_on END AS due_on
    FROM as_of CROSS JOIN city c CROSS JOIN notice_fields f INDEXED BY notice_decision CROSS JOIN record_revision r ON r.id = f.id
    CROSS JOIN body own ON own.id = r.id CROSS JOIN link l ON l.id = r.id AND l.field = 'about'
    CROSS JOIN body b ON b.id = (SELECT max(id) FROM record_revision WHERE subject = l.target AND logged_on <= r.logged_on)
    WHERE c.kind = 'SECRETARIAT' AND f.type = 'DECISION' AND f.due_on NOT NULL AND f.id` + cityIDs + `
      AND r.logged_on <= upto AND r.operation <> 'WITHDRAW' AND r.provenance <> 'IMPORTED_BY_OTHERS'
      AND b.json ->> '$.notice.template.commitment.kind' = 'COMMITMENT_KIND_ADOPT_POLICY' AND length(policy) <= 50 AND policy <> 'other'
      AND f.due_on < '9999' AND NOT EXISTS (
        SELECT 1 FROM record_revision x LEFT JOIN notice_fields g ON g.id = x.id LEFT JOIN notice_fields p ON p.id = x.previous_id
        WHERE x.subject = r.subject AND x.id > r.id AND x.logged_on <= upto AND (x.operation = 'WITHDRAW' OR (g.due_on >= p.due_on) IS NOT 1))
    GROUP BY r.id, policy))
  WHERE stands GROUP BY policy`

const createPolicyView = "CREATE VIEW policy_asked AS -- the secretariat's standing request for each policy, whatever city_number says\n  " + policyQuery + ";\n"

// PolicyRequest asks all members to adopt a policy.
type PolicyRequest struct {
	ID int64 // for ByID
	// Key and Template are the keys of two notices.
	Key, Template  string
	Policy         string // its code
	AskedOn, DueOn string
}

// PolicyRequests returns those that stand, by their dates.
func (v *View) PolicyRequests(ctx context.Context) (out []PolicyRequest, _ error) {
	query := withDay + "SELECT id, subject, template, policy, asked_on, due_on FROM (" + policyQuery + ") ORDER BY due_on, policy"
	for scan := range v.rows(ctx, query, v.Day, v.upto) {
		var r PolicyRequest
		scan(&r.ID, &r.Key, &r.Template, &r.Policy, &r.AskedOn, &r.DueOn)
		out = append(out, r)
	}
	return out, v.err
}

// Stage says how far a member is with a policy.
type Stage string

// The stages.
const (
	Practised    Stage = "practised"
	Written      Stage = "written"
	Undocumented Stage = "no_document" // it claims one of those two, and shows no document
	Promised     Stage = "promised"
	Lacking      Stage = "absent"
	Unmentioned  Stage = "not_mentioned"
	StageUnread  Stage = "unknown" // some of its log could not be read
)

// Stages returns all, the furthest first.
func Stages() []Stage {
	return []Stage{Practised, Written, Undocumented, Promised, Lacking, Unmentioned, StageUnread}
}

// Adoption is what one record says of a policy.
type Adoption struct {
	City, Policy string
	Stage        Stage
	Key          string // of the record
	Year         int    // of a report, or 0
}

// adoptionsSQL selects what the standing records of the city ?3 say of policies.
const adoptionsSQL = withDay + `SELECT ifnull(p.value ->> '$.policy.code', ''), CASE WHEN p.value ->> 'stage' = 'POLICY_STAGE_ABSENT' THEN 'absent'
		WHEN p.value ->> 'stage' IS NULL OR NOT ` + hasDocument + ` THEN 'no_document'
		WHEN p.value ->> 'stage' = 'POLICY_STAGE_PRACTISED' THEN 'practised' ELSE 'written' END, r.subject, ifnull(f.report_year, 0)
	FROM as_of, city c CROSS JOIN notice_fields f INDEXED BY notice_report CROSS JOIN record_revision r ON r.id = f.id
	CROSS JOIN body b ON b.id = r.id, json_each(b.json, '$.notice.report.policies') p
	WHERE c.city = ?3 AND f.type = 'REPORT' AND f.id` + cityIDs + " AND " + ownAndStanding + `
	UNION ALL
	SELECT ifnull(f.target, ''), CASE f.state WHEN 'DONE' THEN iif(f.attachments > 0, 'written', 'no_document') WHEN 'ABANDONED' THEN 'absent' ELSE 'promised' END, r.subject, 0
	FROM as_of, city c CROSS JOIN commitment_fields f CROSS JOIN record_revision r ON r.id = f.id
	WHERE c.city = ?3 AND f.kind = 'ADOPT_POLICY' AND f.id` + cityIDs + " AND " + ownAndStanding

// Adoptions returns all that standing records say of policies.
func (v *View) Adoptions(ctx context.Context) ([]Adoption, error) {
	all := perLog(ctx, v, "adoptions", func(ctx context.Context, city string) (out []Adoption) {
		for scan := range v.rows(ctx, adoptionsSQL, v.Day, v.upto, city) {
			a := Adoption{City: city}
			scan(&a.Policy, (*string)(&a.Stage), &a.Key, &a.Year)
			out = append(out, a)
		}
		return out
	})
	return all, v.err
}
