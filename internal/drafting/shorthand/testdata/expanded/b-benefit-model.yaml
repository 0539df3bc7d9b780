record: deployment
operation: PUBLISH
provenance: CITY_OWN
body:
  language: nl
  source_id: "nl-algoritmeregister:11136893"
  nickname: benefit-risk-model
  deployment:
    name:
      texts:
        - lang: nl
          value: "Risicomodel bijstand"
    summary:
      texts:
        - lang: nl
          value: "Rangschikt dossiers voor heronderzoek. Een medewerker beslist."
    type: DEPLOYMENT_TYPE_ALGORITHM_OR_AI
    sectors:
      - SECTOR_SOCIAL_CARE
    status: STATUS_IN_USE
    starts_on: "2021-05"
    space: SPACE_NONE
    senses_people: SENSES_PEOPLE_NO
    impact_class: IMPACT_CLASS_HIGH
    purpose:
      - scheme: SCHEME_DPV_PURPOSE
        code: FraudPreventionAndDetection
    purpose_text:
      texts:
        - lang: nl
          value: "Dossiers kiezen voor heronderzoek"
    parties:
      - name: "Gemeente Kanaalstad, afdeling Openbare Ruimte"
        role: PARTY_ROLE_ACCOUNTABLE
        country: NL
        contact: "privacy@kanaalstad.example"
    data_uses:
      - benefit-files
    exemption:
      ground: EXEMPTION_GROUND_NOT_YET_ASSESSED
      review_on: "2027-02-01"
---
record: data_use
operation: PUBLISH
provenance: CITY_OWN
body:
  language: nl
  nickname: benefit-files
  data_use:
    name:
      texts:
        - lang: nl
          value: Bijstandsdossiers
    summary:
      texts:
        - lang: nl
          value: "Inkomen, woonsituatie en eerdere besluiten."
    categories:
      - scheme: SCHEME_DPV_PD
        code: Income
      - scheme: SCHEME_DPV_PD
        code: HomeLocation
    identifiability: IDENTIFIABILITY_IDENTIFIABLE
    special_category: false
    collected_by: COLLECTED_BY_GOVERNMENT
    source: DATA_SOURCE_CONTROLLER_RECORDS
    purposes:
      - term:
          scheme: SCHEME_DPV_PURPOSE
          code: FraudPreventionAndDetection
        text:
          texts:
            - lang: nl
              value: "Dossiers kiezen voor heronderzoek"
    legal_basis:
      - term:
          scheme: SCHEME_DPV_LEGAL_BASIS
          code: LegalObligation
        jurisdiction: NL
        citation: "Participatiewet art. 53a"
    retention:
      - what:
          texts:
            - lang: nl
              value: "case file"
        identifiability: IDENTIFIABILITY_IDENTIFIABLE
        mode: RETENTION_MODE_FIXED
        duration: P5Y
    storage:
      - country: NL
        where: STORAGE_WHERE_CITY_CLOUD
    government_access:
      mode: ACCESS_MODE_NONE
      levels:
        - GOVERNMENT_LEVEL_LAW_ENFORCEMENT
    architecture: ARCHITECTURE_GOVERNMENT_CENTRAL
    rights:
      - term:
          scheme: SCHEME_DTPR_RIGHT
          code: right_access
        contact: "privacy@kanaalstad.example"
      - term:
          scheme: SCHEME_DTPR_RIGHT
          code: right_correction
        contact: "privacy@kanaalstad.example"
      - term:
          scheme: SCHEME_DTPR_RIGHT
          code: right_contest
        contact: "privacy@kanaalstad.example"
    automated_decision: AUTOMATED_DECISION_ASSISTIVE
