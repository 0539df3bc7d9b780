-- Title: Limit how long data are kept
-- Rule: Data that identify people are not kept without an end, unless a cited law requires that.
-- Principle: 1
-- Weight: 3
-- Source: Tsukuba's privacy impact assessment

SELECT u.city, u.subject AS about,
  CASE WHEN count(r.id) = 0 THEN 'UNKNOWN'
       WHEN sum(ifnull(r.identifiability, 'IDENTIFIABLE') = 'IDENTIFIABLE'
                AND r.mode IN ('ENDLESS', 'INDETERMINATE') AND r.citation IS NULL) THEN 'NOT_MET'
       ELSE 'MET' END AS verdict,
  NULL AS due_on, u.id AS because
FROM own_data_use u LEFT JOIN retention r ON r.id = u.id
WHERE u.identifiability = 'IDENTIFIABLE'
GROUP BY u.id
UNION ALL
SELECT city, subject, 'UNKNOWN', NULL, id FROM unreadable WHERE kind = 'data_use';

/* Cases

# Counts may stay for ever, and so may a civil register. Video may not.
use/1 {identifiability: IDENTIFIABLE, retention: [{mode: FIXED, duration: P7D}, {mode: ENDLESS, identifiability: NONE}]}
use/2 {identifiability: IDENTIFIABLE, retention: [{mode: ENDLESS, citation: Civil Code}]}
use/3 {identifiability: IDENTIFIABLE, retention: [{mode: INDETERMINATE, identifiability: IDENTIFIABLE}]}
use/4 {identifiability: IDENTIFIABLE}
use/5 erased {identifiability: IDENTIFIABLE}
= use/1 MET
= use/2 MET
= use/3 NOT_MET
= use/4 UNKNOWN
= use/5 UNKNOWN
*/
