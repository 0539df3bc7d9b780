# In use without an assessment, and said so: accepted, and shown as owed.
deployment: drukteteller
name: {nl: Druktemeting Kadefestival, en: Quay festival crowd counter}
summary:
  nl: Zestien kastjes tellen telefoons die wifi zoeken, om de kade op tijd te sluiten. Adressen worden versleuteld.
  en: Sixteen boxes count phones that look for Wi-Fi, so that the quay is closed in time. Addresses are scrambled.
type: sensor_network
sector: safety_resilience_infrastructure
status: in use since 2024-06
space: public_space
senses_people: yes
tech: [identifiable_wifi_sensor]
capabilities: [wifi_tracking, crowd_counting]
autonomy: human_executes
impact: moderate
affected:
  - Visitor, subject
  - Child, bystander, vulnerable
purpose: safety_security - Verdringing bij het water voorkomen tijdens evenementen.
alternatives_considered: Tellen met mensen en hekken kan bij drie toegangen; de kade heeft er elf.
vendor: Stroomtel BV (BE)
units: 16
sites: drukteteller.csv
signage: other https://kanaalstad.example/borden/drukte
data:
  - use: wifi-tellingen
    name: {nl: Wifi-tellingen, en: Wi-Fi counts}
    summary: Versleutelde toestelnummers per kastje en minuut, daarna alleen aantallen.
    categories: [MACAddress, CurrentLocation, movement_pattern]
    from: sensor, by government
    keeps:
      - toestelnummer in het kastje - identifiable - none
      - versleuteld toestelnummer - pseudonymous - 24 hours
      - aantallen per minuut - none - 5 years
    special_category: no
    subjects: [Visitor, Citizen]
    purpose: safety_security - Aantal mensen per kadevak schatten.
    legal_basis: official_authority, Gemeentewet art. 172
    architecture: government_central
    decides: assistive
    safeguards: [MonotonicCounterPseudonymisation, DataDeletionPolicy]
    government_access:
      mode: conditional
      levels: [law_enforcement, municipal]
      circumstances: crisis_only
      authorisation: court_order
      legal_basis: legal_obligation, Wetboek van Strafvordering art. 126ng
      crisis_trigger: Een noodbevel van de burgemeester bij verdringing of een val in het water.
    rights: [access, object]
    refusal: alternative_offered - Zet wifi en bluetooth uit of gebruik de ingang aan de Lange Lijnbaan, waar een mens telt.
assessment: owed by 2027-03-31
