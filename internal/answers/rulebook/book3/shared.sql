-- The lists and views that the rules share. The index's own views are in ../index/views.sql.

-- In days: how long before a finding the secretariat tells the city, how soon it answers a dispute,
-- how long a city has to declare or complete what it had before, and how long it is a new member.
CREATE TEMP VIEW deadline AS SELECT 14 AS tell, 30 AS answer, 180 AS grace, 90 AS settle;

-- The watched technologies. A deployment with the code uses one, and a negative statement with the code rules it out.
CREATE TEMP VIEW watched (term, code, uses, rules_out) AS VALUES
  ('face recognition',    'FaceRecognition',           1, 1),
  ('face recognition',    'BiometricCapability',       0, 1),
  ('face recognition',    'ComputerVision',            0, 1),
  ('face recognition',    'HumanOrientedCapability',   0, 1),
  ('licence plates',      'licence_plate_recognition', 1, 1),
  ('predictive policing', 'predictive_policing',       1, 1),
  ('Wi-Fi tracking',      'wifi_tracking',             1, 1),
  ('Wi-Fi tracking',      'identifiable_wifi_sensor',  1, 0),
  ('camera drones',       'unmanned_aircraft_system',  1, 1),
  ('gunshot microphones', 'gunshot_detection',         1, 1);

-- The model policies that every city adopts.
CREATE TEMP VIEW foundational (policy) AS VALUES
  ('privacy_impact_assessment'), ('cyber_accountability'), ('open_data'), ('dig_once'), ('ict_accessibility');

-- A city's newest description of itself. If that is erased or withdrawn, no earlier one comes back.
CREATE TEMP VIEW profile AS SELECT * FROM member
  WHERE id IN (SELECT max(id) FROM record WHERE kind = 'member' AND operation != 'WITHDRAW' AND provenance = 'CITY_OWN' GROUP BY city);

-- The members that owe a city's duties. One that calls itself an observer owes none, and has no score for them.
CREATE TEMP VIEW government AS
  SELECT * FROM member_state s
  WHERE NOT has_left AND kind IS NOT 'SECRETARIAT' AND (NOT EXISTS (SELECT 1 FROM member WHERE kind = 'OBSERVER')
    OR city NOT IN (SELECT city FROM profile WHERE kind = 'OBSERVER'));

-- The revisions that count. Copies of other people's registers never do, and a city's own imports do after the grace period.
-- A record that has counted goes on counting, whatever a later revision calls it.
CREATE TEMP VIEW counted AS
  SELECT r.* FROM as_of, deadline, record r
  WHERE r.provenance = 'CITY_OWN' OR EXISTS (
    SELECT 1 FROM record_revision x WHERE x.subject = r.subject AND x.id <= r.id AND (x.operation <> 'WITHDRAW' OR x.id = r.id)
      AND (x.provenance = 'CITY_OWN' OR x.provenance = 'IMPORTED_BY_CITY'
        AND (SELECT logged_on FROM record_revision WHERE subject = r.subject ORDER BY id LIMIT 1) < date(day, -grace || ' days')));

-- Records that stand, but whose text is erased or invalid. They count as unknown.
CREATE TEMP VIEW unreadable AS SELECT * FROM counted WHERE stands AND body_state <> 'HELD';

CREATE TEMP VIEW own_deployment AS SELECT * FROM deployment WHERE +id IN (SELECT id FROM counted);
CREATE TEMP VIEW own_data_use AS SELECT * FROM data_use WHERE +id IN (SELECT id FROM counted);
CREATE TEMP VIEW own_commitment AS SELECT * FROM commitment WHERE +id IN (SELECT id FROM counted);
CREATE TEMP VIEW own_notice AS SELECT * FROM notice WHERE +id IN (SELECT id FROM counted);
CREATE TEMP VIEW live_deployment AS SELECT * FROM own_deployment WHERE status IN ('PILOT', 'IN_USE');
CREATE TEMP VIEW live_service AS
  SELECT * FROM service WHERE ifnull(status, 'IN_USE') IN ('PILOT', 'IN_USE') AND +id IN (SELECT id FROM counted);
CREATE TEMP VIEW personal_data_use AS SELECT * FROM own_data_use WHERE identifiability IN ('PSEUDONYMOUS', 'IDENTIFIABLE');

