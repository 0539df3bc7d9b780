-- Title: Assess before the start
-- Rule: The impact assessment was public before the system started.
-- Principle: 1
-- Weight: 4
-- Source: Tsukuba's privacy impact assessment

SELECT d.city, d.subject AS about,
  CASE WHEN min(min(h.logged_on), day) <= b.starts_on                    THEN 'MET'
       WHEN ifnull(b.starts_on, '') < n.admitted_on
        AND min(min(h.logged_on), day) <= n.catch_up_by                  THEN 'NOT_APPLICABLE'
       WHEN b.starts_on IS NULL                                          THEN 'UNKNOWN'
       ELSE 'NOT_MET' END AS verdict,
  iif(b.starts_on < min(min(h.logged_on), day), b.starts_on, NULL) AS due_on,
  d.id || ',' || min(h.id) AS because
FROM as_of, needs_pia d
JOIN completed a ON a.deployment = d.id AND a.is_full
JOIN beginning b ON b.subject = d.subject
JOIN newcomer n ON n.city = d.city
CROSS JOIN assessment_history h ON h.subject = a.subject AND h.state = 'COMPLETED'
  AND h.kind IN full_kind AND NOT ifnull(h.threshold_only, 0)
GROUP BY d.id;

/* Cases

# The assessment came on the day of the start.
dep/1 {status: IN_USE, senses_people: YES, starts_on: 2026-03-01}
2026-03-01 asm/1 {state: COMPLETED, kind: DPIA, covers: [dep/1]}
= dep/1 MET

# Moving the start afterwards does not help, and neither does a new record that replaces the old one.
dep/1 {status: IN_USE, senses_people: YES, starts_on: 2026-03-01}
2026-04-01 asm/1 {state: COMPLETED, kind: DPIA, covers: [dep/1, dep/2]}
2026-04-02 dep/1 {status: IN_USE, senses_people: YES, starts_on: 2026-05-01}
2026-04-03 dep/2 {status: IN_USE, senses_people: YES, starts_on: 2026-05-01, replaces: [dep/1]}
= dep/1 NOT_MET 2026-03-01
= dep/2 NOT_MET 2026-03-01

# A pre-scan that later becomes a full assessment counts from then on.
dep/1 {status: IN_USE, senses_people: YES, starts_on: 2026-03-01}
asm/1 {state: COMPLETED, kind: DPIA, threshold_only: true, covers: [dep/1]}
2026-06-01 asm/1 {state: COMPLETED, kind: DPIA, covers: [dep/1]}
= dep/1 NOT_MET 2026-03-01

# The start is unknown.
dep/1 {status: IN_USE, senses_people: YES, start_unknown: true}
asm/1 {state: COMPLETED, kind: DPIA, covers: [dep/1]}
= dep/1 UNKNOWN

# The system is older than the membership, and the city caught up within 180 days.
2025-06-30 dep/1 {status: IN_USE, senses_people: YES, starts_on: 2019}
2025-06-30 asm/1 {state: COMPLETED, kind: DPIA, covers: [dep/1]}
= dep/1 NOT_APPLICABLE 2019-01-01
*/
