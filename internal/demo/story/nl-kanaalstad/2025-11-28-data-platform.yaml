deployment: stadsdataplatform
name: {nl: Stadsdataplatform, en: City data platform}
summary:
  nl: Eén plek voor metingen van stad, waterschap en vervoerder. Geen gegevens over personen.
  en: One place for measurements of city, water board and carrier. No data about people.
type: data_platform
sector: city_management
status: in use since 2024-10-01
space: online
senses_people: no
tech: []
impact: low
purpose: planning_decision_making - Met dezelfde cijfers werken, binnen en buiten het stadhuis.
parties:
  - operator Waterschap Beneden-Delta (NL)
  - operator Vervoersregio Deltamond (NL)
source_code: https://kanaalstad.example/broncode/dataplatform
public_page: https://kanaalstad.example/data
data:
  - use: platform-reeksen
    name: {nl: Meetreeksen, en: Series of measurements}
    summary: Lucht, geluid, waterstand, verkeer en stroom, per kwartier en per buurt.
    categories: [NonPersonalData]
    from: controller_records, by government
    keeps: [reeksen per kwartier - none - endless]
    special_category: no
    purpose: planning_decision_making - Beleid, onderzoek en hergebruik door iedereen.
    stored:
      - city_cloud NL, Gemeente Kanaalstad
      - shared_governance NL, Waterschap Beneden-Delta
    architecture: decentralised_multi_operator
    decides: none
    safeguards: [DataQualityManagement, MetadataManagement]