-- Deployments at work that need an impact assessment.
CREATE TEMP VIEW needs_pia AS
  SELECT * FROM live_deployment d
  WHERE senses_people <> 'NO' OR impact_class = 'HIGH' OR EXISTS (
    SELECT 1 FROM link l CROSS JOIN data_use u ON u.subject = l.target
    WHERE l.id = d.id AND l.field = 'data_uses' AND u.identifiability IN ('PSEUDONYMOUS', 'IDENTIFIABLE'));

-- The kinds of assessment that look at privacy.
CREATE TEMP VIEW full_kind (kind) AS VALUES ('PIA'), ('DPIA'), ('FRIA'), ('IAMA'), ('FRAIA'), ('AIIA'), ('AIA');

-- Each deployment with its completed assessments. A full one looks at privacy, and is more than a pre-scan.
CREATE TEMP VIEW completed AS
  SELECT x.deployment, a.id, a.city, a.subject, a.recommendation, a.valid_until,
    a.kind IN full_kind AND NOT ifnull(a.threshold_only, 0) AS is_full,
    row_number() OVER (PARTITION BY x.deployment ORDER BY a.completed_on DESC, a.id DESC) = 1 AS is_newest
  FROM assessed x CROSS JOIN assessment a ON a.id = x.assessment
  WHERE a.state = 'COMPLETED' AND a.provenance <> 'IMPORTED_BY_OTHERS';

-- The earliest start that a city ever declared for a deployment or for one that it replaces, and when it first declared it.
CREATE TEMP VIEW beginning AS
  WITH RECURSIVE continues (subject, earlier) AS (
    SELECT subject, subject FROM deployment
    UNION
    SELECT c.subject, l.target FROM as_of, continues c
    CROSS JOIN record_revision r ON r.subject = c.earlier AND r.logged_on <= upto
    CROSS JOIN link l ON l.id = r.id AND l.field = 'replaces')
  SELECT c.subject, min(h.starts_on) AS starts_on, min(min(h.logged_on), day) AS declared_on
  FROM as_of, continues c CROSS JOIN deployment_history h ON h.subject = c.earlier
  GROUP BY c.subject;

-- A city is not blamed for what began before its admission, if it declares that by catch_up_by.
-- Until new_until its silence does not count. What fell due before its admission falls due on that day.
CREATE TEMP VIEW newcomer AS
  SELECT city, admitted_on, date(admitted_on, grace || ' days') AS catch_up_by, date(admitted_on, settle || ' days') AS new_until
  FROM deadline, member_state;

-- The yearly reports that a city owes: none for a year, or by a date, before its admission. No request is due before it was made.
CREATE TEMP VIEW report_owed AS
  SELECT g.city, q.id AS request, q.year, q.first_on AS asked_on, max(q.due_on, q.first_on, n.new_until) AS due_on
  FROM government g JOIN newcomer n ON n.city = g.city, report_request q
  WHERE n.admitted_on <= min(q.due_on, q.year || '-12-31');

-- Each standing report. It is current until that of a later year has fallen due, whether that one stands or not.
CREATE TEMP VIEW given AS
  SELECT id, city, subject, report_year AS year,
    NOT EXISTS (SELECT 1 FROM as_of, report_owed o WHERE o.city = n.city AND o.year > n.report_year AND o.due_on < day) AS is_current
  FROM notice n WHERE type = 'REPORT' AND provenance != 'IMPORTED_BY_OTHERS';

-- What current reports and commitments say of each policy. The best counts, so that taking one away earns nothing.
CREATE TEMP VIEW evidence AS
  SELECT r.city, r.id, p.value ->> '$.policy.code' AS policy, substr(p.value ->> 'stage', 14) AS stage,
    p.value ->> 'stage' != 'POLICY_STAGE_ABSENT' AND EXISTS (SELECT 1 FROM json_each(b.json, '$.attachments') a WHERE a.value ->> 'title' IN (
      p.value ->> 'document', (p.value ->> 'document') || ' (1/' || (a.value ->> '$.part.parts') || ')')) AS has_document
  FROM given r CROSS JOIN body b ON b.id = r.id, json_each(b.json, '$.notice.report.policies') p WHERE is_current
  UNION ALL
  SELECT city, id, target, iif(state = 'DONE', 'WRITTEN', 'ABSENT'), state IS 'DONE' AND attachments > 0
  FROM commitment WHERE kind = 'ADOPT_POLICY' AND provenance != 'IMPORTED_BY_OTHERS';

