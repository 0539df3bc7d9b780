-- Title: Keep a pledge
-- Rule: A pledge is kept by its date, and a document shows that.
-- Principle: 4
-- Weight: 3
-- Source: G20 Global Smart Cities Alliance

SELECT city, subject AS about,
  CASE WHEN state = 'DONE' AND attachments > 0 THEN 'MET'
       WHEN state = 'ABANDONED'                THEN 'NOT_MET'
       WHEN due_on >= day                      THEN 'NOT_APPLICABLE'
       WHEN due_on IS NULL                     THEN 'NOT_MET'
       ELSE 'OVERDUE' END AS verdict,
  iif(state = 'ABANDONED' OR state = 'DONE' AND attachments > 0, NULL, due_on) AS due_on, id AS because
FROM as_of, own_commitment WHERE kind IN ('PLEDGE', 'ADOPT_POLICY')
UNION ALL
-- A notice that something is forthcoming is kept by a notice that replies to it.
SELECT n.city, n.subject,
  CASE WHEN count(r.id) > 0 THEN 'MET' WHEN n.due_on >= day THEN 'NOT_APPLICABLE' ELSE 'OVERDUE' END,
  iif(count(r.id) > 0, NULL, n.due_on), n.id || ifnull(',' || min(r.id), '')
FROM as_of, own_notice n
LEFT JOIN (SELECT id, city || '/' || in_reply_to AS answers FROM own_notice) r ON r.answers = n.subject AND r.id <> n.id
WHERE n.type = 'FORTHCOMING'
GROUP BY n.id
UNION ALL
SELECT city, subject, 'UNKNOWN', NULL, id FROM unreadable WHERE kind = 'commitment';

/* Cases

# A pledge earns nothing before it is kept. "Done" needs a document.
com/1 {kind: PLEDGE, state: PLANNED, due_on: 2030}
com/2 {kind: PLEDGE, state: DONE, due_on: 2026-06-01, attachments: [{title: Report}]}
com/3 {kind: PLEDGE, state: DONE, due_on: 2026-06-01}
com/4 {kind: PLEDGE, state: ABANDONED, due_on: 2030}
com/5 erased {kind: PLEDGE}
= com/1 NOT_APPLICABLE 2030-01-01
= com/2 MET
= com/3 OVERDUE 2026-06-01
= com/4 NOT_MET
= com/5 UNKNOWN

# One announced report came, and the other did not.
not/1 {type: FORTHCOMING, due_on: 2026-06-01}
not/2 {type: FORTHCOMING, due_on: 2026-06-01}
not/3 {type: RESPONSE, in_reply_to: not/1}
= not/1 MET
= not/2 OVERDUE 2026-06-01
*/
