record: unresolved
operation: AMEND
target: plaza-video
effective_on: "2027-03-01"
provenance: CITY_OWN
changes:
  - action: set
    path: "keeps[blurred video]"
    value: "60 days"
body:
  language: nl
  reason:
    texts:
      - lang: nl
        value: "Aangiften komen gemiddeld na vijf weken binnen."
