-- Title: Name who answers for security
-- Rule: The city names a role that is responsible for cybersecurity.
-- Principle: 2
-- Weight: 2
-- Source: G20 Global Smart Cities Alliance: model policy on cyber accountability

SELECT g.city, '' AS about,
  iif(EXISTS (SELECT 1 FROM body b, json_each(b.json, '$.member.responsible_roles') r
              WHERE b.id = p.id AND r.value ->> 'scope' = 'ROLE_SCOPE_CYBERSECURITY'), 'MET', 'NOT_MET') AS verdict,
  NULL AS due_on, p.id AS because
FROM government g LEFT JOIN profile p ON p.city = g.city;

/* Cases

# The city names one.
mem/1 {responsible_roles: [{scope: PRIVACY}, {scope: CYBERSECURITY}]}
= - MET

# The city has not described itself.
= - NOT_MET
*/
