-- Title: Offer open data
-- Rule: The list of records that the city's node offers as open data agrees with its log, as the secretariat last checked.
-- Principle: 3
-- Weight: 1
-- Source: G20 Global Smart Cities Alliance: model policy on open data

SELECT g.city, '' AS about, ifnull(c.verdict, 'NOT_APPLICABLE') AS verdict, NULL AS due_on, c.id AS because
FROM government g LEFT JOIN checked c ON c.city = g.city AND c.rule_id = 'O-28';

/* Cases

# Nobody has checked, which is not the city's fault.
= - NOT_APPLICABLE

# The newer check counts.
2026-10-01 xx-secretariat/fin/1 {type: OBLIGATION, rule_id: O-28, about: {city: nl-town}, as_of: 2026-09-30, verdict: NOT_MET, notified_on: 2026-09-01}
2026-10-01 xx-secretariat/fin/2 {type: OBLIGATION, rule_id: O-28, about: {city: nl-town}, as_of: 2026-09-30, verdict: MET}
= - MET
*/
