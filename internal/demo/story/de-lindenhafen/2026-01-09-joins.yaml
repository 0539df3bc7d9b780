member: de-lindenhafen
kind: local_government
membership: full
names:
  de: Lindenhafen
  en: Lindenhafen
  uk: Лінденгафен
region: europe
population:
  count: 204800
  year: 2025
location:
  latitude: 54.0812
  longitude: 12.1104
responsible_roles:
  - scope: privacy
    title: Behördliche Datenschutzbeauftragte
  - scope: cybersecurity
    title: IT-Sicherheitsbeauftragte
languages: [de, en, uk]
website: https://lindenhafen.example
---
declares_none: [FaceRecognition, predictive_policing, wifi_tracking, unmanned_aircraft_system, gunshot_detection]
since: 2026-01-09
until: 2027-12-10
---
deployment: car-parks
name:
  de: Parkhausschranken
  en: Car park gates
  uk: Шлагбауми паркінгів
summary:
  de: Kameras an vier Parkhäusern lesen das Kennzeichen bei Ein- und Ausfahrt.
  en: Cameras at four car parks read the plate on the way in and out.
  uk: Камери чотирьох паркінгів зчитують номер під час в’їзду та виїзду.
type: camera_system
sector: mobility_delivery
status: in use
starts_on: 2021-04
space: public_space
senses_people: incidentally
tech: [identifiable_image]
capabilities: [licence_plate_recognition]
autonomy: human_decides
impact: moderate
purpose: mobility
purpose_text: Parkgebühren ohne Ticket abrechnen.
vendor:
  name: Platewarden Inc.
  country: US
units: 8
sites:
  - label: Parkhaus Altstadt
    point:
      latitude: 54.0819
      longitude: 12.1074
  - label: Parkhaus Werft
    point:
      latitude: 54.0801
      longitude: 12.1069
  - label: Parkhaus Klinikum
    point:
      latitude: 54.0804
      longitude: 12.1078
  - label: Parkhaus Bahnhof
    point:
      latitude: 54.0822
      longitude: 12.1105
review_on: 2028-01-09
data:
  - use: car-parks-data
    name:
      de: Kennzeichen
      en: Car park plates
    summary: Kennzeichen und Uhrzeit, ohne Bild der Insassen.
    categories: [VehicalLicenseNumber, Location]
    source: sensor
    collected_by: government
    keeps:
      - what:
          de: Kennzeichen
          en: car park plates
        identifiability: identifiable
        mode: fixed
        duration: 24 hours
    special_category: no
    purpose: mobility
    legal_basis:
      term: public_interest
      citation: Datensatzung der Stadt § 3
    architecture: government_central
    decides: assistive
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police:
      mode: conditional
      circumstances: normal_times
      authorisation: court_order
      legal_basis:
        term: legal_obligation
        citation: Datensatzung der Stadt § 9
    rights: [access, correction, object]
    refusal:
      consequence: alternative_offered
assessment:
  nickname: car-parks-pia
  kind: DPIA
  completed: 2025-10-24
  valid_until: 2028-10-18
  assessor:
    party:
      name: Prüfstelle Nordlicht GmbH
      role: auditor
      country: DE
    independence: external
  lifecycle: all
  criteria:
    - text: Es gibt kein milderes Mittel
      result: met
    - text: Die Löschung läuft automatisch
      result: met
  asked:
    - group: residents
      held_on: 2025-09-19
    - group: legal_expert
      held_on: 2025-10-10
  outcome: risks_mitigated
  recommendation: continue
  public_summary:
    de: Jedes Parkhaus behält eine Spur mit Papierticket.
    en: Every car park keeps one lane with paper tickets.
---
deployment: underpass
name:
  de: Kameras im Bahnhofstunnel
  en: Station underpass cameras
  uk: Камери в тунелі вокзалу
summary:
  de: Vier Kameras zeichnen von 22 bis 6 Uhr auf.
  en: Four cameras record from 22:00 to 06:00.
  uk: Чотири камери ведуть запис із 22:00 до 6:00.
type: camera_system
sector: safety_resilience_infrastructure
status: in use
starts_on: 2019-09
space: public_space
senses_people: yes
tech: [video_camera, identifiable_video]
autonomy: human_decides
impact: moderate
purpose: safety_security
purpose_text: Überfälle im Tunnel aufklären.
vendor:
  name: Oogmaat Systemen BV
  country: NL
units: 4
sites:
  - label: Nordtreppe
    point:
      latitude: 54.0776
      longitude: 12.1169
  - label: Südtreppe
    point:
      latitude: 54.0776
      longitude: 12.1160
  - label: Aufzug
    point:
      latitude: 54.0808
      longitude: 12.1186
  - label: Tunnelmitte
    point:
      latitude: 54.0785
      longitude: 12.1197
review_on: 2028-01-09
data:
  - use: underpass-data
    name:
      de: Tunnelvideo
      en: Underpass video
    summary: Video ohne Ton, das nur nach einer Anzeige geöffnet wird.
    categories: [Picture, CurrentLocation]
    source: sensor
    collected_by: government
    keeps:
      - what:
          de: Tunnelvideo
          en: underpass video
        identifiability: identifiable
        mode: fixed
        duration: 7 days
    special_category: no
    purpose: safety_security
    legal_basis:
      term: public_interest
      citation: Datensatzung der Stadt § 3
    architecture: government_central
    decides: none
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police:
      mode: conditional
      circumstances: normal_times
      authorisation: court_order
      legal_basis:
        term: legal_obligation
        citation: Datensatzung der Stadt § 9
    rights: [access, correction, object]
    refusal:
      consequence: not_possible
