-- Title: Answer a dispute
-- Rule: The secretariat answers a dispute of its finding within 30 days, with a decision or by withdrawing the finding.
-- Principle: 0
-- Weight: 0
-- Source: G20 Global Smart Cities Alliance: the secretariat gives an account too

-- Only the city that a finding names is owed an answer, and only to its first dispute of each revision. Any member may dispute a scorecard.
-- If the city changes its dispute, it needs a new answer, and the time starts again. It also does if the city takes
-- back or erases another dispute, or registers a key that has signed before: else a dispute could lie hidden until it is
-- overdue. Erasing the finding ends no duty.
WITH dispute AS (
  SELECT fr.city, fr.subject AS finding, fr.id AS finding_id,
    min(iif(n.gone_on > upto, n.id, NULL)) AS id, max(iif(n.gone_on > upto, '', n.gone_on)) AS changed_on
  FROM as_of, member_state s JOIN record fr ON fr.city = s.city AND fr.kind = 'finding'
  LEFT JOIN finding_fields f ON f.id = fr.id
  CROSS JOIN link l ON l.target = fr.leaf AND l.field = 'about_ref'
  CROSS JOIN record_revision n ON n.id = l.id AND n.city = ifnull(f.about_city, n.city) AND n.logged_on <= upto
  CROSS JOIN notice_fields nf ON nf.id = n.id AND nf.type = 'DISPUTE'
  WHERE s.kind = 'SECRETARIAT' AND n.city <> s.city AND n.operation <> 'WITHDRAW'
  GROUP BY fr.id, n.city),
answered AS (
  SELECT d.*, n.subject, date(min(max(n.logged_on, d.changed_on, (
      SELECT ifnull(max(e.logged_on), '') FROM record_revision x CROSS JOIN record_revision e ON e.id = x.erased_by AND e.logged_on <= upto
      WHERE x.city = n.city AND x.erased_by IS NOT NULL AND x.id < n.id AND x.kind = 'notice'), (
      SELECT ifnull(max(o.added_on), '') FROM officer o CROSS JOIN record_revision x ON x.id = o.first_id
      WHERE o.city = n.city AND x.logged_on < o.added_on AND x.logged_on <= upto)), day), answer || ' days') AS due_on, (
    SELECT min(id) FROM (
      SELECT a.id FROM link l CROSS JOIN notice_history a ON a.id = l.id AND a.city = d.city AND a.type = 'DECISION'
      WHERE l.target = n.leaf AND l.field = 'about_ref'
        AND EXISTS (SELECT 1 FROM record w CROSS JOIN notice_fields wf ON wf.id = w.id AND wf.type = 'DECISION'
          CROSS JOIN link k ON k.id = w.id AND k.field = 'about_ref' AND k.target = n.leaf WHERE w.subject = a.subject AND w.stands)
      UNION ALL
      SELECT id FROM record WHERE subject = d.finding AND operation = 'WITHDRAW' AND gone_on > upto)) AS answer_id
  FROM as_of, deadline, dispute d CROSS JOIN record_revision n ON n.id = d.id)
SELECT d.city, d.subject AS about,
  CASE WHEN min(a.logged_on, day) <= d.due_on THEN 'MET'
       WHEN a.id IS NOT NULL                  THEN 'NOT_MET'
       WHEN d.due_on >= day                   THEN 'NOT_APPLICABLE'
       ELSE 'OVERDUE' END AS verdict,
  iif(min(a.logged_on, day) <= d.due_on, NULL, d.due_on) AS due_on,
  d.id || ',' || d.finding_id || ifnull(',' || a.id, '') AS because
FROM as_of, answered d LEFT JOIN record_revision a ON a.id = d.answer_id;

