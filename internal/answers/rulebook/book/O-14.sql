-- Title: Make services accessible
-- Rule: A digital service meets an accessibility standard, and people can also use it offline.
-- Principle: 5
-- Weight: 2
-- Source: G20 Global Smart Cities Alliance: Smart Cities for All

SELECT s.city, s.subject AS about,
  iif(s.offline_alternative AND sum(c.value ->> 'accessibility' <> 'ACCESSIBILITY_UNKNOWN'), 'MET', 'NOT_MET') AS verdict,
  NULL AS due_on, s.id AS because
FROM live_service s CROSS JOIN body b ON b.id = s.id, json_each(b.json, '$.service.channels') c
WHERE c.value ->> 'kind' NOT IN ('CHANNEL_KIND_PHONE', 'CHANNEL_KIND_COUNTER', 'CHANNEL_KIND_POST')
GROUP BY s.id;

/* Cases

# Both parts are needed. A service at a counter alone is not judged.
svc/1 {offline_alternative: true, channels: [{kind: WEB, accessibility: WCAG_2_2_AA}]}
svc/2 {offline_alternative: true, channels: [{kind: WEB}]}
svc/3 {channels: [{kind: APP, accessibility: EN_301_549}]}
svc/4 {channels: [{kind: COUNTER}]}
= svc/1 MET
= svc/2 NOT_MET
= svc/3 NOT_MET
*/
