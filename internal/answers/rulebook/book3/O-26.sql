-- Title: Have the five basic policies in writing
-- Rule: A document shows that the city has each of the alliance's five foundational policies. A promise counts as a missing policy.
-- Principle: 3
-- Weight: 2
-- Source: G20 Global Smart Cities Alliance: model policies

SELECT g.city, f.policy AS about,
  CASE WHEN sum(has_document) THEN 'MET' WHEN new_until >= day THEN 'NOT_APPLICABLE'
       WHEN sum(stage = 'ABSENT') THEN 'NOT_MET' ELSE 'UNKNOWN' END AS verdict,
  NULL AS due_on, group_concat(e.id) AS because
FROM as_of, government g JOIN newcomer n ON n.city = g.city, foundational f
LEFT JOIN evidence e ON e.city = g.city AND e.policy = f.policy
GROUP BY g.city, f.policy;

/* Cases

# One policy has its document, and one is promised.
com/1 {kind: ADOPT_POLICY, target: {code: open_data}, state: DONE, attachments: [{title: D}]}
com/2 {kind: ADOPT_POLICY, target: {code: dig_once}, due_on: 2099}
= cyber_accountability UNKNOWN
= dig_once NOT_MET
= ict_accessibility UNKNOWN
= open_data MET
= privacy_impact_assessment UNKNOWN
*/
