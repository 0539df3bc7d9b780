# Shared with a partner city, so its words are in that city's language too.
deployment: stadstweeling
name: {nl: Stadstweeling, en: City twin, ja: 運河都市デジタルツイン}
summary:
  nl: Een driedimensionaal model van Kanaalstad waarin lucht, geluid, verkeer en water van dit uur te zien zijn.
  en: A three-dimensional model of Kanaalstad that shows this hour's air, noise, traffic and water.
  ja: カナールスタッド市の三次元モデルです。大気、騒音、交通、水位の現在の値を表示します。個人に関するデータは含みません。
type: digital_twin
sectors: [digital_twin, innovation_centre]
status: in use
starts_on: 2025-06-20
space: virtual
senses_people: no
tech: []
impact: low
purpose: planning_decision_making
purpose_text: Bouwplannen en hoogwater doorrekenen voordat er wordt gegraven.
feeds: [lucht-meetnet, geluid-meetnet, verkeerslichten]
public_page: https://kanaalstad.example/tweeling
