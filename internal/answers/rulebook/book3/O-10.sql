-- Title: Keep a pledge
-- Rule: A pledge is kept in full by its date, and a document shows that. One that is done, postponed or withdrawn only after its date stays missed.
-- Principle: 4
-- Weight: 3
-- Source: G20 Global Smart Cities Alliance

WITH pledge AS (
  SELECT *, is_pledge AND NOT is_shown AND state IS NOT 'ABANDONED' AS is_open,
    max(is_pledge AND is_short AND NOT is_restated) OVER record AS was_short,
    min(iif(is_pledge AND (continued_on > due_by OR (NOT is_shown OR is_short) AND next_on > due_by
      AND (state IS NOT 'ABANDONED' OR next_operation != 'WITHDRAW')), due_by, NULL)) OVER record AS missed_on
  FROM (SELECT *, iif(due_on < admitted_on, new_until, due_on) AS due_by FROM wording JOIN newcomer USING (city))
  WINDOW record AS (PARTITION BY subject))
SELECT city, subject AS about,
  CASE WHEN is_open AND due_by < day THEN 'OVERDUE'
       WHEN missed_on NOT NULL OR was_short THEN 'NOT_MET'
       WHEN body_state != 'HELD' THEN 'UNKNOWN'
       WHEN is_shown THEN 'MET'
       WHEN due_by >= day OR state = 'ABANDONED' THEN 'NOT_APPLICABLE'
       ELSE 'NOT_MET' END AS verdict,
  iif(is_open, due_by, missed_on) AS due_on, id AS because
FROM as_of, pledge
WHERE next_on IS NULL AND (is_pledge OR missed_on NOT NULL OR was_short OR stands AND body_state != 'HELD')
UNION ALL
-- A notice that something is forthcoming is kept by a notice that replies to it.
SELECT n.city, n.subject,
  CASE WHEN count(r.id) > 0 THEN 'MET' WHEN n.due_by >= day THEN 'NOT_APPLICABLE' ELSE 'OVERDUE' END,
  iif(count(r.id) > 0, NULL, n.due_by), n.id || ifnull(',' || min(r.id), '')
FROM as_of, (SELECT *, iif(due_on < admitted_on, new_until, due_on) AS due_by FROM own_notice JOIN newcomer USING (city)) n
LEFT JOIN (SELECT id, city || '/' || in_reply_to AS answers FROM own_notice) r ON r.answers = n.subject AND r.id <> n.id
WHERE n.type = 'FORTHCOMING'
GROUP BY n.id;

/* Cases

# One is kept within its month, one is short, and one is withdrawn too late.
com/1 {kind: PLEDGE, due_on: 2026-06}
com/2 {kind: PLEDGE, state: DONE, measure: {baseline: "0", target: "9", actual: "3"}, attachments: [{title: D}]}
com/3 {kind: PLEDGE, due_on: 2026-06}
2026-06-30 com/1 {kind: PLEDGE, state: DONE, attachments: [{title: D}]}
2026-07-01 com/3 withdrawn {kind: PLEDGE}
= com/1 MET
= com/2 NOT_MET
= com/3 NOT_MET 2026-06-30
*/
