# A public service as residents meet it.
# Answer each ? (an example follows it), then: cityproof validate FILE
# Lines that begin with # are ignored; remove the # from those that apply.

service: ?  # e.g. birth-registration
# The name and what it is, in words for residents; {nl: …, en: …} gives more languages.
name: ?  # e.g. Registering a birth
summary: ?  # e.g. Register a child within three days.
# birth, marriage, death, moving, education, work, business, health, elderly_care, disability, housing, mobility, tax, …
life_event: ?  # e.g. birth
sector: ?  # e.g. civil_status
# planned, procurement, development, pilot, in_use, suspended, retired
status: ?  # e.g. in_use
# Since when: 2026-12-14, 2026-12 or 2026
starts_on: ?  # e.g. 2019-01
# Kinds: web, app, phone, counter, kiosk, post, virtual_world
channels:
  - kind: ?  # e.g. web
    url: ?  # e.g. https://kanaalstad.example/birth
    languages: ?  # e.g. [nl, en]
    # wcag_2_1_aa, wcag_2_2_aa, en_301_549, unknown
    accessibility: ?  # e.g. wcag_2_2_aa
  - kind: ?  # e.g. counter
    place: ?  # e.g. Town hall
    languages: ?  # e.g. [nl]
# Whether it can be had without a computer or telephone
offline_alternative: ?  # e.g. yes
# Whether people have to say who they are; then add data: with the data uses
identity_needed: ?  # e.g. no
# data: [civil-records]
# fee: Free of charge
{{- if not .Accountable}}
# The body that provides it
competent_body: ?  # e.g. City of Kanaalstad, civil affairs
{{- end}}
{{- if not .Contact}}
# A mailbox or telephone number of a role, never of a person
contact: ?  # e.g. burgerzaken@kanaalstad.example
{{- end}}
