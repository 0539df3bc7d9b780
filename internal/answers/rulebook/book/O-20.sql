-- Title: Keep the log alive
-- Rule: The witnesses signed the member's log on this day or the day before.
-- Principle: 1
-- Weight: 4
-- Source: Cityproof: a silent log may hide what is new

SELECT city, '' AS about, iif(alive_on >= date(day, '-1 days'), 'MET', 'NOT_MET') AS verdict, NULL AS due_on, NULL AS because
FROM as_of, member_state WHERE witnessed AND NOT has_left;

/* Cases

# The last sign of life came yesterday.
2026-11-13 anchor
= - MET

# It came two days ago, and the next one is still to come.
2026-11-12 anchor
2026-11-15 anchor
= - NOT_MET
*/
