deployment: verkeerslichten
name: {nl: Slimme verkeerslichten, en: Adaptive traffic lights}
summary:
  nl: Lussen in het wegdek en radar tellen voertuigen en fietsers; groen volgt de drukte en de bus.
  en: Loops in the road and radar count vehicles and cyclists; green follows the traffic and the bus.
type: sensor_network
sector: mobility_delivery
status: in use since 2020
space: public_space
senses_people: no
tech: [induction_loop, radar]
capabilities: [traffic_counting]
autonomy: autonomous
impact: low
purpose: mobility - Korter wachten voor bus, fiets en voetganger.
vendor: Groene Golf Regeltechniek BV (NL)
units: 61
data:
  - use: verkeerstellingen
    name: {nl: Verkeerstellingen, en: Traffic counts}
    summary: Aantallen per rijstrook en minuut.
    categories: [NonPersonalData]
    from: sensor, by government
    keeps: [aantallen per minuut - none - 10 years]
    special_category: no
    purpose: mobility - Lichten regelen en wegen ontwerpen.
    architecture: government_central
    decides: full