/* Cases

# A decision and a withdrawal are both answers. The third dispute is late, and the fourth has time.
fin/1 {type: OBLIGATION, about: {city: nl-town}}
fin/2 {type: OBLIGATION, about: {city: nl-town}}
fin/3 {type: OBLIGATION, about: {city: nl-town}}
fin/4 {type: OBLIGATION, about: {city: nl-town}}
2026-03-01 nl-town/not/1 {type: DISPUTE, about_ref: {leaf: leaf(xx-secretariat/fin/1)}}
2026-03-01 nl-town/not/2 {type: DISPUTE, about_ref: {leaf: leaf(xx-secretariat/fin/2)}}
2026-03-01 nl-town/not/3 {type: DISPUTE, about_ref: {leaf: leaf(xx-secretariat/fin/3)}}
2026-03-31 not/1 {type: DECISION, about_ref: {leaf: leaf(nl-town/not/1)}}
2026-04-01 fin/2 withdrawn {type: OBLIGATION, about: {city: nl-town}}
2026-11-01 nl-town/not/4 {type: DISPUTE, about_ref: {leaf: leaf(xx-secretariat/fin/4)}}
= nl-town/not/1 MET
= nl-town/not/2 NOT_MET 2026-03-31
= nl-town/not/3 OVERDUE 2026-03-31
= nl-town/not/4 NOT_APPLICABLE 2026-12-01

# A bystander's dispute and a repeated one add no duty. A city can't answer for the secretariat.
fin/1 {type: OBLIGATION, about: {city: nl-town}}
2026-03-01 jp-other/not/1 {type: DISPUTE, about_ref: {leaf: leaf(xx-secretariat/fin/1)}}
2026-03-02 nl-town/not/1 {type: DISPUTE, about_ref: {leaf: leaf(xx-secretariat/fin/1)}}
2026-03-03 nl-town/not/2 {type: DISPUTE, about_ref: {leaf: leaf(xx-secretariat/fin/1)}}
2026-03-04 jp-other/not/2 {type: DECISION, about_ref: {leaf: leaf(nl-town/not/1)}}
= nl-town/not/1 OVERDUE 2026-04-01

# A second dispute is owed an answer only from the day on which the first is withdrawn.
fin/1 {type: OBLIGATION, about: {city: nl-town}}
2026-03-01 nl-town/not/1 {type: DISPUTE, about_ref: {leaf: leaf(xx-secretariat/fin/1)}}
2026-03-01 nl-town/not/2 {type: DISPUTE, about_ref: {leaf: leaf(xx-secretariat/fin/1)}}
2026-11-10 nl-town/not/1 withdrawn {type: DISPUTE, about_ref: {leaf: leaf(xx-secretariat/fin/1)}}
= nl-town/not/2 NOT_APPLICABLE 2026-12-10

# Nobody sees a dispute until its key is registered.
fin/1 {type: OBLIGATION, about: {city: nl-town}}
2026-03-01 nl-town/not/1 {type: DISPUTE, about_ref: {leaf: leaf(xx-secretariat/fin/1)}}
2026-11-10 adopts:nl-town
= nl-town/not/1 NOT_APPLICABLE 2026-12-10

# A decision that is changed to be about something else is no answer.
fin/1 {type: OBLIGATION, about: {city: nl-town}}
2026-03-01 nl-town/not/1 {type: DISPUTE, about_ref: {leaf: leaf(xx-secretariat/fin/1)}}
2026-03-02 not/1 {type: DECISION, about_ref: {leaf: leaf(nl-town/not/1)}}
2026-03-03 not/1 {type: DECISION, about_ref: {leaf: leaf(xx-secretariat/fin/1)}}
= nl-town/not/1 OVERDUE 2026-03-31

# A dispute that was changed counts once, and a withdrawn one not at all.
fin/1 {type: SCORECARD}
fin/2 {type: SCORECARD}
2026-03-01 nl-town/not/1 {type: DISPUTE, about_ref: {leaf: leaf(xx-secretariat/fin/1)}}
2026-03-02 nl-town/not/1 {type: DISPUTE, about_ref: {leaf: leaf(xx-secretariat/fin/2)}}
2026-03-01 jp-other/not/1 {type: DISPUTE, about_ref: {leaf: leaf(xx-secretariat/fin/1)}}
2026-03-02 jp-other/not/1 withdrawn {type: DISPUTE, about_ref: {leaf: leaf(xx-secretariat/fin/1)}}
= nl-town/not/1 OVERDUE 2026-04-01
*/
