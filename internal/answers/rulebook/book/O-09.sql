-- Title: Give a legal basis for data abroad
-- Rule: Data that are stored abroad or sent abroad have a legal basis for that.
-- Principle: 2
-- Weight: 2
-- Source: Japan's model for smart cities

-- A member's id begins with its country, and can't be changed.
SELECT u.city, u.subject AS about,
  CASE WHEN sum(f.id IS NOT NULL AND f.legal_basis IS NULL) THEN 'NOT_MET' WHEN u.hidden THEN 'UNKNOWN' ELSE 'MET' END AS verdict,
  NULL AS due_on, u.id AS because
FROM (
  SELECT id, city, subject, EXISTS (
    SELECT 1 FROM body b, json_each(b.json, '$.withheld') w
    WHERE b.id = own_data_use.id AND w.value ->> 'field_path' LIKE 'data_use.storage%') AS hidden
  FROM own_data_use) u
LEFT JOIN flow f ON f.id = u.id AND f.country <> upper(substr(u.city, 1, 2))
GROUP BY u.id HAVING count(f.id) > 0 OR u.hidden;

/* Cases

# Storage at home needs none. A recipient abroad does.
use/1 {storage: [{country: NL}]}
use/2 {storage: [{country: US, legal_basis: {term: {code: A46-2-c}}}]}
use/3 {storage: [{country: NL}], recipients: [{country: US}]}
= use/2 MET
= use/3 NOT_MET

# The city withholds where the data are stored.
use/1 {identifiability: NONE, withheld: [{field_path: data_use.storage}]}
= use/1 UNKNOWN
*/
