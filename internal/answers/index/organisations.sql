CREATE TABLE directory (         -- every member, and every body that a record names on any day
  organisation_id TEXT PRIMARY KEY, -- as in record_revision.organisation and party.organisation
  organisation    TEXT,          -- one spelling of its name
  organisation_kind TEXT, region TEXT, -- from its name, from a member's own record, or from the operator's file
  is_member       INTEGER        -- 0: it has signed nothing here
) STRICT;

CREATE VIEW system AS            -- the deployments that were known on the day, as the site lists them
  SELECT a.id, r.city, r.subject, r.name, o.organisation, o.organisation_id, o.organisation_kind, o.region,
    iif(a.starts_on <= day, 'IN_USE', f.status) AS status,
    CASE WHEN instr(a.facets, '|assessed=YES|') THEN 'yes' WHEN instr(a.facets, '|assessed=NO|') THEN 'no' ELSE 'not said' END AS assessed,
    r.provenance,
    min(day, (SELECT known_on FROM record_revision WHERE subject = r.subject ORDER BY id LIMIT 1)) AS first_known_on,
    min(day, r.known_on) AS known_on, r.by_reading
  FROM as_of CROSS JOIN answer a CROSS JOIN record_revision r ON r.id = a.id
  LEFT JOIN deployment_fields f ON f.id = a.id LEFT JOIN directory o ON o.organisation_id = r.organisation
  WHERE a.kind = 'deployment' AND a.known_on <= upto AND a.known_until > upto AND a.id BETWEEN first_id AND last_id;

CREATE VIEW organisation AS      -- those that have systems on the day, or that standing records name
  SELECT o.*, ifnull(s.systems, 0) AS systems, ifnull(s.in_use, 0) AS in_use, ifnull(s.lacking, 0) AS in_use_without_assessment,
    ifnull(p.records, 0) AS named_in, p.roles
  FROM directory o LEFT JOIN (
    SELECT organisation_id, count(*) AS systems, sum(status = 'IN_USE') AS in_use, sum(status = 'IN_USE' AND assessed <> 'yes') AS lacking
    FROM system GROUP BY organisation_id) s USING (organisation_id)
  LEFT JOIN (
    SELECT p.organisation AS organisation_id, count(DISTINCT p.id) AS records, group_concat(DISTINCT p.role) AS roles
    FROM as_of CROSS JOIN party p CROSS JOIN record_revision r ON r.id = p.id
    WHERE r.known_on <= upto AND r.known_until > upto AND r.operation <> 'WITHDRAW' AND p.id BETWEEN first_id AND last_id
    GROUP BY p.organisation) p USING (organisation_id)
  WHERE s.systems OR p.records;

CREATE VIEW known_change AS      -- like change, but by organisation and by the day since which it is known
  SELECT d.id, r.city, r.subject, r.name, o.organisation, o.organisation_id, o.organisation_kind, o.region,
    min(day, r.known_on) AS known_on, r.by_reading, d.shown AS effect, d.topic, d.field, d.old, d.new, r.reason
  FROM as_of CROSS JOIN difference d CROSS JOIN record_revision r ON r.id = d.id
  LEFT JOIN directory o ON o.organisation_id = r.organisation
  WHERE r.known_on <= upto AND d.shown NOT NULL AND d.id BETWEEN first_id AND last_id;

CREATE VIEW words AS             -- each revision's cells, of a city's own table or of a copied register; join it on id
  SELECT b.id, c.value ->> 'head' AS head, c.value ->> 'meaning' AS meaning, group_concat(c.value ->> 'value', '') AS value
  FROM body b, json_each(b.json, '$.words') c GROUP BY 1, 2, 3
  UNION ALL
  SELECT b.id, c.value ->> 'column', c.value ->> 'meaning', group_concat(c.value ->> 'value', ' ')
  FROM body b, json_each(b.json, '$.source.said') c WHERE c.value ->> 'meaning' <> '' AND c.value ->> 'value' <> '' GROUP BY 1, 2, 3;
