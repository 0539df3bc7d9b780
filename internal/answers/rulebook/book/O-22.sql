-- Title: Serve every text
-- Rule: The city's own node serves the text of every declaration, as the secretariat last checked. A city that erased a text is not counted as meeting this.
-- Principle: 1
-- Weight: 3
-- Source: Cityproof

SELECT g.city, '' AS about,
  CASE WHEN c.verdict = 'MET' AND EXISTS (SELECT 1 FROM record r WHERE r.city = g.city AND r.body_state = 'ERASED') THEN 'NOT_APPLICABLE'
       ELSE ifnull(c.verdict, 'NOT_APPLICABLE') END AS verdict,
  NULL AS due_on, c.id AS because
FROM government g LEFT JOIN checked c ON c.city = g.city AND c.rule_id = 'O-22';

/* Cases

# The secretariat found all texts.
2026-10-01 xx-secretariat/fin/1 {type: OBLIGATION, rule_id: O-22, about: {city: nl-town}, as_of: 2026-09-30, verdict: MET}
= - MET

# The city has erased one.
dep/1 erased {status: IN_USE}
2026-10-01 xx-secretariat/fin/1 {type: OBLIGATION, rule_id: O-22, about: {city: nl-town}, as_of: 2026-09-30, verdict: MET}
= - NOT_APPLICABLE

# The secretariat told the city in time.
2026-10-01 xx-secretariat/fin/1 {type: OBLIGATION, rule_id: O-22, about: {city: nl-town}, as_of: 2026-09-30, verdict: NOT_MET, notified_on: 2026-09-17}
= - NOT_MET

# A finding is void if the city was told too late, and another city's never counts.
2026-10-01 xx-secretariat/fin/1 {type: OBLIGATION, rule_id: O-22, about: {city: nl-town}, as_of: 2026-09-30, verdict: NOT_MET, notified_on: 2026-09-18}
2026-10-01 jp-other/fin/1 {type: OBLIGATION, rule_id: O-22, about: {city: nl-town}, as_of: 2026-09-30, verdict: NOT_MET, notified_on: 2026-01-01}
= - NOT_APPLICABLE
*/
