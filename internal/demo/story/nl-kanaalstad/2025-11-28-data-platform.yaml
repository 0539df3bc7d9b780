deployment: stadsdataplatform
name: {nl: Stadsdataplatform, en: City data platform}
summary:
  nl: Eén plek voor metingen van stad, waterschap en vervoerder. Geen gegevens over personen.
  en: One place for measurements of city, water board and carrier. No data about people.
type: data_platform
sector: city_management
status: in use
starts_on: 2024-10-01
space: online
senses_people: no
tech: []
impact: low
purpose: planning_decision_making
purpose_text: Met dezelfde cijfers werken, binnen en buiten het stadhuis.
parties:
  - role: operator
    name: Waterschap Beneden-Delta
    country: NL
  - role: operator
    name: Vervoersregio Deltamond
    country: NL
source_code: https://kanaalstad.example/broncode/dataplatform
public_page: https://kanaalstad.example/data
data:
  - use: platform-reeksen
    name: {nl: Meetreeksen, en: Series of measurements}
    summary: Lucht, geluid, waterstand, verkeer en stroom, per kwartier en per buurt.
    categories: [NonPersonalData]
    source: controller_records
    collected_by: government
    keeps:
      - what: reeksen per kwartier
        identifiability: none
        mode: endless
    special_category: no
    purpose:
      term: planning_decision_making
      text: Beleid, onderzoek en hergebruik door iedereen.
    stored:
      - where: city_cloud
        country: NL
        operator: Gemeente Kanaalstad
      - where: shared_governance
        country: NL
        operator: Waterschap Beneden-Delta
    architecture: decentralised_multi_operator
    decides: none
    safeguards: [DataQualityManagement, MetadataManagement]