assessment:
  nickname: underpass-pia
  kind: DPIA
  completed: 2025-11-11
  valid_until: 2028-11-05
  assessor:
    party:
      name: Prüfstelle Nordlicht GmbH
      role: auditor
      country: DE
    independence: external
  lifecycle: all
  criteria:
    - text: Es gibt kein milderes Mittel
      result: met
    - text: Die Löschung läuft automatisch
      result: met
  asked:
    - group: residents
      held_on: 2025-10-07
    - group: legal_expert
      held_on: 2025-10-28
  outcome: risks_mitigated
  recommendation: continue
  public_summary:
    de: Tagsüber ist keine Aufzeichnung nötig.
    en: There is no need to record by day.
---
deployment: gauges
name:
  de: Pegelmesser
  en: Flood gauges
  uk: Датчики рівня води
summary:
  de: Elf Sensoren messen den Wasserstand im Hafen.
  en: Eleven sensors measure the water level in the harbour.
type: sensor_network
sector: environment
status: in use
starts_on: 2022-06
space: public_space
senses_people: no
tech: [ultrasonic_level_sensor]
impact: low
purpose: fire_emergency
purpose_text: Vor Sturmfluten warnen.
vendor:
  name: Delta Meetkast BV
  country: NL
units: 11
sites:
  - label: Alter Hafen
    point:
      latitude: 54.0812
      longitude: 12.1090
  - label: Mühlenschleuse
    point:
      latitude: 54.0816
      longitude: 12.1079
  - label: Fischerkai
    point:
      latitude: 54.0798
      longitude: 12.1069
---
service: register-address
name:
  de: Wohnsitz anmelden
  en: Register your address
  uk: Реєстрація місця проживання
summary:
  de: Melden Sie sich binnen zwei Wochen nach dem Einzug an.
  en: Register within two weeks of moving in.
  uk: Зареєструйтеся протягом двох тижнів після переїзду.
life_event: moving
sector: civil_status
status: in use
starts_on: 2021
channels:
  - kind: web
    url: https://lindenhafen.example/register-address
    languages: [de, en, uk]
    accessibility: WCAG_2_1_AA
  - kind: counter
    place: Bürgeramt am Markt
    languages: [de]
offline_alternative: yes
identity_needed: yes
data:
  - use: register-address-data
    name:
      de: Meldedaten
      en: Registration data
    summary: Name, Geburtsdatum und Anschrift.
    categories: [Name, BirthDate, PhysicalAddress]
    source: data_subject
    collected_by: government
    keeps:
      - what:
          de: Meldedaten
          en: registration data
        identifiability: identifiable
        mode: fixed
        duration: 5 years
    special_category: no
    purpose: ServiceProvision
    legal_basis:
      term: public_interest
      citation: Datensatzung der Stadt § 3
    architecture: government_central
    decides: none
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police: none
    rights: [access, correction, object]
    refusal:
      consequence: service_limited
---
service: nursery
name:
  de: Kitaplatz finden
  en: Find a nursery place
  uk: Пошук місця в дитячому садку
summary:
  de: Zeigt freie Plätze in allen Kitas.
  en: Shows free places in all nurseries.
  uk: Показує вільні місця в усіх садках.
life_event: education
sector: education_culture_tourism
status: in use
starts_on: 2018
channels:
  - kind: web
    url: https://lindenhafen.example/nursery
    languages: [de, en, uk]
    accessibility: WCAG_2_1_AA
  - kind: counter
    place: Bürgeramt am Markt
    languages: [de]
offline_alternative: yes
identity_needed: no
---
pledge: adopt_policy
target: open_data
nickname: source-code
text:
  de: Wir veröffentlichen den Quelltext aller eigenen Programme.
  en: We will publish the source code of all our own software.
state: planned
due: 2027-06-30
consequence:
  for: city
  kind: publication
---
service: housing-benefit
name:
  de: Wohngeld
  en: Housing benefit
  uk: Допомога на житло
summary:
  de: Ein Zuschuss zur Miete bei geringem Einkommen.
  en: Help with the rent if your income is low.
  uk: Допомога з орендною платою для людей із низьким доходом.
life_event: housing
sector: social_care
status: in use
starts_on: 2022
channels:
  - kind: web
    url: https://lindenhafen.example/housing-benefit
    languages: [de, en, uk]
    accessibility: WCAG_2_1_AA
  - kind: counter
    place: Bürgeramt am Markt
    languages: [de]
offline_alternative: yes
identity_needed: yes
data:
  - use: housing-benefit-data
    name:
      de: Wohngeldakten
      en: Benefit files
    summary: Einkommen, Miete und Haushalt.
    categories: [Name, Income, BankAccount]
    source: data_subject
    collected_by: government
    keeps:
      - what:
          de: Wohngeldakten
          en: benefit files
        identifiability: identifiable
        mode: fixed
        duration: 6 years
    special_category: no
    purpose: ServiceProvision
    legal_basis:
      term: public_interest
      citation: Datensatzung der Stadt § 3
    architecture: government_central
    decides: none
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police: none
    rights: [access, correction, object]
    refusal:
      consequence: service_limited
