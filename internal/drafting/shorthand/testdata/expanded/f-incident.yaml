record: notice
operation: PUBLISH
provenance: CITY_OWN
body:
  language: nl
  notice:
    type: NOTICE_TYPE_INCIDENT
    about:
      - plaza-video
    discovered_on: "2026-12-20"
    reported_to: "Autoriteit Persoonsgegevens"
    text:
      texts:
        - lang: nl
          value: "Twee uur onvervaagd beeld stond open voor een leverancier."
    incident_kinds:
      - INCIDENT_KIND_CONFIDENTIALITY
    incident_status: INCIDENT_STATUS_MITIGATED
    people_affected: PEOPLE_BAND_100_1000
