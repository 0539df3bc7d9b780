record: deployment
operation: PUBLISH
provenance: CITY_OWN
body:
  language: nl
  nickname: plaza-cameras
  deployment:
    name:
      texts:
        - lang: nl
          value: "Camera's Marktplein"
        - lang: en
          value: "Market Square cameras"
    summary:
      texts:
        - lang: nl
          value: "Twaalf vaste camera's. Gezichten worden in de camera zelf vervaagd."
    type: DEPLOYMENT_TYPE_CAMERA_SYSTEM
    sectors:
      - SECTOR_SAFETY_RESILIENCE_INFRASTRUCTURE
    status: STATUS_IN_USE
    starts_on: "2026-12-14"
    space: SPACE_PUBLIC_SPACE
    senses_people: SENSES_PEOPLE_YES
    tech:
      - scheme: SCHEME_DTPR_DEVICE_TECH
        code: video_camera
      - scheme: SCHEME_DTPR_DEVICE_TECH
        code: de_identified_video
    impact_class: IMPACT_CLASS_MODERATE
    purpose:
      - scheme: SCHEME_DTPR_PURPOSE
        code: safety_security
    purpose_text:
      texts:
        - lang: nl
          value: "Terugkijken na een incident"
    units: 12
    sites:
      - point:
          latitude_e7: 523701000
          longitude_e7: 49001000
        label: "1 Marktplein NO"
    parties:
      - name: "Zicht Systemen BV"
        role: PARTY_ROLE_VENDOR
        country: NL
      - name: "Gemeente Kanaalstad, afdeling Openbare Ruimte"
        role: PARTY_ROLE_ACCOUNTABLE
        country: NL
        contact: "privacy@kanaalstad.example"
    data_uses:
      - plaza-video
    assessments:
      - plaza-pia
---
record: data_use
operation: PUBLISH
provenance: CITY_OWN
body:
  language: nl
  nickname: plaza-video
  data_use:
    name:
      texts:
        - lang: nl
          value: "Vervaagd beeld Marktplein"
    summary:
      texts:
        - lang: nl
          value: "Beeld van het plein, gezichten vervaagd voor opslag."
    categories:
      - scheme: SCHEME_DPV_PD
        code: Picture
    identifiability: IDENTIFIABILITY_IDENTIFIABLE
    special_category: false
    collected_by: COLLECTED_BY_GOVERNMENT
    source: DATA_SOURCE_SENSOR
    purposes:
      - term:
          scheme: SCHEME_DTPR_PURPOSE
          code: safety_security
        text:
          texts:
            - lang: nl
              value: "Terugkijken na een incident"
    legal_basis:
      - term:
          scheme: SCHEME_DPV_LEGAL_BASIS
          code: OfficialAuthorityOfController
        jurisdiction: NL
        citation: "Gemeentewet art. 151c"
    retention:
      - what:
          texts:
            - lang: nl
              value: "raw image"
        identifiability: IDENTIFIABILITY_IDENTIFIABLE
        mode: RETENTION_MODE_NOT_RETAINED
      - what:
          texts:
            - lang: nl
              value: "blurred video"
        identifiability: IDENTIFIABILITY_DE_IDENTIFIED
        mode: RETENTION_MODE_FIXED
        duration: P28D
    storage:
      - country: NL
        where: STORAGE_WHERE_CITY_CLOUD
    government_access:
      mode: ACCESS_MODE_CONDITIONAL
      levels:
        - GOVERNMENT_LEVEL_LAW_ENFORCEMENT
      circumstances: CIRCUMSTANCES_NORMAL_TIMES
      legal_basis:
        term:
          scheme: SCHEME_DPV_LEGAL_BASIS
          code: LegalObligation
        jurisdiction: NL
        citation: "Wetboek van Strafvordering art. 126nda"
      authorisation: AUTHORISATION_STATUTORY_REQUEST
    architecture: ARCHITECTURE_ON_DEVICE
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
          code: right_object
        contact: "privacy@kanaalstad.example"
    refusal:
      consequence: REFUSAL_CONSEQUENCE_NOT_POSSIBLE
      text:
        texts:
          - lang: nl
            value: "Het plein is te vermijden via de Kerkstraat, 80 m, zonder camera."
    automated_decision: AUTOMATED_DECISION_NONE
---
record: assessment
operation: PUBLISH
provenance: CITY_OWN
files:
  - name: plaza-pia.pdf
    sha256: c924fa1bd57ae194aa41ce771b516bb0ab8f076746c9fde410766e272a902510
    size: 37
body:
  language: nl
  nickname: plaza-pia
  assessment:
    kind: ASSESSMENT_KIND_PIA
    state: ASSESSMENT_STATE_COMPLETED
    completed_on: "2026-11-16"
    lifecycle:
      - LIFECYCLE_STAGE_COLLECTION
      - LIFECYCLE_STAGE_TRANSFER
      - LIFECYCLE_STAGE_STORAGE
      - LIFECYCLE_STAGE_USE
      - LIFECYCLE_STAGE_SHARING
      - LIFECYCLE_STAGE_DELETION
    assessor:
      party:
        name: "Privacy Advies Noord BV"
        role: PARTY_ROLE_AUDITOR
      independence: INDEPENDENCE_EXTERNAL
    criteria:
      - text:
          texts:
            - lang: nl
              value: "Noodzaak aangetoond"
        result: CRITERION_RESULT_MET
      - text:
          texts:
            - lang: nl
              value: "Vervaging niet omkeerbaar"
        result: CRITERION_RESULT_MET
      - text:
          texts:
            - lang: nl
              value: "Borden geplaatst voor de start"
        result: CRITERION_RESULT_PARTLY
    risks:
      - harm:
          scheme: SCHEME_DTPR_HARM
          code: civil_liberties_harm
        text:
          texts:
            - lang: nl
              value: "beeld onvervaagd gelekt"
        likelihood: 2
        severity: 4
        mitigation:
          texts:
            - lang: nl
              value: "vervaging in de camera, sleutel vernietigd"
        residual: 1
    consulted:
      - group: STAKEHOLDER_GROUP_RESIDENTS
        held_on: "2026-09-10"
      - group: STAKEHOLDER_GROUP_LEGAL_EXPERT
        held_on: "2026-09-17"
      - group: STAKEHOLDER_GROUP_PERSONS_WITH_DISABILITIES
        held_on: "2026-09-24"
    outcome: ASSESSMENT_OUTCOME_RISKS_MITIGATED
    recommendation: RECOMMENDATION_CONTINUE
    public_summary:
      texts:
        - lang: nl
          value: "Wij vervagen gezichten in de camera. Het restrisico is klein. Bewoners vroegen om borden; die komen er."
    report:
      title: plaza-pia.pdf
      sha256: "yST6G9V64ZSqQc53G1FrsKuPB2dGyf3kEHZuJyqQJRA="
      media_type: application/pdf
      size: 37