-- Each revision with the day on which it was said. In a log that a city brought along, that is its own day.
CREATE TEMP VIEW dated AS
  SELECT r.*, min(logged_on, day, iif(min(logged_on, day) <= (
    SELECT date(admitted_on, '+1 days') FROM member_state s WHERE s.city = r.city AND witnessed), effective_on, day)) AS said_on
  FROM as_of, record r;

-- The last day of a date that may be a year or a month. Its column has the first.
CREATE TEMP VIEW period AS
  SELECT id, field, CASE length(d) WHEN 4 THEN d || '-12-31'
    WHEN 7 THEN date(substr(date(d || '-01', '+31 days'), 1, 8) || '01', '-1 days') ELSE d END AS last_day
  FROM (SELECT id, column1 AS field, json ->> column2 AS d FROM body, (VALUES ('due', '$.commitment.due_on'),
    ('until', '$.commitment.negative.until'), ('start', '$.deployment.starts_on'), ('end', '$.deployment.ends_on')));

-- Each wording of a commitment, and its withdrawal if that is the last word. Only another figure ends a shortfall, and no other target.
CREATE TEMP VIEW wording AS
  SELECT r.id, city, subject, stands, body_state, state, f.kind IN ('PLEDGE', 'ADOPT_POLICY') AND operation != 'WITHDRAW' AS is_pledge,
    state IS 'DONE' AND attachments > 0 AS is_shown,
    (SELECT last_day FROM period WHERE id = r.id AND field = 'due') AS due_on,
    lead(said_on) OVER (PARTITION BY subject ORDER BY r.id) AS next_on,
    lead(operation) OVER (PARTITION BY subject ORDER BY r.id) AS next_operation,
    iif(state = 'DONE' AND previous_id IS NULL AND EXISTS (SELECT 1 FROM basis WHERE id = r.id), said_on, NULL) AS continued_on,
    state = 'DONE' AND (measure_target - measure_baseline) * (measure_target - measure_actual) > 0 AS is_short,
    EXISTS (
      SELECT 1 FROM record_revision x LEFT JOIN commitment_fields g USING (id)
      WHERE x.subject = r.subject AND x.id > r.id AND x.logged_on <= upto AND x.operation != 'WITHDRAW'
        AND (g.state IS NOT 'DONE' OR g.measure_actual - f.measure_actual != 0)) AS is_restated
  FROM as_of, dated r LEFT JOIN commitment_fields f USING (id)
  WHERE r.kind = 'commitment' AND (operation != 'WITHDRAW' OR gone_on > upto)
    AND +subject IN (SELECT subject FROM counted WHERE kind = 'commitment');

