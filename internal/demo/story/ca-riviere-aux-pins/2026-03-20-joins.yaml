member: ca-riviere-aux-pins
kind: local_government
membership: full
names:
  fr: Rivière-aux-Pins
  en: Rivière-aux-Pins
region: north_america
population:
  count: 71900
  year: 2025
location:
  latitude: 46.3612
  longitude: "-72.5804"
responsible_roles:
  - scope: privacy
    title: Responsable de l'accès à l'information
languages: [fr, en]
website: https://riviere-aux-pins.example
---
deployment: benefit-fraud
name:
  fr: Modèle de détection des fraudes
  en: Benefit fraud model
summary:
  fr: Attribue une cote de risque à chaque demande d'aide au logement.
  en: Gives each application for housing aid a risk score.
type: algorithm_or_ai
sector: social_care
status: in use
starts_on: 2024-10
space: none
senses_people: no
capabilities: [fraud_risk_scoring]
autonomy: human_decides
impact: high
purpose: FraudPreventionAndDetection
purpose_text: Choisir les dossiers à vérifier.
vendor:
  name: Scoreleaf Decisions Inc.
  country: CA
review_on: 2028-03-19
data:
  - use: benefit-fraud-data
    name:
      fr: Cotes de risque
      en: Risk scores
    summary: Revenu, composition du ménage et demandes antérieures.
    categories: [Income, FamilyStructure, benefit_history]
    source: controller_records
    collected_by: government
    keeps:
      - what:
          fr: cotes de risque
          en: risk scores
        identifiability: identifiable
        mode: fixed
        duration: 2 years
    special_category: no
    purpose: FraudPreventionAndDetection
    legal_basis:
      term: public_interest
      citation: Règlement municipal 1182, art. 4
    architecture: government_central
    decides: assistive
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police: none
    rights: [access, correction, object]
    refusal:
      consequence: not_possible
exemption:
  ground: not_yet_assessed
  review_on: 2026-10-04
---
deployment: ice
name:
  fr: Capteurs de verglas
  en: Road ice sensors
summary: Dix-huit capteurs mesurent la température de la chaussée.
type: sensor_network
sector: environment
status: in use
starts_on: 2023-02
space: public_space
senses_people: no
tech: [thermometer]
impact: low
purpose: mobility
purpose_text: Épandre le sel seulement là où il gèle.
vendor:
  name: Delta Meetkast BV
  country: NL
units: 18
sites:
  - label: Pont des Draveurs
    point:
      latitude: 46.3577
      longitude: "-72.5753"
  - label: Côte du Moulin
    point:
      latitude: 46.3547
      longitude: "-72.5739"
  - label: Rue Principale
    point:
      latitude: 46.3568
      longitude: "-72.5749"
---
service: snow
name:
  fr: Info-déneigement
  en: Snow clearing times
summary: Voyez quand votre rue sera déneigée.
life_event: mobility
sector: city_management
status: in use
starts_on: 2018
channels:
  - kind: web
    url: https://riviere-aux-pins.example/snow
    languages: [fr, en]
    accessibility: WCAG_2_1_AA
  - kind: counter
    place: Hôtel de ville
    languages: [fr]
offline_alternative: yes
identity_needed: no
---
service: housing-aid
name:
  fr: Aide au logement
  en: Housing aid
summary: Demandez une aide si le loyer dépasse le tiers de votre revenu.
life_event: housing
sector: social_care
status: in use
starts_on: 2020
channels:
  - kind: web
    url: https://riviere-aux-pins.example/housing-aid
    languages: [fr, en]
    accessibility: WCAG_2_1_AA
  - kind: counter
    place: Hôtel de ville
    languages: [fr]
offline_alternative: yes
identity_needed: yes
data:
  - use: housing-aid-data
    name:
      fr: Demandes d'aide
      en: Aid applications
    summary: Bail et avis de cotisation.
    categories: [Name, Income, PhysicalAddress]
    source: data_subject
    collected_by: government
    keeps:
      - what:
          fr: demandes d'aide
          en: aid applications
        identifiability: identifiable
        mode: fixed
        duration: 7 years
    special_category: no
    purpose: ServiceProvision
    legal_basis:
      term: public_interest
      citation: Règlement municipal 1182, art. 4
    architecture: government_central
    decides: none
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police: none
    rights: [access, correction, object]
    refusal:
      consequence: service_limited
