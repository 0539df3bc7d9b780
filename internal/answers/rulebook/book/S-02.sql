-- Title: Tell a city first
-- Rule: The secretariat tells a city at least 14 days before it publishes a finding against it. Otherwise the finding is void.
-- Principle: 0
-- Weight: 0
-- Source: G20 Global Smart Cities Alliance: the secretariat gives an account too

-- The day of telling is only the secretariat's word, so a withdrawn finding earns no credit. A late one stays late.
SELECT t.author AS city, t.subject AS about,
  CASE WHEN NOT min(t.in_time) THEN 'NOT_MET'
       WHEN EXISTS (SELECT 1 FROM record r WHERE r.subject = t.subject AND r.operation = 'WITHDRAW' AND r.gone_on > upto) THEN 'NOT_APPLICABLE'
       ELSE 'MET' END AS verdict,
  NULL AS due_on, min(t.id) AS because
FROM as_of, told t WHERE t.is_favourable IS NOT 1 AND t.author IN (SELECT city FROM member_state)
GROUP BY t.subject;

/* Cases

# Fourteen days are enough. A favourable finding needs no warning, and a correction does not mend a late one.
2026-10-01 fin/1 {type: OBLIGATION, about: {city: nl-town}, verdict: OVERDUE, notified_on: 2026-09-17}
2026-10-01 fin/2 {type: OBLIGATION, about: {city: nl-town}, verdict: OVERDUE, notified_on: 2026-09-18}
2026-10-01 fin/3 {type: OBLIGATION, about: {city: nl-town}, verdict: NOT_MET}
2026-10-01 fin/4 {type: OBLIGATION, about: {city: nl-town}, verdict: MET}
2026-10-01 fin/2 {type: OBLIGATION, about: {city: nl-town}, verdict: OVERDUE, notified_on: 2026-09-01}
= fin/1 MET
= fin/2 NOT_MET
= fin/3 NOT_MET

# An accusation counts also if it comes as a correction, or calls itself a scorecard.
fin/1 {type: OBLIGATION, about: {city: nl-town}, verdict: MET}
fin/1 {type: OBLIGATION, about: {city: nl-town}, verdict: OVERDUE}
fin/2 {type: SCORECARD, about: {city: nl-town}, verdict: OVERDUE}
fin/3 {type: SCORECARD}
= fin/1 NOT_MET
= fin/2 NOT_MET

# Both findings are withdrawn.
2026-10-01 fin/1 {type: OBLIGATION, about: {city: nl-town}, verdict: OVERDUE, notified_on: 2026-09-17}
2026-10-01 fin/2 {type: OBLIGATION, about: {city: nl-town}, verdict: OVERDUE, notified_on: 2026-09-18}
2026-10-02 fin/1 withdrawn {type: OBLIGATION, about: {city: nl-town}, verdict: OVERDUE, notified_on: 2026-09-17}
2026-10-02 fin/2 withdrawn {type: OBLIGATION, about: {city: nl-town}, verdict: OVERDUE, notified_on: 2026-09-18}
= fin/1 NOT_APPLICABLE
= fin/2 NOT_MET
*/
