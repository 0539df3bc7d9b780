-- Title: Say which authorities can look
-- Rule: If a company collects personal data, the city says whether authorities have access to them.
-- Principle: 1
-- Weight: 4
-- Source: Japan's model for smart cities

SELECT city, subject AS about, iif(government_access_mode IS NULL, 'NOT_MET', 'MET') AS verdict, NULL AS due_on, id AS because
FROM personal_data_use WHERE collected_by IN ('COMPANY', 'JOINT');

/* Cases

# "None" is an answer. Silence is not.
use/1 {identifiability: IDENTIFIABLE, collected_by: COMPANY, government_access: {mode: NONE}}
use/2 {identifiability: PSEUDONYMOUS, collected_by: JOINT}
use/3 {identifiability: NONE, collected_by: COMPANY}
= use/1 MET
= use/2 NOT_MET
*/
