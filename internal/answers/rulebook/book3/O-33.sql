-- Title: Practise the five basic policies
-- Rule: A current yearly report shows with a document that the city practises each of the five foundational policies.
-- Principle: 3
-- Weight: 2
-- Source: G20 Global Smart Cities Alliance: evidence of practice

-- Only a report can show practice, so nothing is missed until one has fallen due.
SELECT g.city, f.policy AS about,
  CASE WHEN sum(e.stage = 'PRACTISED' AND e.has_document) THEN 'MET'
       WHEN g.city NOT IN (SELECT city FROM as_of, report_owed WHERE due_on < day) THEN 'NOT_APPLICABLE'
       WHEN sum(e.stage <> 'PRACTISED') THEN 'NOT_MET'
       ELSE 'UNKNOWN' END AS verdict,
  NULL AS due_on, group_concat(e.id) AS because
FROM government g, foundational f LEFT JOIN evidence e ON e.city = g.city AND e.policy = f.policy
GROUP BY g.city, f.policy;

/* Cases

# One policy is practised, one lacks its document, and one is absent. A report of an earlier year does not count.
xx-secretariat/not/1 {type: REPORT_REQUEST, requested_year: 2025, due_on: 2026-03-31}
not/1 {type: REPORT, attachments: [{title: D}], report: {year: 2025, policies: [{policy: {code: open_data}, stage: PRACTISED, document: D}, {policy: {code: dig_once}, stage: ABSENT}, {policy: {code: ict_accessibility}, stage: PRACTISED}]}}
not/2 {type: REPORT, report: {year: 2024, policies: [{policy: {code: cyber_accountability}, stage: ABSENT}]}}
= cyber_accountability UNKNOWN
= dig_once NOT_MET
= ict_accessibility UNKNOWN
= open_data MET
= privacy_impact_assessment UNKNOWN
*/
