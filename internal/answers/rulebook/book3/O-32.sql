-- Title: Give a yearly report
-- Rule: When the secretariat asks for the report of a year, the city publishes it by the date in the request.
-- Principle: 4
-- Weight: 3
-- Source: G20 Global Smart Cities Alliance: members give an account

-- A report dates from its record's first revision since the request or the year's end, whatever that said. So erasing it changes nothing.
WITH came AS (
  SELECT g.city, g.year, max(g.id) AS id, min(min(r.logged_on, day)) AS first_on
  FROM as_of, report_owed o JOIN given g USING (city, year) CROSS JOIN record_revision r ON r.subject = g.subject
  LEFT JOIN notice_fields f ON f.id = r.id
  WHERE r.operation != 'WITHDRAW' AND (r.logged_on >= min(asked_on, (g.year + 1) || '-01-01') OR f.report_year = g.year)
  GROUP BY g.city, g.year)
SELECT o.city, o.year AS about,
  CASE WHEN r.first_on <= o.due_on THEN 'MET'
       WHEN r.id IS NOT NULL       THEN 'NOT_MET'
       WHEN o.due_on >= day        THEN 'NOT_APPLICABLE'
       WHEN EXISTS (SELECT 1 FROM unreadable u WHERE u.city = o.city AND u.kind = 'notice' AND u.logged_on >= o.year || '-01-01')
                                   THEN 'UNKNOWN' -- it may be the report
       ELSE 'OVERDUE' END AS verdict,
  iif(r.first_on <= o.due_on, NULL, o.due_on) AS due_on, o.request || ifnull(',' || r.id, '') AS because
FROM as_of, report_owed o LEFT JOIN came r ON r.city = o.city AND r.year = o.year;

/* Cases

# None is owed for 2024, before the city joined. One came on its last day, and one is missing.
xx-secretariat/not/1 {type: REPORT_REQUEST, requested_year: 2024, due_on: 2026-03-31}
xx-secretariat/not/2 {type: REPORT_REQUEST, requested_year: 2025, due_on: 2026-03-31}
xx-secretariat/not/3 {type: REPORT_REQUEST, requested_year: 2026, due_on: 2026-11-13}
2026-03-31 not/1 {type: REPORT, report: {year: 2025}}
= 2025 MET
= 2026 OVERDUE 2026-11-13
*/
