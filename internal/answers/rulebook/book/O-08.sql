-- Title: End crisis powers
-- Rule: Access to data that was granted for a crisis has an end date, and ends on it.
-- Principle: 1
-- Weight: 4
-- Source: Japan's model for smart cities

SELECT city, subject AS about,
  CASE WHEN government_access_crisis_ends_on IS NULL THEN 'UNKNOWN'
       WHEN government_access_crisis_ends_on < day   THEN 'OVERDUE'
       WHEN government_access_circumstances IN ('NORMAL_TIMES', 'BOTH') THEN 'NOT_MET'
       ELSE 'MET' END AS verdict,
  government_access_crisis_ends_on AS due_on, id AS because
FROM as_of, own_data_use
WHERE government_access_mode <> 'NONE'
  AND (government_access_circumstances = 'CRISIS_ONLY' OR government_access_crisis_ends_on IS NOT NULL);

/* Cases

# One power still runs, one has outlived its date, and one has no date.
use/1 {government_access: {mode: CONDITIONAL, circumstances: CRISIS_ONLY, crisis_ends_on: 2026-12-01}}
use/2 {government_access: {mode: CONDITIONAL, circumstances: CRISIS_ONLY, crisis_ends_on: 2026-09-12}}
use/3 {government_access: {mode: CONDITIONAL, circumstances: CRISIS_ONLY}}
= use/1 MET 2026-12-01
= use/2 OVERDUE 2026-09-12
= use/3 UNKNOWN

# Access that also holds in normal times does not end on that date.
use/1 {government_access: {mode: CONDITIONAL, circumstances: BOTH, crisis_ends_on: 2026-12-01}}
= use/1 NOT_MET 2026-12-01

# The city has ended the access.
use/1 {government_access: {mode: CONDITIONAL, circumstances: CRISIS_ONLY, crisis_ends_on: 2026-09-12}}
use/1 {government_access: {mode: NONE}}
*/