-- The codes that the denial of a wider one rules out too.
CREATE TEMP VIEW narrower (wider, codes) AS VALUES
  ('AudioCapability', ' AudioGeneration SoundSourceSeparation SoundSynthesis SpeechSynthesis '),
  ('BiometricCapability', ' ActionRecognition BiometricCategorisation BiometricIdentification FaceRecognition GestureRecognition LocalBiometricIdentification PostTimeBiometricIdentification RealTimeBiometricIdentification RemoteBiometricIdentification '),
  ('BiometricIdentification', ' LocalBiometricIdentification PostTimeBiometricIdentification RealTimeBiometricIdentification RemoteBiometricIdentification '),
  ('ComputerVision', ' ActionRecognition FaceRecognition GestureRecognition ImageClassification ImageRecognition MotionAnalysis ObjectDetection ObjectRecognition PatternRecognition PerceptionBasedAI RemoteSensing VisualRecognition '),
  ('ContentGeneration', ' AudioGeneration ImageGeneration SoundSynthesis SpeechSynthesis VideoGeneration '),
  ('EmotionRecognition', ' BiometricEmotionRecognition '),
  ('HumanIdentification', ' BiometricIdentification LocalBiometricIdentification PostTimeBiometricIdentification RealTimeBiometricIdentification RemoteBiometricIdentification '),
  ('HumanOrientedCapability', ' ActionRecognition BehaviourAnalysis BiometricCapability BiometricCategorisation BiometricEmotionRecognition BiometricIdentification ComputationalCreativity EmotionRecognition FaceRecognition GestureRecognition HumanIdentification LieDetection LocalBiometricIdentification PersonalityTraitAnalysis PostTimeBiometricIdentification Profiling RealTimeBiometricIdentification RemoteBiometricIdentification SentimentAnalysis SpeakerRecognition SpeechRecognition '),
  ('InformationRetrieval', ' AutomaticSummarisation ContentBasedRetrieval ContextAwareRetrieval MultiModalRetrieval MusicInformationRetrieval '),
  ('LanguageCapability', ' AutomaticSummarisation ChatbotCapability DialogueManagement MachineTranslation NamedEntityRecognition NaturalLanguageGeneration NaturalLanguageProcessing PartOfSpeechTagging QuestionAnswering RelationshipExtraction SentimentAnalysis TextClassification TextDataMining '),
  ('NaturalLanguageProcessing', ' ChatbotCapability TextClassification TextDataMining '),
  ('PerceptionBasedAI', ' RemoteSensing '),
  ('wifi_tracking', ' identifiable_wifi_sensor ');

-- A city's own revisions, each with the one that replaced it.
CREATE TEMP VIEW claim AS
  SELECT r.*, ifnull((SELECT max(said_on, effective_on) FROM dated WHERE id = r.next_id), '9999-12-31') AS replaced_on,
    iif(gone_on > upto, 9e18, next_id) AS successor
  FROM as_of, dated r WHERE operation != 'WITHDRAW' AND provenance != 'IMPORTED_BY_OTHERS';

-- Each system that runs on a day for which its city denies that. A start in a year or month counts from when it is sure.
CREATE TEMP VIEW contradiction AS
  WITH denial AS MATERIALIZED (
    SELECT id, city, subject, successor, replaced_on, said_on AS denied_on, ifnull(negative_since, effective_on) AS from_on,
      ifnull((SELECT last_day FROM period WHERE id = f.id AND field = 'until'), replaced_on) AS to_on,
      ' ' || negative_term || ifnull((SELECT codes FROM narrower WHERE wider = negative_term), ' ') AS codes
    FROM as_of CROSS JOIN commitment_fields f CROSS JOIN claim USING (id)
    WHERE f.id BETWEEN first_id AND last_id AND f.kind = 'NEGATIVE_STATEMENT' AND negative_term != 'other' AND state IS NOT 'ABANDONED'),
  pair AS MATERIALIZED (
    SELECT d.*, u.id AS use, u.subject AS system, u.said_on, u.replaced_on AS changed_on, iif(revision > 1, effective_on, '') AS since,
      ifnull(max(starts_on, min(u.said_on, (SELECT last_day FROM period WHERE id = u.id AND field = 'start'))), effective_on) AS begins_on,
      iif(status = 'SUSPENDED', starts_on, ends_on) AS ends_from,
      (SELECT last_day FROM period WHERE id = u.id AND field = iif(status = 'SUSPENDED', 'start', 'end')) AS ends_by
    FROM denial d CROSS JOIN tag t ON t.id BETWEEN d.id / 1000000000 * 1000000000 AND d.id / 1000000000 * 1000000000 + 999999999
    CROSS JOIN deployment_fields f ON f.id = t.id CROSS JOIN claim u ON u.id = t.id
    WHERE t.field IN ('tech', 'capabilities') AND instr(codes, ' ' || t.value || ' ')
      AND u.successor > d.id AND (u.id > d.id OR u.replaced_on > denied_on) AND CASE status
      WHEN 'PLANNED' THEN starts_on NOT NULL WHEN 'RETIRED' THEN ends_on NOT NULL WHEN 'SUSPENDED' THEN starts_on < effective_on
      ELSE ifnull(status, 'IN_USE') IN ('IN_USE', 'PILOT') END)
  SELECT city, subject, system, min(first_on) AS first_on, max(max(last_on, said_on)) AS last_on, min(id) || ',' || min(use) AS because
  FROM (SELECT *, max(from_on, since, begins_on) AS first_on,
    min(to_on, replaced_on, changed_on, ifnull(max(ends_from, min(max(since, begins_on), ends_by)), to_on)) AS last_on FROM pair)
  WHERE first_on <= last_on AND NOT (first_on = replaced_on AND (use > successor OR max(since, begins_on) >= first_on))
  GROUP BY subject, system;

