# What is certified, what the city only says of itself, and how it votes.
pledge: standard_conformance ISO-IEC-27001
text:
  nl: Het beheer van het Stadsdataplatform en de Kanaalstad-app is gecertificeerd.
  en: The management of the City data platform and the Kanaalstad app is certified.
scope: [stadsdataplatform, stadsapp]
state: done
conformity: certified, Keurpunt Certificatie BV, KC-27001-0418, until 2028-09-30
---
pledge: standard_conformance OASC-MIM7
text:
  nl: Plaatsen in de Stadstweeling volgen MIM7; een derde heeft dat nog niet nagekeken.
  en: Places in the City twin follow MIM7; no third party has checked that yet.
scope: [stadstweeling]
state: partly
due: 2027-10-01
conformity: self_declared
---
pledge: standards_position ISO-37122
text:
  nl: Kanaalstad wil dat de indicatoren voor slimme steden ook meten wie niet mee kan doen.
  en: Kanaalstad wants the indicators for smart cities to count those who cannot take part, too.
position: supports, nationale normcommissie Slimme steden, indicator voor uitgesloten bewoners, vote 2027-02-18
