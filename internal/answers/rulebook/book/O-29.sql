-- Title: Serve the reports
-- Rule: The city's own node serves the reports that its assessments attach, as the secretariat last checked.
-- Principle: 1
-- Weight: 2
-- Source: Tsukuba's privacy impact assessment

SELECT g.city, '' AS about, ifnull(c.verdict, 'NOT_APPLICABLE') AS verdict, NULL AS due_on, c.id AS because
FROM government g LEFT JOIN checked c ON c.city = g.city AND c.rule_id = 'O-29';

/* Cases

# A report was missing.
2026-10-01 xx-secretariat/fin/1 {type: OBLIGATION, rule_id: O-29, about: {city: nl-town}, as_of: 2026-09-30, verdict: NOT_MET, notified_on: 2026-09-01}
= - NOT_MET

# The secretariat has withdrawn that finding.
2026-10-01 xx-secretariat/fin/1 {type: OBLIGATION, rule_id: O-29, about: {city: nl-town}, as_of: 2026-09-30, verdict: NOT_MET, notified_on: 2026-09-01}
2026-10-01 xx-secretariat/fin/1 withdrawn {type: OBLIGATION, rule_id: O-29, about: {city: nl-town}, as_of: 2026-09-30, verdict: NOT_MET, notified_on: 2026-09-01}
= - NOT_APPLICABLE
*/
