-- Title: Declare before the start
-- Rule: A system is declared at least 5 days before it starts.
-- Principle: 1
-- Weight: 1
-- Source: Amsterdam's duty to report sensors

SELECT d.city, d.subject AS about,
  CASE WHEN b.declared_on <= date(b.starts_on, '-5 days')                               THEN 'MET'
       WHEN ifnull(b.starts_on, '') < n.admitted_on AND b.declared_on <= n.catch_up_by THEN 'NOT_APPLICABLE'
       WHEN b.starts_on IS NULL                                                        THEN 'UNKNOWN'
       ELSE 'NOT_MET' END AS verdict,
  iif(b.declared_on > date(b.starts_on, '-5 days'), date(b.starts_on, '-5 days'), NULL) AS due_on, d.id AS because
FROM live_deployment d JOIN beginning b ON b.subject = d.subject JOIN newcomer n ON n.city = d.city;

/* Cases

# Five days are enough and four are not. The third start is unknown.
2026-03-01 dep/1 {status: PLANNED, starts_on: 2026-03-06}
2026-03-01 dep/2 {status: PLANNED, starts_on: 2026-03-05}
2026-03-01 dep/3 {status: IN_USE, start_unknown: true}
= dep/1 MET
= dep/2 NOT_MET 2026-02-28
= dep/3 UNKNOWN

# The system is older than the membership.
2025-02-01 dep/1 {status: IN_USE, starts_on: 2019-01-06}
= dep/1 NOT_APPLICABLE 2019-01-01
*/
