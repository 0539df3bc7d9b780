member: ca-riviere-aux-pins
kind: local_government
membership: full
names:
  fr: Rivière-aux-Pins
  en: Rivière-aux-Pins
region: north_america
population: 71900 (2025)
location: 46.3612 -72.5804
responsible_roles:
  - privacy - Responsable de l'accès à l'information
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
status: in use since 2024-10
space: none
senses_people: no
capabilities: [fraud_risk_scoring]
autonomy: human_decides
impact: high
purpose: FraudPreventionAndDetection - Choisir les dossiers à vérifier.
vendor: Scoreleaf Decisions Inc. (CA)
review_on: 2028-03-19
data:
  - use: benefit-fraud-data
    name:
      fr: Cotes de risque
      en: Risk scores
    summary: Revenu, composition du ménage et demandes antérieures.
    categories: [Income, FamilyStructure, benefit_history]
    from: controller_records, by government
    keeps:
      - what:
          fr: cotes de risque
          en: risk scores
        identifiability: identifiable
        mode: fixed
        duration: 2 years
    special_category: no
    purpose: FraudPreventionAndDetection
    legal_basis: public_interest, Règlement municipal 1182, art. 4
    architecture: government_central
    decides: assistive
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police: none
    rights: [access, correction, object]
    refusal: not_possible
assessment: owed by 2026-10-04
---
deployment: ice
name:
  fr: Capteurs de verglas
  en: Road ice sensors
summary: Dix-huit capteurs mesurent la température de la chaussée.
type: sensor_network
sector: environment
status: in use since 2023-02
space: public_space
senses_people: no
tech: [thermometer]
impact: low
purpose: mobility - Épandre le sel seulement là où il gèle.
vendor: Delta Meetkast BV (NL)
units: 18
sites:
  - Pont des Draveurs - 46.3577 -72.5753
  - Côte du Moulin - 46.3547 -72.5739
  - Rue Principale - 46.3568 -72.5749
---
service: snow
name:
  fr: Info-déneigement
  en: Snow clearing times
summary: Voyez quand votre rue sera déneigée.
life_event: mobility
sector: city_management
status: in use since 2018
channels:
  - web https://riviere-aux-pins.example/snow - fr, en - WCAG_2_1_AA
  - counter Hôtel de ville - fr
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
status: in use since 2020
channels:
  - web https://riviere-aux-pins.example/housing-aid - fr, en - WCAG_2_1_AA
  - counter Hôtel de ville - fr
offline_alternative: yes
identity_needed: yes
data:
  - use: housing-aid-data
    name:
      fr: Demandes d'aide
      en: Aid applications
    summary: Bail et avis de cotisation.
    categories: [Name, Income, PhysicalAddress]
    from: data_subject, by government
    keeps:
      - what:
          fr: demandes d'aide
          en: aid applications
        identifiability: identifiable
        mode: fixed
        duration: 7 years
    special_category: no
    purpose: ServiceProvision
    legal_basis: public_interest, Règlement municipal 1182, art. 4
    architecture: government_central
    decides: none
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police: none
    rights: [access, correction, object]
    refusal: service_limited
