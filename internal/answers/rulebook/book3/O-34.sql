-- Title: Adopt a requested policy
-- Rule: When the secretariat asks members to adopt a policy, a document shows that the city has it. The city has until the date in the request, and at least 30 days.
-- Principle: 3
-- Weight: 3
-- Source: G20 Global Smart Cities Alliance: model policies

SELECT o.city, o.policy AS about,
  CASE WHEN count(e.id) THEN 'MET' WHEN due_by >= day THEN 'NOT_APPLICABLE' ELSE 'OVERDUE' END AS verdict,
  iif(count(e.id), NULL, due_by) AS due_on, o.id || ifnull(',' || max(e.id), '') AS because
FROM as_of, (SELECT g.city, q.id, policy, max(due_on, new_until) AS due_by FROM policy_asked q, government g JOIN newcomer n ON n.city = g.city) o
LEFT JOIN evidence e ON e.city = o.city AND e.policy = o.policy AND has_document
GROUP BY o.city, o.policy;

/* Cases

# The request leaves too little time, and a promise is no answer.
xx-secretariat/not/1 {type: TEMPLATE, template: {commitment: {kind: ADOPT_POLICY, target: {code: open_data}}}}
xx-secretariat/not/2 {type: DECISION, about: [not/1], due_on: 2026-01-20}
com/1 {kind: ADOPT_POLICY, target: {code: open_data}, due_on: 2099}
= open_data OVERDUE 2026-02-09
*/
