-- Title: Give a contact
-- Rule: Every system, service and use of personal data names somebody to contact.
-- Principle: 1
-- Weight: 1
-- Source: Tsukuba's privacy impact assessment

-- In a body's canonical JSON, this text can only be the name of a field.
SELECT r.city, r.subject AS about, iif(instr(b.json, '"contact":'), 'MET', 'NOT_MET') AS verdict, NULL AS due_on, r.id AS because
FROM (SELECT id, city, subject FROM live_deployment
      UNION ALL SELECT id, city, subject FROM live_service
      UNION ALL SELECT id, city, subject FROM personal_data_use) r
CROSS JOIN body b ON b.id = r.id;

/* Cases

# A party's contact counts, and so does a right's. The word in a name does not.
dep/1 {status: IN_USE, parties: [{name: Office, contact: office@town.example}]}
dep/2 {status: IN_USE, parties: [{name: '"contact": none'}]}
use/1 {identifiability: IDENTIFIABLE, rights: [{contact: privacy@town.example}]}
svc/1 {status: IN_USE}
= dep/1 MET
= dep/2 NOT_MET
= svc/1 NOT_MET
= use/1 MET
*/
