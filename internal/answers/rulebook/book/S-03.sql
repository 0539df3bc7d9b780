-- Title: Let others recount the scores
-- Rule: A scorecard that the secretariat publishes equals the one that other members compute for the same day.
-- Principle: 0
-- Weight: 0
-- Source: G20 Global Smart Cities Alliance: the secretariat gives an account too

-- If recounts differ, only a recount of your own can tell who is right: cityproof scores --as-of DAY.
SELECT own.city, own.subject AS about,
  CASE WHEN count(r.id) = 0                                                       THEN 'NOT_APPLICABLE'
       WHEN sum(r.id IS NOT NULL AND f.scorecard_sha256 IS NOT own.scorecard_sha256) THEN 'UNKNOWN'
       ELSE 'MET' END AS verdict,
  NULL AS due_on, own.id || ifnull(',' || min(r.id) || ',' || max(r.id), '') AS because
FROM as_of, member_state s JOIN finding own ON own.city = s.city AND own.type = 'SCORECARD'
LEFT JOIN finding_fields f ON f.about_city IS NULL AND f.as_of = own.as_of AND f.type = 'SCORECARD'
LEFT JOIN record_revision r ON r.id = f.id AND r.city <> own.city AND r.logged_on <= upto AND r.gone_on > upto AND r.operation <> 'WITHDRAW'
WHERE s.kind = 'SECRETARIAT'
GROUP BY own.id;

/* Cases

# One scorecard is confirmed, one is contradicted, and nobody has recounted the third.
fin/1 {type: SCORECARD, as_of: 2026-01-01, scorecard_sha256: AAAA}
fin/2 {type: SCORECARD, as_of: 2026-01-02, scorecard_sha256: AAAA}
fin/3 {type: SCORECARD, as_of: 2026-01-03, scorecard_sha256: AAAA}
nl-town/fin/1 {type: SCORECARD, as_of: 2026-01-01, scorecard_sha256: AAAA}
nl-town/fin/2 {type: SCORECARD, as_of: 2026-01-02, scorecard_sha256: AAAA}
jp-other/fin/1 {type: SCORECARD, as_of: 2026-01-02, scorecard_sha256: BBBB}
= fin/1 MET
= fin/2 UNKNOWN
= fin/3 NOT_APPLICABLE
*/
