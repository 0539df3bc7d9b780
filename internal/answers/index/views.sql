CREATE VIEW record AS            -- every revision that was logged by the day
  SELECT id, city, kind, subject, revision, operation, logged_on, gone_on, logged_at, previous_id, next_id, effective_on, provenance, leaf,
    body_sha256, body_state, erased_by, name, reason, r.gone_on > upto AND r.operation <> 'WITHDRAW' AS stands
  FROM as_of JOIN record_revision r ON r.logged_on <= upto
  WHERE r.id BETWEEN (SELECT first_id FROM as_of) AND (SELECT last_id FROM as_of);

CREATE VIEW change AS            -- affects: the records that relied on the changed one at that time
  SELECT d.id, r.city, r.subject, r.logged_on, d.shown AS effect, d.topic, d.field, d.old, d.new, r.reason,
    (SELECT group_concat(DISTINCT u.subject) FROM link l JOIN record_revision u USING (id)
     WHERE l.target = r.subject AND l.field IN ('data_uses', 'assessments') AND u.operation <> 'WITHDRAW'
       AND u.id < r.id AND (u.next_id IS NULL OR u.next_id > r.id)) AS affects
  FROM difference d JOIN record r USING (id) WHERE d.shown NOT NULL;

CREATE VIEW facet AS             -- one row for each answer of each standing record; words are no answer here
  SELECT substr(j.value, 1, instr(j.value, '=') - 1) AS facet,
    iif(j.value = 'status=PLANNED' AND a.starts_on <= day, 'IN_USE', substr(j.value, instr(j.value, '=') + 1)) AS value, a.id
  FROM as_of JOIN answer a ON a.logged_on <= upto AND a.gone_on > upto,
    json_each('[' || replace(json_quote(trim(replace(a.facets, '=IN_WORDS|', '=NOT_SAID|'), '|')), '|', '","') || ']') j;

CREATE VIEW complaint AS         -- every ticket that was listed by the day, with its first answer
  SELECT t.id, t.city, t.about, t.hash, t.received_on, min(r.logged_on, day) AS answered_on, r.id AS answer
  FROM as_of JOIN ticket t ON t.logged_on <= upto
  LEFT JOIN record_revision r ON r.logged_on <= upto AND r.id = (SELECT min(id) FROM (
    SELECT min(id) AS id FROM reply WHERE city = t.city AND target = t.hash UNION ALL
    SELECT min(id) FROM reply WHERE city = t.city AND target = t.about AND id > t.id));

CREATE VIEW uses AS              -- the data that a deployment uses
  SELECT d.id AS deployment, u.id AS data_use, u.identifiability
  FROM deployment d JOIN link l ON l.id = d.id AND l.field = 'data_uses' JOIN data_use u ON u.subject = l.target;

CREATE VIEW assessed AS          -- a deployment and an assessment belong together if either names the other
  SELECT d.id AS deployment, a.id AS assessment
  FROM deployment d JOIN link l ON l.id = d.id AND l.field = 'assessments' JOIN assessment a ON a.subject = l.target
  UNION
  SELECT d.id, a.id
  FROM assessment a JOIN link l ON l.id = a.id AND l.field = 'covers' JOIN deployment d ON d.subject = l.target;

CREATE VIEW site AS              -- the places of each revision, in its body and in its attachments
  SELECT u.id, u.first + s.n AS n, s.label, s.latitude, s.longitude, s.precision, s.mobile, s.area, s.units, s.site_id, s.direction,
    s.address, s.lot_address, s.purpose, s.pixels, s.view, s.kept_for, s.installed_on, s.contact, s.as_of
  FROM site_use u JOIN site_row s USING (list);
