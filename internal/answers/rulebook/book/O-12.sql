-- Title: Report incidents in time
-- Rule: An incident is published within 30 days of its discovery, or within 3 days if it touches personal data.
-- Principle: 2
-- Weight: 4
-- Source: G20 Global Smart Cities Alliance, and the GDPR's 72 hours

-- Every wording of a notice counts, so that changing or withdrawing it does not make it punctual.
WITH personal AS (
  SELECT subject FROM data_use_history WHERE identifiability IN ('PSEUDONYMOUS', 'IDENTIFIABLE')
  UNION
  SELECT +r.subject FROM record r CROSS JOIN link l ON l.id = r.id AND l.field = 'data_uses'
  CROSS JOIN data_use_history u ON u.subject = l.target AND u.identifiability IN ('PSEUDONYMOUS', 'IDENTIFIABLE')),
incident AS (
  SELECT n.city, n.subject, min(n.id) AS id, min(min(n.logged_on), day) AS told_on,
    date(min(n.discovered_on), iif(max(l.target IN personal), '+3 days', '+30 days')) AS tell_by
  FROM as_of, notice_history n LEFT JOIN link l ON l.id = n.id AND l.field = 'about'
  WHERE n.type = 'INCIDENT' AND n.provenance = 'CITY_OWN'
  GROUP BY +n.subject)
SELECT city, subject AS about, CASE WHEN tell_by IS NULL THEN 'UNKNOWN' WHEN told_on <= tell_by THEN 'MET' ELSE 'NOT_MET' END AS verdict,
  iif(told_on > tell_by, tell_by, NULL) AS due_on, id AS because
FROM incident;

/* Cases

# Four days are too many for a camera's video, and fine for a broken thermometer.
use/1 {identifiability: IDENTIFIABLE}
dep/1 {data_uses: [use/1]}
dep/2 {status: IN_USE}
2026-03-05 not/1 {type: INCIDENT, about: [dep/1], discovered_on: 2026-03-01}
2026-03-05 not/2 {type: INCIDENT, about: [dep/2], discovered_on: 2026-03-01}
2026-03-05 not/3 {type: INCIDENT, about: [use/1], discovered_on: 2026-03-02}
= not/1 NOT_MET 2026-03-04
= not/2 MET
= not/3 MET

# The city moves the day of discovery, and then withdraws the notice.
2026-05-01 not/1 {type: INCIDENT, discovered_on: 2026-03-01}
2026-05-02 not/1 {type: INCIDENT, discovered_on: 2026-04-30}
2026-05-03 not/1 withdrawn {type: INCIDENT, discovered_on: 2026-04-30}
= not/1 NOT_MET 2026-03-31
*/
