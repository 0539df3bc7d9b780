# The five foundational policies: one adopted with proof, four owed by a date.
pledge: adopt_policy
target: open_data
text:
  nl: Metingen zonder persoonsgegevens zijn openbaar, tenzij het college opschrijft waarom niet.
  en: Measurements without personal data are open, unless the executive writes down why not.
state: done
scope: [stadsdataplatform, lucht-meetnet, verkeerslichten]
attachments: [raadsbesluit-open-data.txt]
consequence:
  for: city
  kind: publication
  text: Een gesloten reeks komt met reden en naam van de afdeling op de website.
---
pledge: adopt_policy
target: privacy_impact_assessment
text:
  nl: Geen sensor, algoritme of app gaat aan voordat de beoordeling openbaar is. Wat al draait, is op de einddatum beoordeeld.
  en: No sensor, algorithm or app is switched on before its assessment is public. What runs already is assessed by the due date.
state: partly
due: 2027-07-01
consequence:
  - for: staff
    kind: publication
    text: De raad krijgt elk kwartaal de lijst van wat zonder beoordeling draait.
  - for: city
    kind: suspension
    text: Na de einddatum gaat uit wat niet is beoordeeld.
---
pledge: adopt_policy
target: ict_accessibility
text:
  nl: Elk inkoopbestek eist EN 301 549 en een test met gebruikers met een beperking.
  en: Every tender asks for EN 301 549 and for a test by users with disabilities.
state: partly
due: 2027-12-31
consequence:
  for: vendor
  kind: contract_termination
  text: Wie na een half jaar niet voldoet, verliest de opdracht.
---
pledge: adopt_policy
target: dig_once
text:
  nl: Gaat een straat open, dan gaan alle kabels mee en volgt vijf jaar geen nieuwe sleuf.
  en: When a street is opened all cables go in, and for five years there is no new trench.
state: planned
due: 2028-01-01
consequence: none
---
pledge: adopt_policy
target: cyber_accountability
text:
  nl: De chief information security officer mag elk systeem stilleggen en meldt dat binnen een dag aan de raad.
  en: The chief information security officer may stop any system, and tells the council within a day.
state: partly
due: 2027-04-01
consequence:
  for: staff
  kind: warning
  text: Wie het stilleggen tegenhoudt, legt dat aan de gemeentesecretaris uit.
