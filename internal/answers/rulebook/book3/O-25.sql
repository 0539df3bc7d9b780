-- Title: Say yes or no
-- Rule: For each sensitive technology, the city declares a system or says that it has none.
-- Principle: 1
-- Weight: 2
-- Source: The United States' inventory of AI uses, where "none" is an answer

WITH said AS (
  SELECT d.id, d.city, w.term FROM deployment d CROSS JOIN tag t ON t.id = d.id AND t.field IN ('tech', 'capabilities')
  JOIN watched w ON w.code = t.value AND w.uses
  WHERE d.status IS NOT 'RETIRED' AND d.provenance <> 'IMPORTED_BY_OTHERS'
  UNION ALL
  SELECT k.id, k.city, w.term FROM as_of, commitment k JOIN watched w ON w.code = k.negative_term AND w.rules_out
  WHERE k.kind = 'NEGATIVE_STATEMENT' AND k.state IS NOT 'ABANDONED' AND k.provenance <> 'IMPORTED_BY_OTHERS'
    AND day BETWEEN ifnull(k.negative_since, day) AND ifnull((SELECT last_day FROM period WHERE id = k.id AND field = 'until'), day))
SELECT g.city, w.term AS about,
  CASE WHEN count(s.id) > 0 THEN 'MET' WHEN new_until >= day THEN 'NOT_APPLICABLE' ELSE 'NOT_MET' END AS verdict,
  iif(count(s.id) = 0 AND new_until >= day, new_until, NULL) AS due_on, min(s.id) AS because
FROM as_of, government g JOIN newcomer n ON n.city = g.city, (SELECT DISTINCT term FROM watched) w
LEFT JOIN said s ON s.city = g.city AND s.term = w.term
GROUP BY g.city, w.term;

/* Cases

# Yes and no are both answers. A new member has time for the others.
2026-10-01 joins:nl-town
2026-10-01 dep/1 {status: IN_USE, tech: [{code: identifiable_wifi_sensor}]}
2026-10-01 com/1 {kind: NEGATIVE_STATEMENT, negative: {term: {code: ComputerVision}, until: 2026}}
= Wi-Fi tracking MET
= camera drones NOT_APPLICABLE 2026-12-30
= face recognition MET
= gunshot microphones NOT_APPLICABLE 2026-12-30
= licence plates NOT_APPLICABLE 2026-12-30
= predictive policing NOT_APPLICABLE 2026-12-30
*/
