# A high-impact algorithm without an assessment.
deployment: heronderzoek-model
name: {nl: Selectie heronderzoek bijstand, en: Benefit review selection}
summary:
  nl: Kiest elk kwartaal welke dossiers een medewerker opnieuw bekijkt. Een kwart van de keuze is loting.
  en: Picks every quarter which files a member of staff looks at again. A quarter of the choice is by lot.
type: algorithm_or_ai
sector: social_care
status: in use since 2021-01
space: none
senses_people: no
tech: []
capabilities: [fraud_risk_scoring, people_risk_scoring]
autonomy: human_decides
impact: high
affected:
  - Client, subject, vulnerable
purpose: FraudPreventionAndDetection - De beperkte tijd voor heronderzoek zo verdelen dat fouten vroeg worden gevonden.
alternatives_considered: Alleen loten is eerlijker maar vindt een derde minder fouten; de raad koos voor een mengvorm.
human_oversight: De medewerker ziet geen score en geen reden, alleen het dossier. Elk kwartaal telt een tweede team mee.
appeal: Tegen een besluit na heronderzoek staat bezwaar open bij de commissie bezwaarschriften.
accountable: Gemeente Kanaalstad, afdeling Werk en Inkomen
data:
  - use: bijstandsdossiers
    name: {nl: Bijstandsdossiers, en: Benefit files}
    summary: Inkomen, woonvorm en eerdere besluiten. Geen nationaliteit, taal, wijk of afkomst.
    categories: [Income, FamilyStructure, benefit_history]
    from: controller_records, by government
    keeps:
      - selectielijst met volgorde - identifiable - 2 years
      - tellingen voor de controle op ongelijkheid - de_identified - 5 years
    special_category: no
    subjects: [Client]
    purpose: FraudPreventionAndDetection - Volgorde van heronderzoek bepalen.
    prohibited_uses: [De score meewegen in een besluit over recht of hoogte van de uitkering.]
    legal_basis: legal_obligation, Participatiewet art. 53a
    architecture: government_central
    decides: assistive
    police: none
    rights:
      - access
      - correction
      - contest
      - human_review - Vraag een tweede medewerker die het dossier zonder selectie bekijkt.
      - algorithmic_transparency - De kenmerken en hun gewicht liggen ter inzage.
assessment: owed by 2027-06-30
