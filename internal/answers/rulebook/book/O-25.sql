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
    AND day BETWEEN ifnull(k.negative_since, day) AND ifnull(k.negative_until, day))
SELECT g.city, w.term AS about, iif(count(s.id) > 0, 'MET', 'NOT_MET') AS verdict, NULL AS due_on, min(s.id) AS because
FROM government g, (SELECT DISTINCT term FROM watched) w
LEFT JOIN said s ON s.city = g.city AND s.term = w.term
GROUP BY g.city, w.term;

/* Cases

# Yes and no are both answers. A retired system and a denial that has run out are not.
dep/1 {status: IN_USE, tech: [{code: identifiable_wifi_sensor}]}
dep/2 {status: RETIRED, capabilities: [{code: predictive_policing}]}
com/1 {kind: NEGATIVE_STATEMENT, negative: {term: {code: ComputerVision}}}
com/2 {kind: NEGATIVE_STATEMENT, negative: {term: {code: gunshot_detection}, until: 2026-11-13}}
= Wi-Fi tracking MET
= camera drones NOT_MET
= face recognition MET
= gunshot microphones NOT_MET
= licence plates NOT_MET
= predictive policing NOT_MET
*/
