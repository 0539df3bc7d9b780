# Scan cars that read number plates, run by a company for the city.
deployment: scanauto
name: {nl: Scanauto's betaald parkeren, en: Parking scan cars}
summary:
  nl: Twee elektrische auto's lezen kentekens en vragen of er betaald is. Een mens legt de naheffing op.
  en: Two electric cars read number plates and ask whether parking was paid. A person imposes the fine.
type: camera_system
sectors: [mobility_delivery, city_management]
status: in use
starts_on: 2022-09
space: public_space
senses_people: incidentally
tech: [vehicle_mounted_camera, identifiable_image, gps]
capabilities: [licence_plate_recognition, parking_enforcement_scanning]
autonomy: human_decides
impact: moderate
purpose: enforcement
purpose_text: Nagaan of voor een plek op straat parkeerbelasting is betaald.
human_oversight: Een parkeercontroleur beoordeelt elke foto voordat een naheffing uitgaat.
appeal: Bezwaar binnen zes weken bij de heffingsambtenaar, ook op papier en aan de balie.
accountable: Gemeente Kanaalstad, afdeling Belastingen
parties:
  - role: operator
    name: Kadeklok Parkeerbeheer BV
    country: NL
units: 2
sites:
  - label: Betaald-parkerengebied binnen de Singels
    mobile: yes
    precision: district
    area:
      corners:
        - latitude: 52.1142
          longitude: 4.5988
        - latitude: 52.1142
          longitude: 4.6187
        - latitude: 52.1231
          longitude: 4.6187
        - latitude: 52.1231
          longitude: 4.5988
public_page: https://kanaalstad.example/parkeren/scanauto
review_on: 2027-09-01
data:
  - use: kentekenscans
    name: {nl: Kentekenscans, en: Number plate scans}
    summary:
      nl: Kenteken, plaats, tijd en een foto, alleen bewaard als er niet betaald lijkt te zijn.
      en: Number plate, place, time and a photo, kept only where nothing seems to have been paid.
    categories: [VehicalLicenseNumber, Location, Picture]
    source: sensor
    collected_by: company
    keeps:
      - what: scan van een betaalde plek
        identifiability: identifiable
        mode: not_retained
      - what: scan zonder betaling
        identifiability: identifiable
        mode: fixed
        duration: 13 weeks
        citation: Algemene wet inzake rijksbelastingen art. 22j
      - what: tellingen per straat
        identifiability: none
        mode: fixed
        duration: 3 years
    special_category: no
    subjects: [Citizen, Visitor]
    purpose:
      term: enforcement
      text: Naheffen van parkeerbelasting.
    legal_basis:
      term: official_authority
      citation: Gemeentewet art. 225
    stored:
      where: third_party_cloud
      country: NL
      operator: Kadeklok Parkeerbeheer BV
    architecture: single_operator
    decides: assistive
    safeguards: [EncryptionInTransfer, Pseudonymisation, DataProcessingAgreement]
    recipients:
      - party:
          role: data_processor
          name: Kadeklok Parkeerbeheer BV
          country: NL
        purpose: enforcement
    police:
      mode: conditional
      circumstances: normal_times
      authorisation: statutory_request
      legal_basis:
        term: legal_obligation
        citation: Wetboek van Strafvordering art. 126nda
    rights:
      - access
      - correction
      - term: contest
        how: Bezwaar binnen zes weken, zonder kosten.
    refusal:
      consequence: penalty
      citation: Gemeentewet art. 234
      text: Wie niet betaalt krijgt een naheffing; wie niet gescand wil worden parkeert in een garage.
assessment:
  nickname: scanauto-dpia
  kind: DPIA
  completed: 2023-12-04
  valid_until: 2026-12-01
  assessor:
    party:
      name: Gemeente Kanaalstad, Functionaris gegevensbescherming
      role: auditor
    independence: other_office
  lifecycle: [collection, transfer, storage, use, deletion]
  criteria:
    - text: Foto's tonen alleen het voertuig
      result: met
    - text: De leverancier bewaart niets zelf
      result: met
    - text: Bewoners met een vergunning worden niet opgeslagen
      result: met
  risks:
    - harm: financial_harm
      text: een bekeurde auto was geladen of gelost
      likelihood: 3
      severity: 2
      mitigation: een controleur bekijkt drie foto's met tijdsverschil
      residual: 1
    - harm: civil_liberties_harm
      text: scans vormen een volgspoor
      likelihood: 2
      severity: 5
      mitigation: betaalde scans worden binnen een minuut gewist
      residual: 2
  asked:
    - group: residents
      held_on: 2022-05-11
    - group: legal_expert
      held_on: 2022-05-19
  outcome: risks_mitigated
  recommendation: continue
  public_summary:
    nl: Een scan van een betaalde plek verdwijnt binnen een minuut. Wat blijft, ziet een mens voordat iemand een naheffing krijgt. Deze beoordeling geldt voor beperkte tijd.
    en: A scan of a paid place is gone within a minute. What stays is seen by a person before anyone is fined. This assessment is valid for a limited time.
    tr: Ödenmiş bir yerin taraması bir dakika içinde silinir. Kalanlar, ceza kesilmeden önce bir insan tarafından görülür. Bu değerlendirme sınırlı bir süre için geçerlidir.
    ar: يُمحى مسح المكان المدفوع خلال دقيقة. وما يبقى يراه إنسان قبل فرض أي غرامة. هذا التقييم صالح لمدة محدودة.
