record: commitment
operation: PUBLISH
provenance: CITY_OWN
body:
  language: nl
  commitment:
    kind: COMMITMENT_KIND_NEGATIVE_STATEMENT
    negative:
      term:
        scheme: SCHEME_DPV_AI
        code: FaceRecognition
      since: "2026-01-01"
      until: "2026-12-31"
---
record: commitment
operation: PUBLISH
provenance: CITY_OWN
body:
  language: nl
  commitment:
    kind: COMMITMENT_KIND_NEGATIVE_STATEMENT
    negative:
      term:
        scheme: SCHEME_LOCAL
        code: licence_plate_recognition
      since: "2026-01-01"
      until: "2026-12-31"
---
record: commitment
operation: PUBLISH
provenance: CITY_OWN
body:
  language: nl
  commitment:
    kind: COMMITMENT_KIND_NEGATIVE_STATEMENT
    negative:
      term:
        scheme: SCHEME_LOCAL
        code: predictive_policing
      since: "2026-01-01"
      until: "2026-12-31"
---
record: commitment
operation: PUBLISH
provenance: CITY_OWN
body:
  language: nl
  commitment:
    kind: COMMITMENT_KIND_NEGATIVE_STATEMENT
    negative:
      term:
        scheme: SCHEME_LOCAL
        code: wifi_tracking
      since: "2026-01-01"
      until: "2026-12-31"
