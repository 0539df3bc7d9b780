# Who speaks here. Keys, admission and membership are the registry's, not this record's.
member: nl-kanaalstad
kind: local_government
membership: full
names:
  nl: Kanaalstad
  en: Kanaalstad
  tr: Kanaalstad
  ar: كنالستاد
country: NL
region: europe
population: 152300 (2025)
location: 52.1187 4.6092
groups: [g20, pioneer]
contact: digitalestad@kanaalstad.example
responsible_roles:
  - privacy - Functionaris gegevensbescherming - Beoordeelt elke PIA voordat die naar het college gaat.
  - cybersecurity - Chief information security officer - Mag elk systeem stilleggen en meldt dat binnen een dag.
  - smart_city - Programmamanager Digitale Stad
  - accessibility - Adviseur toegankelijkheid
  - open_data - Beheerder Stadsdataplatform
languages: [nl, en, tr, ar]
website: https://kanaalstad.example
