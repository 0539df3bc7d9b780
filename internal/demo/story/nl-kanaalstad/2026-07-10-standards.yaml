# What is certified, what the city only says of itself, and how it votes.
pledge: standard_conformance
target: ISO-IEC-27001
text:
  nl: Het beheer van het Stadsdataplatform en de Kanaalstad-app is gecertificeerd.
  en: The management of the City data platform and the Kanaalstad app is certified.
scope: [stadsdataplatform, stadsapp]
state: done
conformity:
  kind: certified
  certifier: Keurpunt Certificatie BV
  certificate_no: KC-27001-0418
  expires_on: 2028-09-30
---
pledge: standard_conformance
target: OASC-MIM7
text:
  nl: Plaatsen in de Stadstweeling volgen MIM7; een derde heeft dat nog niet nagekeken.
  en: Places in the City twin follow MIM7; no third party has checked that yet.
scope: [stadstweeling]
state: partly
due: 2027-10-01
conformity:
  kind: self_declared
---
pledge: standards_position
target: ISO-37122
text:
  nl: Kanaalstad wil dat de indicatoren voor slimme steden ook meten wie niet mee kan doen.
  en: Kanaalstad wants the indicators for smart cities to count those who cannot take part, too.
position:
  stance: supports
  body: nationale normcommissie Slimme steden
  proposal: indicator voor uitgesloten bewoners
  vote_on: 2027-02-18
