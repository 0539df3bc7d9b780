member: de-lindenhafen
kind: local_government
membership: full
names:
  de: Lindenhafen
  en: Lindenhafen
  uk: Лінденгафен
region: europe
population: 204800 (2025)
location: 54.0812 12.1104
responsible_roles:
  - privacy - Behördliche Datenschutzbeauftragte
  - cybersecurity - IT-Sicherheitsbeauftragte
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
status: in use since 2021-04
space: public_space
senses_people: incidentally
tech: [identifiable_image]
capabilities: [licence_plate_recognition]
autonomy: human_decides
impact: moderate
purpose: mobility - Parkgebühren ohne Ticket abrechnen.
vendor: Platewarden Inc. (US)
units: 8
sites:
  - Parkhaus Altstadt - 54.0819 12.1074
  - Parkhaus Werft - 54.0801 12.1069
  - Parkhaus Klinikum - 54.0804 12.1078
  - Parkhaus Bahnhof - 54.0822 12.1105
review_on: 2028-01-09
data:
  - use: car-parks-data
    name:
      de: Kennzeichen
      en: Car park plates
    summary: Kennzeichen und Uhrzeit, ohne Bild der Insassen.
    categories: [VehicalLicenseNumber, Location]
    from: sensor, by government
    keeps:
      - what:
          de: Kennzeichen
          en: car park plates
        identifiability: identifiable
        mode: fixed
        duration: 24 hours
    special_category: no
    purpose: mobility
    legal_basis: public_interest, Datensatzung der Stadt § 3
    architecture: government_central
    decides: assistive
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police: conditional, normal_times, court_order, legal_obligation, Datensatzung der Stadt § 9
    rights: [access, correction, object]
    refusal: alternative_offered
assessment:
  nickname: car-parks-pia
  kind: DPIA
  completed: 2025-10-24
  valid_until: 2028-10-18
  assessor: Prüfstelle Nordlicht GmbH (DE), external
  lifecycle: all
  criteria:
    - Es gibt kein milderes Mittel - met
    - Die Löschung läuft automatisch - met
  asked: [residents 2025-09-19, legal_expert 2025-10-10]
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
status: in use since 2019-09
space: public_space
senses_people: yes
tech: [video_camera, identifiable_video]
autonomy: human_decides
impact: moderate
purpose: safety_security - Überfälle im Tunnel aufklären.
vendor: Oogmaat Systemen BV (NL)
units: 4
sites:
  - Nordtreppe - 54.0776 12.1169
  - Südtreppe - 54.0776 12.1160
  - Aufzug - 54.0808 12.1186
  - Tunnelmitte - 54.0785 12.1197
review_on: 2028-01-09
data:
  - use: underpass-data
    name:
      de: Tunnelvideo
      en: Underpass video
    summary: Video ohne Ton, das nur nach einer Anzeige geöffnet wird.
    categories: [Picture, CurrentLocation]
    from: sensor, by government
    keeps:
      - what:
          de: Tunnelvideo
          en: underpass video
        identifiability: identifiable
        mode: fixed
        duration: 7 days
    special_category: no
    purpose: safety_security
    legal_basis: public_interest, Datensatzung der Stadt § 3
    architecture: government_central
    decides: none
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police: conditional, normal_times, court_order, legal_obligation, Datensatzung der Stadt § 9
    rights: [access, correction, object]
    refusal: not_possible
assessment:
  nickname: underpass-pia
  kind: DPIA
  completed: 2025-11-11
  valid_until: 2028-11-05
  assessor: Prüfstelle Nordlicht GmbH (DE), external
  lifecycle: all
  criteria:
    - Es gibt kein milderes Mittel - met
    - Die Löschung läuft automatisch - met
  asked: [residents 2025-10-07, legal_expert 2025-10-28]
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
status: in use since 2022-06
space: public_space
senses_people: no
tech: [ultrasonic_level_sensor]
impact: low
purpose: fire_emergency - Vor Sturmfluten warnen.
vendor: Delta Meetkast BV (NL)
units: 11
sites:
  - Alter Hafen - 54.0812 12.1090
  - Mühlenschleuse - 54.0816 12.1079
  - Fischerkai - 54.0798 12.1069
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
status: in use since 2021
channels:
  - web https://lindenhafen.example/register-address - de, en, uk - WCAG_2_1_AA
  - counter Bürgeramt am Markt - de
offline_alternative: yes
identity_needed: yes
data:
  - use: register-address-data
    name:
      de: Meldedaten
      en: Registration data
    summary: Name, Geburtsdatum und Anschrift.
    categories: [Name, BirthDate, PhysicalAddress]
    from: data_subject, by government
    keeps:
      - what:
          de: Meldedaten
          en: registration data
        identifiability: identifiable
        mode: fixed
        duration: 5 years
    special_category: no
    purpose: ServiceProvision
    legal_basis: public_interest, Datensatzung der Stadt § 3
    architecture: government_central
    decides: none
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police: none
    rights: [access, correction, object]
    refusal: service_limited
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
status: in use since 2018
channels:
  - web https://lindenhafen.example/nursery - de, en, uk - WCAG_2_1_AA
  - counter Bürgeramt am Markt - de
offline_alternative: yes
identity_needed: no
---
pledge: adopt_policy open_data
nickname: source-code
text:
  de: Wir veröffentlichen den Quelltext aller eigenen Programme.
  en: We will publish the source code of all our own software.
state: planned
due: 2027-06-30
consequence: city, publication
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
status: in use since 2022
channels:
  - web https://lindenhafen.example/housing-benefit - de, en, uk - WCAG_2_1_AA
  - counter Bürgeramt am Markt - de
offline_alternative: yes
identity_needed: yes
data:
  - use: housing-benefit-data
    name:
      de: Wohngeldakten
      en: Benefit files
    summary: Einkommen, Miete und Haushalt.
    categories: [Name, Income, BankAccount]
    from: data_subject, by government
    keeps:
      - what:
          de: Wohngeldakten
          en: benefit files
        identifiability: identifiable
        mode: fixed
        duration: 6 years
    special_category: no
    purpose: ServiceProvision
    legal_basis: public_interest, Datensatzung der Stadt § 3
    architecture: government_central
    decides: none
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police: none
    rights: [access, correction, object]
    refusal: service_limited
