# A data use: which data are collected, why, for how long, and who may see them.
# Answer each ? (an example follows it), then: cityproof validate FILE
# Lines that begin with # are ignored; remove the # from those that apply.

use: ?  # e.g. plaza-video
name: ?  # e.g. Blurred pictures of Market Square
summary: ?  # e.g. Pictures of the square, faces blurred before they are stored.
# list: cityproof codes data
categories: ?  # e.g. [Picture]
# data_subject, sensor, controller_records, third_party, public_source, data_broker
source: ?  # e.g. sensor
# government, company, joint, citizen, other_government
collected_by: ?  # e.g. government
# What is kept, and how long. Identifiability: none, de_identified, pseudonymous, identifiable
# Mode: not_retained, fixed (with duration), until_date (with until), until_event (with event), indeterminate, endless
keeps:
  - what: ?  # e.g. raw image
    identifiability: ?  # e.g. identifiable
    mode: ?  # e.g. not_retained
  - what: ?  # e.g. blurred video
    identifiability: ?  # e.g. de_identified
    mode: ?  # e.g. fixed
    duration: ?  # e.g. 28 days
special_category: ?  # e.g. no
purpose:
  term: ?  # e.g. safety_security
  text: ?  # e.g. Looking back after an incident
# list: cityproof codes legal_basis
legal_basis:
  term: ?  # e.g. official_authority
  citation: ?  # e.g. Municipalities Act art. 151c
# decentralised_multi_operator, single_operator, government_central, on_device
architecture: ?  # e.g. on_device
{{- if not .Stored}}
stored:
  # local, city_cloud, third_party_cloud, shared_governance
  where: ?  # e.g. city_cloud
  country: ?  # e.g. NL
{{- end}}
# How far a machine decides: none, assistive, partial, full
decides: ?  # e.g. none
# If the police get nothing, write only police: none
police:
  # conditional, routine
  mode: ?  # e.g. conditional
  # crisis_only, normal_times, both
  circumstances: ?  # e.g. normal_times
  # court_order, statutory_request, contract, none
  authorisation: ?  # e.g. statutory_request
  legal_basis:
    term: ?  # e.g. legal_obligation
    citation: ?  # e.g. Code of Criminal Procedure art. 126nda
rights: ?  # e.g. [access, correction, object]
# What happens to a person who refuses: none, not_possible, alternative_offered, service_limited, service_denied, penalty
refusal:
  consequence: ?  # e.g. not_possible
  text: ?  # e.g. The square can be avoided by Church Street, 80 m, which has no camera.
{{- if not .Contact}}
# A mailbox or telephone number of a role, never of a person
contact: ?  # e.g. privacy@kanaalstad.example
{{- end}}
