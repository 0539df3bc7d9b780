deployment: verkeerslichten
name: {nl: Slimme verkeerslichten, en: Adaptive traffic lights}
summary:
  nl: Lussen in het wegdek en radar tellen voertuigen en fietsers; groen volgt de drukte en de bus.
  en: Loops in the road and radar count vehicles and cyclists; green follows the traffic and the bus.
type: sensor_network
sector: mobility_delivery
status: in use
starts_on: 2020
space: public_space
senses_people: no
tech: [induction_loop, radar]
capabilities: [traffic_counting]
autonomy: autonomous
impact: low
purpose: mobility
purpose_text: Korter wachten voor bus, fiets en voetganger.
vendor:
  name: Groene Golf Regeltechniek BV
  country: NL
units: 61
data:
  - use: verkeerstellingen
    name: {nl: Verkeerstellingen, en: Traffic counts}
    summary: Aantallen per rijstrook en minuut.
    categories: [NonPersonalData]
    source: sensor
    collected_by: government
    keeps:
      - what: aantallen per minuut
        identifiability: none
        mode: fixed
        duration: 10 years
    special_category: no
    purpose:
      term: mobility
      text: Lichten regelen en wegen ontwerpen.
    architecture: government_central
    decides: full
