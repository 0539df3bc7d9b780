-- Title: Answer complaints
-- Rule: A complaint is answered within 30 days, unless the server's operator has lost it.
-- Principle: 5
-- Weight: 3
-- Source: Shanghai's Citizen Cloud: involve residents in decisions

-- The tickets about one record from one day give one mark. An answer that was corrected and erased keeps its day.
WITH corrected AS MATERIALIZED (
  SELECT e.id, e.revision, e.said_on, n.city, n.in_reply_to, n.in_reply_to_ticket AS hash
  FROM notice_history n CROSS JOIN dated e ON e.subject = n.subject AND e.id < n.id WHERE n.type = 'RESPONSE' AND e.body_state = 'ERASED'),
heard AS (
  SELECT id, city, about, received_on, answer, (SELECT min(said_on) FROM (SELECT said_on FROM dated WHERE id = c.answer UNION ALL
    SELECT said_on FROM corrected e WHERE e.city = c.city AND iif(e.hash IS NULL,
      revision = 1 AND e.id > c.id AND e.city || '/' || in_reply_to = about, e.hash = c.hash AND said_on >= received_on))) AS answered_on
  FROM newcomer CROSS JOIN complaint c USING (city)),
asked (city, about, due_on, answered_on, because) AS (
  SELECT c.city, c.about || '#' || c.received_on, iif(c.received_on < admitted_on, new_until, date(c.received_on, '+30 days')),
    iif(count(c.answered_on) = count(*), max(c.answered_on), NULL),
    min(c.id) || ifnull(',' || max(c.answer), '')
      || ifnull(',' || (SELECT max(id) FROM record WHERE subject = c.about), '')
  FROM as_of, heard c JOIN newcomer USING (city)
  WHERE NOT EXISTS (SELECT 1 FROM complaint_loss l WHERE l.city = c.city AND l.logged_on <= upto
    AND lost_on BETWEEN received_on AND min(date(received_on, '+30 days'), ifnull(answered_on, day)))
  GROUP BY c.about, c.received_on
  UNION ALL
  SELECT n.city, n.subject, date(min(min(n.logged_on), day), '+30 days'), min(min(r.logged_on), day),
    min(n.id) || ifnull(',' || min(r.id), '')
  FROM as_of, notice_history n
  LEFT JOIN link l ON l.target = n.subject AND l.field = 'in_reply_to'
  LEFT JOIN notice_history r ON r.id = l.id AND r.type = 'RESPONSE'
  WHERE n.type = 'COMPLAINT' AND n.provenance = 'CITY_OWN'
  GROUP BY +n.subject)
SELECT city, about,
  CASE WHEN answered_on <= due_on   THEN 'MET'
       WHEN answered_on IS NOT NULL THEN 'NOT_MET'
       WHEN due_on >= day           THEN 'NOT_APPLICABLE'
       ELSE 'OVERDUE' END AS verdict,
  iif(answered_on <= due_on, NULL, due_on) AS due_on, because
FROM as_of, asked;

/* Cases

# One answer was erased later, one ticket was lost, and one waits.
2026-04-01 dep/1 ticket
2026-04-10 not/1 erased {type: RESPONSE, in_reply_to: dep/1}
2026-06-10 not/1 {type: RESPONSE, in_reply_to: dep/1}
2026-07-01 dep/1 ticket
2026-07-31 loss
2026-10-01 dep/1 ticket
= dep/1#2026-04-01 MET
= dep/1#2026-10-01 OVERDUE 2026-10-31
*/
