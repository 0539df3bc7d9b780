-- Title: Adopt the five basic policies
-- Rule: The city has adopted each of the alliance's five foundational policies, or has promised it by a date that has not passed.
-- Principle: 0
-- Weight: 2
-- Source: G20 Global Smart Cities Alliance: model policies

-- Each policy counts for its own principle. A promise earns nothing until it is kept. O-10 lists its date.
SELECT g.city, f.policy AS about,
  CASE WHEN sum(k.state = 'DONE') THEN 'MET'
       WHEN min(k.due_on) >= day  THEN 'NOT_APPLICABLE'
       ELSE 'NOT_MET' END AS verdict,
  NULL AS due_on, group_concat(k.id) AS because, f.principle
FROM as_of, government g, foundational f
LEFT JOIN own_commitment k ON k.city = g.city AND k.kind = 'ADOPT_POLICY' AND k.target = f.policy AND k.state IS NOT 'ABANDONED'
GROUP BY g.city, f.policy;

/* Cases

# One policy is adopted, one is promised, one is late, and two are not mentioned.
com/1 {kind: ADOPT_POLICY, target: {code: open_data}, state: DONE}
com/2 {kind: ADOPT_POLICY, target: {code: dig_once}, state: PLANNED, due_on: 2027}
com/3 {kind: ADOPT_POLICY, target: {code: ict_accessibility}, state: PARTLY, due_on: 2026}
= cyber_accountability NOT_MET
= dig_once NOT_APPLICABLE
= ict_accessibility NOT_MET
= open_data MET
= privacy_impact_assessment NOT_MET
*/
