-- Title: Complete imported records
-- Rule: A record that the city imported from an older register is completed within 180 days.
-- Principle: 1
-- Weight: 1
-- Source: Cityproof

-- A record is complete once the city has published it as its own, because its node then demands every required field.
WITH imported AS (
  SELECT subject, date(min(min(logged_on), day), grace || ' days') AS due_on
  FROM as_of, deadline, record WHERE provenance = 'IMPORTED_BY_CITY' GROUP BY subject)
SELECT r.city, r.subject AS about,
  CASE WHEN r.provenance = 'CITY_OWN' THEN 'MET' WHEN i.due_on >= day THEN 'NOT_APPLICABLE' ELSE 'OVERDUE' END AS verdict,
  iif(r.provenance = 'CITY_OWN', NULL, i.due_on) AS due_on, r.id AS because
FROM as_of, imported i CROSS JOIN record r ON r.subject = i.subject AND r.stands;

/* Cases

# One is completed, one is late, and one has time. Importing it again does not extend that time.
2026-01-10 dep/1 imported {status: IN_USE}
2026-01-10 dep/2 imported {status: IN_USE}
2026-03-01 dep/1 {status: IN_USE}
2026-10-01 dep/2 imported {status: PILOT}
2026-10-01 dep/3 imported {status: IN_USE}
= dep/1 MET
= dep/2 OVERDUE 2026-07-09
= dep/3 NOT_APPLICABLE 2027-03-30
*/
