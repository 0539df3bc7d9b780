-- Title: Review on time
-- Rule: No system is past its review date, and no system's newest assessment has expired.
-- Principle: 1
-- Weight: 3
-- Source: Tsukuba's privacy impact assessment

SELECT city, subject AS about, iif(review_on >= day, 'MET', 'OVERDUE') AS verdict, review_on AS due_on, id AS because
FROM as_of, live_deployment WHERE review_on IS NOT NULL
UNION
SELECT a.city, a.subject, iif(a.valid_until >= day, 'MET', 'OVERDUE'), a.valid_until, a.id
FROM as_of, live_deployment d JOIN completed a ON a.deployment = d.id AND a.is_newest
WHERE a.valid_until IS NOT NULL;

/* Cases

# A review is due today, and another was due yesterday. A retired system needs none.
dep/1 {status: IN_USE, review_on: 2026-11-14}
dep/2 {status: IN_USE, review_on: 2026-11-13}
dep/3 {status: RETIRED, review_on: 2026-01-01}
= dep/1 MET 2026-11-14
= dep/2 OVERDUE 2026-11-13

# A new assessment replaces an expired one.
dep/1 {status: IN_USE, senses_people: YES}
asm/1 {state: COMPLETED, kind: DPIA, covers: [dep/1], completed_on: 2023-01-01, valid_until: 2026-01-01}
asm/2 {state: COMPLETED, kind: DPIA, covers: [dep/1], completed_on: 2026-01-01, valid_until: 2028-01-01}
= asm/2 MET 2028-01-01
*/
