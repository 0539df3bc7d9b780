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
# planned, procurement, development, pilot, in use, suspended, retired; since when (2026-12-14, 2026-12, 2026 or unknown)
status: ?  # e.g. in use since 2026-12-14
# public_space, public_building, private_space
space: ?  # e.g. public_space
senses_people: yes
# list: cityproof codes tech camera
tech: ?  # e.g. [video_camera, de_identified_video]
# What it recognises, if anything; list: cityproof codes capability
# capabilities: [ObjectDetection]
# high, moderate, low, not_assessed
impact: ?  # e.g. moderate
# CODE - what for; list: cityproof codes purpose
purpose: ?  # e.g. safety_security - Looking back after an incident
# Who made it or runs it: NAME (COUNTRY CODE)
# vendor: Clear Systems Ltd (IE)
# units: 12
# Places: a file with camera_id, location, longitude, latitude; or LABEL - LATITUDE LONGITUDE
# sites: cameras.csv
# AMOUNT CURRENCY, then per year, per month or in total
# budget: 120000 EUR per year
{{- if not .Accountable}}
# The body that answers for it: NAME (COUNTRY CODE)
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
    from: sensor, by government
    # WHAT - none|de_identified|pseudonymous|identifiable - none|28 days|until EVENT|indeterminate|endless
    keeps: ?  # e.g. [raw image - identifiable - none, blurred video - de_identified - 28 days]
    special_category: no
    purpose: ?  # e.g. safety_security - Looking back after an incident
    # list: cityproof codes legal_basis; then the law
    legal_basis: ?  # e.g. official_authority, Municipalities Act art. 151c
    # decentralised_multi_operator, single_operator, government_central, on_device
    architecture: ?  # e.g. on_device
{{- if not .Stored}}
    # local, city_cloud, third_party_cloud, shared_governance; and the country
    stored: ?  # e.g. city_cloud NL
{{- end}}
    decides: none
    # none, or MODE, CIRCUMSTANCES, AUTHORISATION, LEGAL BASIS, LAW
    police: ?  # e.g. conditional, normal_times, statutory_request, legal_obligation, Code of Criminal Procedure art. 126nda
    rights: [access, correction, object]
    # How somebody avoids the cameras: none, not_possible, alternative_offered, service_limited, service_denied, penalty
    refusal: ?  # e.g. not_possible - The square can be avoided by Church Street, 80 m, which has no camera.
# An assessment that is done has a document of its own (assessment: NICKNAME), or stands here.
assessment: ?  # e.g. owed by 2027-02-01
