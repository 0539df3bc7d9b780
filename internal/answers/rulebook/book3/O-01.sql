-- Title: Assess the impact
-- Rule: Every system that senses people or affects them has a completed impact assessment. An exemption earns nothing. It fails for high impact, for the grounds “other” and “legacy system”, and if its review is over three years away.
-- Principle: 1
-- Weight: 5
-- Source: Tsukuba's privacy impact assessment

SELECT d.city, d.subject AS about,
  CASE WHEN count(a.id) > 0                         THEN 'MET'
       WHEN d.review_by < day                       THEN 'OVERDUE'
       WHEN d.exemption_ground NOT IN ('NOT_YET_ASSESSED', 'OTHER', 'LEGACY_SYSTEM') AND d.impact_class IS NOT 'HIGH'
        AND d.review_by <= date(day, '+1096 days')  THEN 'NOT_APPLICABLE'
       ELSE 'NOT_MET' END AS verdict,
  iif(count(a.id) = 0, d.review_by, NULL) AS due_on,
  d.id || ifnull(',' || group_concat(a.id), '') AS because
FROM as_of, (
  SELECT *, iif(exemption_review_on < admitted_on, new_until, exemption_review_on) AS review_by FROM needs_pia JOIN newcomer USING (city)) d
LEFT JOIN completed a ON a.deployment = d.id AND a.is_full
GROUP BY d.id
UNION ALL
SELECT city, subject, 'UNKNOWN', NULL, id FROM unreadable WHERE kind = 'deployment';

/* Cases

# One system is assessed, one is exempt, and one is exempt for too long.
dep/1 {status: IN_USE, senses_people: YES}
asm/1 {state: COMPLETED, kind: DPIA, covers: [dep/1]}
dep/2 {status: IN_USE, senses_people: YES, exemption: {ground: EMERGENCY, review_on: 2027}}
dep/3 {status: IN_USE, senses_people: YES, exemption: {ground: EMERGENCY, review_on: 2030}}
= dep/1 MET
= dep/2 NOT_APPLICABLE 2027-01-01
= dep/3 NOT_MET 2030-01-01
*/
