# Cameras: the network, the data that it takes, and its assessment. One file, one batch.
# Answer each ? (an example follows it), then: cityproof validate FILE
# Lines that begin with # are ignored; remove the # from those that apply.

deployment: ?  # e.g. plaza-cameras
# The name and what it does, in words for residents; {nl: …, en: …} gives more languages.
name: ?  # e.g. Market Square cameras
summary: ?  # e.g. Twelve fixed cameras. Faces are blurred inside the camera.
type: camera_system
# list: cityproof codes … ; for the sector: mobility_delivery, safety_resilience_infrastructure, city_management, …
sector: ?  # e.g. safety_resilience_infrastructure
# planned, procurement, development, pilot, in_use, suspended, retired
status: ?  # e.g. in_use
# Since when: 2026-12-14, 2026-12 or 2026; or write start_unknown: yes
starts_on: ?  # e.g. 2026-12-14
# public_space, public_building, private_space
space: ?  # e.g. public_space
senses_people: yes
# list: cityproof codes tech camera
tech: ?  # e.g. [video_camera, de_identified_video]
# What it recognises, if anything; list: cityproof codes capability
# capabilities: [ObjectDetection]
# high, moderate, low, not_assessed
impact: ?  # e.g. moderate
# What it is for; list: cityproof codes purpose
purpose: ?  # e.g. safety_security
purpose_text: ?  # e.g. Looking back after an incident
# Who made it or runs it
# vendor: {name: Clear Systems Ltd, country: IE}
# units: 12
# Places: a file with camera_id, location, longitude, latitude; or a list of {label: …, point: {latitude: …, longitude: …}}
# sites: cameras.csv
# The period is per_year, per_month or in_total
# budget: {amount: 120000, currency: EUR, period: per_year}
{{- if not .Accountable}}
# The body that answers for it
accountable: ?  # e.g. City of Kanaalstad, public space department
{{- end}}
{{- if not .Contact}}
# A mailbox or telephone number of a role, never of a person
contact: ?  # e.g. privacy@kanaalstad.example
{{- end}}
data:
  - use: ?  # e.g. plaza-video
    name: ?  # e.g. Blurred pictures of Market Square
    summary: ?  # e.g. Pictures of the square, faces blurred before they are stored.
    # list: cityproof codes data
    categories: [Picture]
    source: sensor
    collected_by: government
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
    special_category: no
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
    decides: none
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
    rights: [access, correction, object]
    # How somebody avoids the cameras: none, not_possible, alternative_offered, service_limited, service_denied, penalty
    refusal:
      consequence: ?  # e.g. not_possible
      text: ?  # e.g. The square can be avoided by Church Street, 80 m, which has no camera.
# By when the assessment is owed. If it is done, write assessment: NICKNAME instead; see cityproof new assessment
exemption:
  ground: not_yet_assessed
  review_on: ?  # e.g. 2027-02-01
