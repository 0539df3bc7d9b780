# What the publishers of the benchmark declare, again and again with another number and name: a record such as cities
# write, of about 3 KB in its canonical form. City, square and company are invented.
deployment: square-cameras
name: {nl: Camera's Marktplein, en: Market Square cameras, tr: Marktplein kameraları}
summary:
  nl: Twaalf vaste camera's. Gezichten worden in de camera zelf vervaagd, voordat er iets wordt bewaard of verzonden.
  en: Twelve fixed cameras. Faces are blurred inside the camera, before anything is kept or sent.
  tr: On iki sabit kamera. Yüzler, herhangi bir şey saklanmadan veya gönderilmeden önce kameranın içinde bulanıklaştırılır.
type: camera_system
sector: safety_resilience_infrastructure
status: in use
starts_on: 2026-03-02
effective: 2026-03-02
space: public_space
senses_people: yes
tech: [video_camera, de_identified_video]
autonomy: human_decides
impact: moderate
affected:
  - group: Visitor
    relationship: bystander
  - group: Citizen
    relationship: bystander
purpose: safety_security
purpose_text: Terugkijken na een incident op het plein. Geen rechtstreeks meekijken, geen koppeling met andere systemen.
alternatives_considered: Een extra toezichthouder in de avond is een jaar geprobeerd; 's nachts bleef het plein onbewaakt.
human_oversight: Alleen twee daartoe aangewezen medewerkers kijken terug, altijd samen, en elke blik wordt gelogd.
vendor:
  name: Zicht Systemen BV
  country: NL
units: 12
signage:
  kind: dtpr_sign
  url: https://kanaalstad.example/borden/marktplein
public_page: https://kanaalstad.example/cameras/marktplein
review_on: 2028-03-01
data:
  - use: square-video
    name: {nl: Vervaagd beeld, en: Blurred video}
    summary: Beeld van het plein, gezichten vervaagd voor opslag.
    categories: [Picture]
    source: sensor
    collected_by: government
    keeps:
      - what: ruw beeld in de camera
        identifiability: identifiable
        mode: not_retained
      - what: vervaagd beeld
        identifiability: de_identified
        mode: fixed
        duration: 28 days
    special_category: no
    subjects: [Visitor, Citizen]
    purpose:
      term: safety_security
      text: Terugkijken na een incident
    legal_basis:
      term: official_authority
      citation: Gemeentewet art. 151c
    architecture: on_device
    decides: none
    police:
      mode: conditional
      circumstances: normal_times
      authorisation: statutory_request
      legal_basis:
        term: legal_obligation
        citation: Wetboek van Strafvordering art. 126nda
    rights: [access, correction, object]
    refusal:
      consequence: not_possible
      text: Het plein is te vermijden via de Kerkstraat, 80 m, zonder camera.
exemption:
  ground: not_yet_assessed
  review_on: 2027-03-31
