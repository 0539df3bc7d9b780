-- Title: Assess all six stages
-- Rule: A system's assessments cover the whole life of its data: collection, transfer, storage, use, sharing and deletion.
-- Principle: 1
-- Weight: 2
-- Source: Tsukuba's privacy impact assessment

SELECT d.city, d.subject AS about, iif(count(DISTINCT stage.value) = 6, 'MET', 'NOT_MET') AS verdict, NULL AS due_on,
  d.id || ',' || group_concat(DISTINCT a.id) AS because
FROM needs_pia d JOIN completed a ON a.deployment = d.id AND a.is_full
LEFT JOIN tag stage ON stage.id = a.id AND stage.field = 'lifecycle'
GROUP BY d.id;

/* Cases

# Two assessments cover all stages together.
dep/1 {status: IN_USE, senses_people: YES}
asm/1 {state: COMPLETED, kind: DPIA, covers: [dep/1], lifecycle: [COLLECTION, TRANSFER, STORAGE]}
asm/2 {state: COMPLETED, kind: DPIA, covers: [dep/1], lifecycle: [STORAGE, USE, SHARING, DELETION]}
= dep/1 MET

# Deletion is missing. A system without an assessment is judged by O-01 alone.
dep/1 {status: IN_USE, senses_people: YES}
dep/2 {status: IN_USE, senses_people: YES}
asm/1 {state: COMPLETED, kind: DPIA, covers: [dep/1], lifecycle: [COLLECTION, TRANSFER, STORAGE, USE, SHARING]}
= dep/1 NOT_MET
*/
