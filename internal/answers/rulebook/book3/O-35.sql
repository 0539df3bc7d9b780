-- Title: Do not deny what you use
-- Rule: A city withdraws its statement that it does not use a technology by the day on which such a system starts. Otherwise it has no rank until a year after the contradiction has ended.
-- Principle: 1
-- Weight: 5
-- Source: Cityproof

SELECT city, subject || '#' || substr(system, length(city) + 2) AS about,
  iif(first_on > day, 'NOT_APPLICABLE', 'NOT_MET') AS verdict, first_on AS due_on, because
FROM as_of, contradiction;

/* Cases

# The denial is withdrawn a day too late.
com/1 {kind: NEGATIVE_STATEMENT, negative: {term: {code: ComputerVision}}}
2026-03-01 dep/1 {status: IN_USE, capabilities: [{code: FaceRecognition}]}
2026-03-02 com/1 withdrawn {kind: NEGATIVE_STATEMENT}
= com/1#dep/1 NOT_MET 2026-03-01
*/
