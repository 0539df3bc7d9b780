record: service
operation: PUBLISH
provenance: CITY_OWN
body:
  language: nl
  nickname: birth-registration
  service:
    name:
      texts:
        - lang: nl
          value: "Aangifte geboorte"
    summary:
      texts:
        - lang: nl
          value: "Een kind aangeven binnen drie dagen."
    life_event: LIFE_EVENT_BIRTH
    sectors:
      - SECTOR_CIVIL_STATUS
    competent_body:
      name: "Gemeente Kanaalstad, afdeling Openbare Ruimte"
      role: PARTY_ROLE_ACCOUNTABLE
      country: NL
      contact: "privacy@kanaalstad.example"
    channels:
      - kind: CHANNEL_KIND_WEB
        url: "https://kanaalstad.example/geboorte"
        languages:
          - nl
          - en
        accessibility: ACCESSIBILITY_WCAG_2_2_AA
      - kind: CHANNEL_KIND_COUNTER
        place:
          texts:
            - lang: nl
              value: Stadhuis
        languages:
          - nl
    identity_needed: false
    offline_alternative: true
    status: STATUS_IN_USE
    starts_on: "2019-01"
