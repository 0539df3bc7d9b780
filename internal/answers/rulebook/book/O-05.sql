-- Title: Hear the people affected
-- Rule: For a system of high impact, at least three kinds of people were heard. They include residents and, in public space, people with disabilities.
-- Principle: 5
-- Weight: 2
-- Source: Tsukuba's privacy impact assessment

SELECT d.city, d.subject AS about,
  iif(count(DISTINCT heard.value ->> 'group') >= 3
    AND sum(heard.value ->> 'group' = 'STAKEHOLDER_GROUP_RESIDENTS')
    AND (d.space IS NOT 'PUBLIC_SPACE' OR sum(heard.value ->> 'group' = 'STAKEHOLDER_GROUP_PERSONS_WITH_DISABILITIES')),
    'MET', 'NOT_MET') AS verdict,
  NULL AS due_on, d.id || ifnull(',' || group_concat(DISTINCT a.id), '') AS because
FROM live_deployment d
LEFT JOIN completed a ON a.deployment = d.id
LEFT JOIN body b ON b.id = a.id
LEFT JOIN json_each(b.json, '$.assessment.consulted') heard
WHERE d.impact_class = 'HIGH'
GROUP BY d.id;

/* Cases

# Three groups are enough online, but not in public space without people with disabilities.
dep/1 {status: IN_USE, impact_class: HIGH, space: ONLINE}
dep/2 {status: IN_USE, impact_class: HIGH, space: PUBLIC_SPACE}
asm/1 {state: COMPLETED, covers: [dep/1, dep/2], consulted: [{group: RESIDENTS}, {group: ACADEMIC}, {group: LEGAL_EXPERT}]}
= dep/1 MET
= dep/2 NOT_MET

# Nobody was heard. A system of low impact needs no hearing.
dep/1 {status: IN_USE, impact_class: HIGH}
dep/2 {status: IN_USE, impact_class: LOW}
= dep/1 NOT_MET
*/
