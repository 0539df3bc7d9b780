# What the city of a release's story publishes with schema 4.
notice: report
text: We filmed the square.
attachments: [report.pdf]
report:
  year: ${year}
  achievements: The square was never too full.
  systems: {system: dep/1, uses: 11, disclosures: 3, audits: 1, complaints: 0, results: It helped twice.}
  policies: {policy: open_data, stage: practised, document: report.pdf}
---
notice: template
text: For cameras in public space.
template:
  name: Assessment of street cameras
  author: Kanaalstad
  assessment:
    kind: dpia
    state: planned
    criteria: [{text: Signs stand at every entrance.}]
