amend: clean-air-data
reason: Drivers now have four weeks to appeal a charge.
set:
  keeps[zone entries]: 35 days
---
notice: incident
about: bus-lanes-data
occurred: 2026-09-12
discovered: 2026-09-16
kind: [confidentiality, accidental]
status: mitigated
people: 100-1000
text: The printer put 212 penalty letters into the wrong envelopes. Each showed a plate and a picture of the car. We have written to everybody concerned.
---
notice: complaint
about: stadium
nickname: stadium-complaint
text: The supporters' trust asks why templates of people who match nobody are kept at all.
