-- Title: Assess the impact
-- Rule: Every system that senses people or affects them has a completed impact assessment, or a valid exemption.
-- Principle: 1
-- Weight: 5
-- Source: Tsukuba's privacy impact assessment

SELECT d.city, d.subject AS about,
  CASE WHEN count(a.id) > 0                         THEN 'MET'
       WHEN d.exemption_review_on < day             THEN 'OVERDUE'
       WHEN d.exemption_ground = 'NOT_YET_ASSESSED' THEN 'NOT_MET'
       WHEN d.exemption_review_on IS NOT NULL       THEN 'MET'
       ELSE 'NOT_MET' END AS verdict,
  iif(count(a.id) = 0, d.exemption_review_on, NULL) AS due_on,
  d.id || ifnull(',' || group_concat(a.id), '') AS because
FROM as_of, needs_pia d LEFT JOIN completed a ON a.deployment = d.id AND a.is_full
GROUP BY d.id
UNION ALL
SELECT city, subject, 'UNKNOWN', NULL, id FROM unreadable WHERE kind = 'deployment';

/* Cases

# A camera is at work without an assessment.
dep/1 {status: IN_USE, senses_people: YES}
= dep/1 NOT_MET

# Either side may name the other.
dep/1 {status: IN_USE, senses_people: YES}
asm/1 {state: COMPLETED, kind: DPIA, covers: [dep/1]}
dep/2 {status: IN_USE, senses_people: YES, assessments: [asm/1]}
= dep/1 MET
= dep/2 MET

# A pre-scan, an unfinished assessment and a withdrawn one do not count.
dep/1 {status: IN_USE, senses_people: YES}
asm/1 {state: COMPLETED, kind: DPIA, covers: [dep/1], threshold_only: true}
asm/2 {state: STARTED, kind: DPIA, covers: [dep/1]}
asm/3 {state: COMPLETED, kind: DPIA, covers: [dep/1]}
asm/3 withdrawn {state: COMPLETED, kind: DPIA, covers: [dep/1]}
= dep/1 NOT_MET

# An assessment that is promised is not met until its date, and overdue after it. Another exemption holds until its review.
dep/1 {status: IN_USE, senses_people: YES, exemption: {ground: NOT_YET_ASSESSED, review_on: 2026-11-14}}
dep/2 {status: IN_USE, senses_people: YES, exemption: {ground: NOT_YET_ASSESSED, review_on: 2026-11-13}}
dep/3 {status: IN_USE, senses_people: YES, exemption: {ground: LAW_ENFORCEMENT, review_on: 2027}}
= dep/1 NOT_MET 2026-11-14
= dep/2 OVERDUE 2026-11-13
= dep/3 MET 2027-01-01

# A thermometer needs none, unless its data are about people.
dep/1 {status: IN_USE, senses_people: NO}
dep/2 {status: IN_USE, senses_people: NO, data_uses: [use/1]}
use/1 {identifiability: PSEUDONYMOUS}
= dep/2 NOT_MET

# A planned system is in use once its start has passed.
dep/1 {status: PLANNED, senses_people: YES, starts_on: 2026-11-14}
dep/2 {status: PLANNED, senses_people: YES, starts_on: 2026-11-15}
= dep/1 NOT_MET

# An erased record is never met. A copy never counts, and an import counts after 180 days.
dep/1 erased {status: IN_USE, senses_people: YES}
dep/2 copied {status: IN_USE, senses_people: YES}
2026-05-18 dep/3 imported {status: IN_USE, senses_people: YES}
2026-05-17 dep/4 imported {status: IN_USE, senses_people: YES}
= dep/1 UNKNOWN
= dep/4 NOT_MET

# An assessment of tomorrow does not count today.
dep/1 {status: IN_USE, senses_people: YES}
2026-11-15 asm/1 {state: COMPLETED, kind: DPIA, covers: [dep/1]}
= dep/1 NOT_MET
*/
