-- Title: Sign only one history
-- Rule: Nobody has proved that the member's log signed two histories. Such a proof voids the score.
-- Principle: 1
-- Weight: 0
-- Source: Cityproof

SELECT city, '' AS about, iif(forked, 'NOT_MET', 'MET') AS verdict, NULL AS due_on, NULL AS because
FROM member_state WHERE witnessed;

/* Cases

# The registry holds a proof.
2026-11-06 fork
= - NOT_MET

# The proof comes later.
2026-11-15 fork
= - MET
*/
