record: commitment
operation: PUBLISH
provenance: CITY_OWN
body:
  language: nl
  commitment:
    kind: COMMITMENT_KIND_ADOPT_POLICY
    target:
      scheme: SCHEME_GSCA_POLICY
      code: privacy_impact_assessment
    text:
      texts:
        - lang: nl
          value: "De gemeente beoordeelt elke nieuwe sensor voor plaatsing."
    due_on: "2027-07-01"
    consequences:
      - for: CONSEQUENCE_FOR_STAFF
        kind: CONSEQUENCE_KIND_PUBLICATION
        text:
          texts:
            - lang: nl
              value: "De raad krijgt de lijst van ontbrekende PIA's."
