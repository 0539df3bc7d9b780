# Scan cars that read number plates, run by a company for the city.
deployment: scanauto
name: {nl: Scanauto's betaald parkeren, en: Parking scan cars}
summary:
  nl: Twee elektrische auto's lezen kentekens en vragen of er betaald is. Een mens legt de naheffing op.
  en: Two electric cars read number plates and ask whether parking was paid. A person imposes the fine.
type: camera_system
sectors: [mobility_delivery, city_management]
status: in use since 2022-09
space: public_space
senses_people: incidentally
tech: [vehicle_mounted_camera, identifiable_image, gps]
capabilities: [licence_plate_recognition, parking_enforcement_scanning]
autonomy: human_decides
impact: moderate
purpose: enforcement - Nagaan of voor een plek op straat parkeerbelasting is betaald.
human_oversight: Een parkeercontroleur beoordeelt elke foto voordat een naheffing uitgaat.
appeal: Bezwaar binnen zes weken bij de heffingsambtenaar, ook op papier en aan de balie.
accountable: Gemeente Kanaalstad, afdeling Belastingen
parties:
  - operator Kadeklok Parkeerbeheer BV (NL)
units: 2
sites:
  - label: Betaald-parkerengebied binnen de Singels
    mobile: yes
    precision: district
    area:
      corners: [52.1142 4.5988, 52.1142 4.6187, 52.1231 4.6187, 52.1231 4.5988]
public_page: https://kanaalstad.example/parkeren/scanauto
review_on: 2027-09-01
data:
  - use: kentekenscans
    name: {nl: Kentekenscans, en: Number plate scans}
    summary:
      nl: Kenteken, plaats, tijd en een foto, alleen bewaard als er niet betaald lijkt te zijn.
      en: Number plate, place, time and a photo, kept only where nothing seems to have been paid.
    categories: [VehicalLicenseNumber, Location, Picture]
    from: sensor, by company
    keeps:
      - scan van een betaalde plek - identifiable - none
      - scan zonder betaling - identifiable - 13 weeks, Algemene wet inzake rijksbelastingen art. 22j
      - tellingen per straat - none - 3 years
    special_category: no
    subjects: [Citizen, Visitor]
    purpose: enforcement - Naheffen van parkeerbelasting.
    legal_basis: official_authority, Gemeentewet art. 225
    stored: third_party_cloud NL, Kadeklok Parkeerbeheer BV
    architecture: single_operator
    decides: assistive
    safeguards: [EncryptionInTransfer, Pseudonymisation, DataProcessingAgreement]
    recipients:
      - data_processor Kadeklok Parkeerbeheer BV (NL) - enforcement
    police: conditional, normal_times, statutory_request, legal_obligation, Wetboek van Strafvordering art. 126nda
    rights:
      - access
      - correction
      - contest - Bezwaar binnen zes weken, zonder kosten.
    refusal: penalty, Gemeentewet art. 234 - Wie niet betaalt krijgt een naheffing; wie niet gescand wil worden parkeert in een garage.
assessment:
  nickname: scanauto-dpia
  kind: DPIA
  completed: 2023-12-04
  valid_until: 2026-12-01
  assessor: Gemeente Kanaalstad, Functionaris gegevensbescherming, other_office
  lifecycle: [collection, transfer, storage, use, deletion]
  criteria:
    - Foto's tonen alleen het voertuig - met
    - De leverancier bewaart niets zelf - met
    - Bewoners met een vergunning worden niet opgeslagen - met
  risks:
    - financial_harm - een bekeurde auto was geladen of gelost - 3x2 - een controleur bekijkt drie foto's met tijdsverschil - 1
    - civil_liberties_harm - scans vormen een volgspoor - 2x5 - betaalde scans worden binnen een minuut gewist - 2
  asked: [residents 2022-05-11, legal_expert 2022-05-19]
  outcome: risks_mitigated
  recommendation: continue
  public_summary:
    nl: Een scan van een betaalde plek verdwijnt binnen een minuut. Wat blijft, ziet een mens voordat iemand een naheffing krijgt. Deze beoordeling is verlopen; een nieuwe is besteld.
    en: A scan of a paid place is gone within a minute. What stays is seen by a person before anyone is fined. This assessment has expired; a new one has been ordered.
    tr: Ödenmiş bir yerin taraması bir dakika içinde silinir. Kalanlar, ceza kesilmeden önce bir insan tarafından görülür. Bu değerlendirmenin süresi doldu; yenisi istendi.
    ar: يُمحى مسح المكان المدفوع خلال دقيقة. وما يبقى يراه إنسان قبل فرض أي غرامة. انتهت صلاحية هذا التقييم وطُلب تقييم جديد.
