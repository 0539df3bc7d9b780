-- Title: Follow the assessment
-- Rule: No system is in use against the advice of its newest assessment, and its conditions are met on time.
-- Principle: 1
-- Weight: 5
-- Source: Tsukuba's privacy impact assessment

SELECT d.city, d.subject AS about, iif(a.recommendation = 'DO_NOT_CONTINUE', 'NOT_MET', 'MET') AS verdict, NULL AS due_on,
  d.id || ',' || a.id AS because
FROM live_deployment d JOIN completed a ON a.deployment = d.id AND a.is_newest
WHERE d.status = 'IN_USE' AND a.recommendation IS NOT NULL
UNION ALL
SELECT city, subject || '#' || number,
  CASE WHEN met THEN 'MET' WHEN due_on < day THEN 'OVERDUE' WHEN due_on IS NULL THEN 'UNKNOWN' ELSE 'NOT_APPLICABLE' END,
  iif(met, NULL, due_on), id
FROM as_of, (
  SELECT DISTINCT a.city, a.subject, a.id, c.key + 1 AS number, c.value ->> 'met' AS met,
    substr((c.value ->> 'due_on') || '-01-01', 1, 10) AS due_on
  FROM live_deployment d JOIN completed a ON a.deployment = d.id AND a.is_newest
  CROSS JOIN body b ON b.id = a.id, json_each(b.json, '$.assessment.conditions') c);

/* Cases

# The newest assessment says stop.
dep/1 {status: IN_USE, senses_people: YES}
asm/1 {state: COMPLETED, kind: DPIA, covers: [dep/1], completed_on: 2026-01-05, recommendation: DO_NOT_CONTINUE}
asm/2 {state: COMPLETED, kind: DPIA, covers: [dep/1], completed_on: 2025-06-01, recommendation: CONTINUE}
= dep/1 NOT_MET

# One condition is met, one is late, and one is not due yet.
dep/1 {status: IN_USE, senses_people: YES}
asm/1 {state: COMPLETED, kind: DPIA, covers: [dep/1], recommendation: CONTINUE_WITH_CONDITIONS, conditions: [{due_on: 2026-02, met: true}, {due_on: 2026-10}, {due_on: 2026-12-01}]}
= asm/1#1 MET
= asm/1#2 OVERDUE 2026-10-01
= asm/1#3 NOT_APPLICABLE 2026-12-01
= dep/1 MET
*/
