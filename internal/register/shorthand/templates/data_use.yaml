# A data use: which data are collected, why, for how long, and who may see them.
# Answer each ? (an example follows it), then: cityproof validate FILE
# Lines that begin with # are ignored; remove the # from those that apply.

use: ?  # e.g. plaza-video
name: ?  # e.g. Blurred pictures of Market Square
summary: ?  # e.g. Pictures of the square, faces blurred before they are stored.
# list: cityproof codes data
categories: ?  # e.g. [Picture]
# data_subject, sensor, controller_records, third_party, public_source, data_broker; then who collects
from: ?  # e.g. sensor, by government
# WHAT - none|de_identified|pseudonymous|identifiable - none|28 days|until EVENT|indeterminate|endless
keeps: ?  # e.g. [raw image - identifiable - none, blurred video - de_identified - 28 days]
special_category: ?  # e.g. no
purpose: ?  # e.g. safety_security - Looking back after an incident
# list: cityproof codes legal_basis; then the law
legal_basis: ?  # e.g. official_authority, Municipalities Act art. 151c
# decentralised_multi_operator, single_operator, government_central, on_device
architecture: ?  # e.g. on_device
{{- if not .Stored}}
# local, city_cloud, third_party_cloud, shared_governance; and the country
stored: ?  # e.g. city_cloud NL
{{- end}}
# How far a machine decides: none, assistive, partial, full
decides: ?  # e.g. none
# none, or MODE, CIRCUMSTANCES, AUTHORISATION, LEGAL BASIS, LAW
police: ?  # e.g. conditional, normal_times, statutory_request, legal_obligation, Code of Criminal Procedure art. 126nda
rights: ?  # e.g. [access, correction, object]
# What happens to a person who refuses: none, not_possible, alternative_offered, service_limited, service_denied, penalty
refusal: ?  # e.g. not_possible - The square can be avoided by Church Street, 80 m, which has no camera.
{{- if not .Contact}}
# A mailbox or telephone number of a role, never of a person
contact: ?  # e.g. privacy@kanaalstad.example
{{- end}}
