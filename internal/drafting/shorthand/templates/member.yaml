# How the city describes itself, in its own log.
# Answer each ? (an example follows it), then: cityproof validate FILE
# Lines that begin with # are ignored; remove the # from those that apply.

{{if .City}}member: {{.City}}{{else}}member: ?  # e.g. nl-kanaalstad{{end}}
name: ?  # e.g. Kanaalstad
# local_government, regional_government, national_government, solution_provider, institution, secretariat, regional_office, observer
kind: ?  # e.g. local_government
# membership: full
{{- if not .Country}}
# Two capital letters of ISO 3166-1
country: ?  # e.g. NL
{{- end}}
population:
  count: ?  # e.g. 74200
  year: ?  # e.g. 2025
# Languages of its residents and of what it publishes
languages: ?  # e.g. [nl, en]
# Scopes: cybersecurity, privacy, smart_city, accessibility, open_data, other. Titles, never names
roles:
  - scope: cybersecurity
    title: ?  # e.g. Chief information security officer
  - scope: privacy
    title: ?  # e.g. Data protection officer
{{- if not .Contact}}
# A mailbox of a role
contact: ?  # e.g. info@kanaalstad.example
{{- end}}
# telephone: +31 20 555 0100
# website: https://kanaalstad.example
# region: western-europe
# groups: [wego]
# location: {latitude: 52.3701, longitude: 4.9001}
