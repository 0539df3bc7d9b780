-- Title: Use the city's languages
-- Rule: Services and the summaries of assessments are written in every language that the city lists.
-- Principle: 5
-- Weight: 1
-- Source: WeGO: members of many languages

WITH text (id, city, subject, path) AS (
  SELECT id, city, subject, '$.service.name.texts' FROM live_service
  UNION ALL SELECT id, city, subject, '$.service.summary.texts' FROM live_service
  UNION ALL SELECT id, city, subject, '$.assessment.public_summary.texts' FROM assessment
    WHERE state = 'COMPLETED' AND NOT ifnull(threshold_only, 0) AND +id IN (SELECT id FROM counted))
SELECT t.city, t.subject AS about,
  iif(min(spoken.value IN (SELECT value ->> 'lang' FROM json_each(b.json, t.path))), 'MET', 'NOT_MET') AS verdict,
  NULL AS due_on, t.id || ',' || p.id AS because
FROM profile p JOIN text t ON t.city = p.city
CROSS JOIN body b ON b.id = t.id
CROSS JOIN tag spoken ON spoken.id = p.id AND spoken.field = 'languages'
GROUP BY t.id;

/* Cases

# The second service lacks a Dutch summary.
mem/1 {languages: [en, nl]}
svc/1 {name: {en: Card, nl: Pas}, summary: {en: Books, nl: Boeken}}
svc/2 {name: {en: Card, nl: Pas}, summary: {en: Books}}
asm/1 {state: COMPLETED, public_summary: {en: Fine, nl: Goed, fr: Bien}}
= asm/1 MET
= svc/1 MET
= svc/2 NOT_MET
*/
