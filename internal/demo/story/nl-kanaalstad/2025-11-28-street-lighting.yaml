deployment: slimme-verlichting
name: {nl: Dimmende straatverlichting, en: Dimming street lights}
summary:
  nl: Langs fietspaden branden lampen gedimd tot een warmtesensor beweging ziet. Er wordt niets onthouden.
  en: Along cycle paths the lamps stay dimmed until a heat sensor sees movement. Nothing is remembered.
type: sensor_network
sectors: [energy_lighting, mobility_delivery]
status: in use
starts_on: 2025-10
space: public_space
senses_people: incidentally
tech: [passive_infrared_sensor, smart_street_light]
autonomy: autonomous
impact: low
purpose: energy_efficiency
purpose_text: Minder stroom, en een donkere nacht voor vleermuizen.
vendor:
  name: Schemerlicht Techniek BV
  country: NL
units: 1240
exemption:
  ground: no_personal_data
  text: De sensor geeft de lamp alleen aan of uit. Er gaat niets over een netwerk en er is geen opslag.
  granted_by: Functionaris gegevensbescherming
  review_on: 2028-10-01
data:
  - use: bewegingssignaal
    name: {nl: Bewegingssignaal, en: Movement signal}
    summary: Een schakelpuls in de mast zelf.
    categories: [NonPersonalData]
    source: sensor
    collected_by: government
    keeps:
      - what: schakelpuls
        identifiability: none
        mode: not_retained
    special_category: no
    purpose:
      term: energy_efficiency
      text: De lamp schakelen.
    architecture: on_device
    decides: full