-- Every finding that the secretariat published about a city, in each wording.
CREATE TEMP VIEW told AS
  SELECT r.id, r.city AS author, r.subject, f.about_city, f.rule_id, f.verdict, f.as_of AS found_on,
    f.verdict IN ('MET', 'NOT_APPLICABLE') AS is_favourable,
    ifnull(date(f.notified_on, tell || ' days') <= min(r.logged_on, day), 0) AS in_time
  FROM as_of, deadline, city c
  CROSS JOIN finding_fields f ON f.id BETWEEN c.number * 1000000000 AND c.number * 1000000000 + 999999999
  CROSS JOIN record_revision r ON r.id = f.id
  WHERE c.kind = 'SECRETARIAT' AND f.about_city IS NOT NULL AND r.operation <> 'WITHDRAW' AND r.logged_on <= upto;

-- What the secretariat found last when it asked a city's node, within a year. Rules can't use the network themselves.
CREATE TEMP VIEW checked AS
  SELECT s.city, t.rule_id, t.verdict, max(t.id) AS id
  FROM as_of, government s CROSS JOIN told t ON t.about_city = s.city
  WHERE (t.is_favourable OR t.in_time) AND t.found_on BETWEEN date(day, '-365 days') AND day
    AND NOT EXISTS (SELECT 1 FROM record_revision WHERE subject = t.subject AND revision > 1 AND logged_on <= upto)
  GROUP BY s.city, t.rule_id;

-- The findings that their city disputed, and that the secretariat then withdrew.
CREATE TEMP VIEW conceded AS
  SELECT s.city, f.rule_id, f.about_subject AS subject, f.due_on, w.id AS withdrawal
  FROM as_of, member_state s CROSS JOIN told t ON t.about_city = s.city
  CROSS JOIN record_revision w ON w.subject = t.subject AND w.operation = 'WITHDRAW' AND w.logged_on <= upto AND w.gone_on > upto
  CROSS JOIN finding_fields f ON f.id = t.id
  WHERE EXISTS (
    SELECT 1 FROM record_revision r CROSS JOIN link l ON l.target = r.leaf AND l.field = 'about_ref'
    CROSS JOIN notice_history d ON d.id = l.id
    WHERE r.id = t.id AND d.type = 'DISPUTE' AND d.city = s.city AND d.logged_on <= w.logged_on);

-- Why a city is not ranked, whatever its marks. Without these, saying little would win.
CREATE TEMP VIEW unranked AS
  SELECT city, CASE
    WHEN forked THEN 'FORKED'
    WHEN has_left THEN 'LEFT'
    WHEN s.kind IS NOT 'SECRETARIAT' AND day <= (SELECT new_until FROM newcomer n WHERE n.city = s.city) THEN 'NEW_MEMBER'
    WHEN EXISTS (SELECT 1 FROM contradiction c WHERE c.city = s.city AND first_on <= day AND last_on >= date(day, '-365 days') AND NOT EXISTS (
      SELECT 1 FROM conceded k WHERE rule_id = 'O-35' AND k.city || '/' || k.subject = c.subject AND due_on = first_on)) THEN 'CONTRADICTED'
    WHEN witnessed AND ifnull(alive_on, '') < date(day, '-1 days') THEN 'SILENT_LOG'
    WHEN EXISTS (SELECT 1 FROM profile p WHERE p.city = s.city AND (p.membership != 'FULL' OR p.kind = 'OBSERVER')) THEN 'NOT_FULL'
    WHEN NOT EXISTS (SELECT 1 FROM record r WHERE r.city = s.city AND r.kind IN ('deployment', 'data_use')
      AND stands AND body_state = 'HELD' AND provenance != 'IMPORTED_BY_OTHERS') THEN 'NOTHING_DECLARED'
    END AS why
  FROM as_of, member_state s;
