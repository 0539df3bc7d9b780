# Sensors that sense nobody.
deployment: lucht-meetnet
name: {nl: Meetnet luchtkwaliteit, en: Air quality network, tr: Hava kalitesi ağı, ar: شبكة قياس جودة الهواء}
summary:
  nl: Veertig kastjes aan lantaarnpalen meten fijnstof, stikstofdioxide en warmte, ieder kwartier.
  en: Forty boxes on lamp posts measure fine dust, nitrogen dioxide and heat, every quarter of an hour.
type: sensor_network
sector: environment
status: in use
starts_on: 2023-04-22
space: public_space
senses_people: no
tech: [air_quality, thermometer, weather_station]
impact: low
purpose: health
purpose_text: Weten waar de lucht ongezond is en of maatregelen helpen.
vendor:
  name: Delta Meetkast BV
  country: NL
parties:
  - role: operator
    name: Omgevingsdienst Beneden-Delta
    country: NL
units: 40
sites: lucht-meetnet.csv
public_page: https://kanaalstad.example/lucht
data:
  - use: luchtmetingen
    name: {nl: Luchtmetingen, en: Air measurements}
    summary: Waarden per kastje en kwartier. Iedereen mag ze gebruiken.
    categories: [NonPersonalData]
    source: sensor
    collected_by: government
    keeps:
      - what: kwartierwaarden
        identifiability: none
        mode: endless
    special_category: no
    purpose:
      term: health
      text: Kaart, waarschuwing bij smog, en jaarlijkse rapportage aan de raad.
    architecture: government_central
    decides: none
