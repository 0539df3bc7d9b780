# Items (1) to (10) of the definition "Annual Surveillance Report". What happened comes from the
# yearly report. A system's own records say what it may do, so their lines are marked "as declared".
kind: us-surveillance-report
title: Annual Surveillance Report (San Francisco's items)
source: San Francisco Administrative Code, Section 19B.1, items (1) to (10)
url: https://codelibrary.amlegal.com/codes/san_francisco/latest/sf_admin/0-0-0-61744
read_on: 2026-12-30
note: >-
  The numbered items are San Francisco's. There is no national form, and each city's ordinance has its own items and dates.
  It covers a calendar year, and every system in the city's yearly report. You decide which of them are surveillance
  technology, fill in the empty lines by hand, and add any further item that your ordinance asks for.
countries: [US]
language: en
outputs: [html, pdf, xlsx]
sheets: true
rows: notice.report.systems
when: [report]
year: report.year

head:
  - key: city
    label: City
    from: [folder.public_body, city.names]

items:
  - key: technology
    label: Technology
    from: [system.words.name, system.name]
  - key: year
    label: Year
    from: record.report.year
  - key: department
    label: Department
    from: [system.words.department, "system.parties[role=accountable].department", "system.parties[role=accountable].name"]
  - key: uses_text
    label: (1) How it was used
    from: uses_text
  - key: uses
    label: (1) Times used
    optional: true
    from: uses
  - key: disclosures
    label: (2) Times that data were shared
    from: disclosures
  - key: disclosures_text
    label: (2) With whom, which data, under which law, and why
    from: disclosures_text
    none: [disclosures=0]
  - key: complaints
    label: (3) Number of complaints
    optional: true
    from: complaints
  - key: complaints_text
    label: (3) Summary of complaints
    from: complaints_text
    none: [complaints=0]
    ask: [complaints, complaints_text]
  - key: audits
    label: (4) Number of audits
    from: audits
  - key: violations
    label: (4) Number of violations
    from: violations
  - key: audits_text
    label: (4) Findings, and actions taken
    from: audits_text
    none: [audits=0, violations=0]
  - key: results
    label: (5) Whether it achieved its purposes
    from: results
  - key: records_requests
    label: (6) Public records requests
    from: records_requests
  - key: spending
    label: (7) Total cost, with personnel
    all: [spending, {from: record.report.currency, when: [spending]}]
    join: " "
    ask: [spending, record.report.currency]
  - key: funding
    label: (7) Funding for the coming year
    from: funding
  - key: proposed_changes
    label: (8) Requested changes to its policy
    from: proposed_changes
  # No field says what a device is mounted on, or what was bought in the year.
  - key: installed_on
    label: (9) What hardware was installed on
    optional: true
    value: ""
  - key: data_sources
    label: (9) Data sources, as declared
    optional: true
    all: [{from: system.data_uses, show: {from: [words.how_collected, how_collected, words.data_source, source]}}, system.feeds.name]
  - key: products
    label: (10) New products, makers and models
    optional: true
    value: ""
  - key: suppliers
    label: (10) Suppliers, as declared
    optional: true
    all: [system.words.vendor, {from: "system.parties[role=vendor|data_processor|operator]", show: name, named: name}]
  # Yellow Springs, Ohio, asks for this in its item (5).
  - {key: civil_rights, label: "Discrimination and civil rights, where an ordinance asks", optional: true, from: civil_rights}
  - {key: reference, label: Reference, optional: true, from: system, as: code}
