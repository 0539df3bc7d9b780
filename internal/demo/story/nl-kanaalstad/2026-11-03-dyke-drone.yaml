deployment: dijkvlieger
name: {nl: Dijkvlieger, en: Dyke drone}
summary:
  nl: Een drone vliegt bij hoogwater langs de Spuidijk en zoekt natte plekken met een warmtebeeldcamera.
  en: A drone flies along the Spui dyke at high water and looks for wet spots with a thermal camera.
type: robot_or_drone
sectors: [safety_resilience_infrastructure, environment]
status: planned
starts_on: 2027-01-11
space: public_space
senses_people: incidentally
tech: [unmanned_aircraft_system, video_camera_infrared]
capabilities: [RemoteSensing]
autonomy: human_decides
impact: moderate
purpose: safety_security - Een zwakke dijk vinden voordat hij bezwijkt.
accountable: Waterschap Beneden-Delta
parties:
  - operator Dijkzicht Luchtinspectie BV (NL)
  - funder Gemeente Kanaalstad
units: 1
sites:
  - label: Spuidijk, vijftig meter aan weerszijden
    mobile: yes
    precision: street
    area:
      corners: [52.1050 4.5890, 52.1057 4.5884, 52.1124 4.6143, 52.1117 4.6149]
data:
  - use: dijkbeelden
    name: {nl: Warmtebeeld van de dijk, en: Thermal images of the dyke}
    summary: Warmtebeeld van het talud. Een wandelaar is een vlek zonder gezicht, maar kan op de plek herkenbaar zijn.
    categories: [Picture, Location]
    from: sensor, by joint
    keeps:
      - ruw warmtebeeld - identifiable - 48 hours
      - kaart van natte plekken - none - 10 years
    special_category: no
    purpose: safety_security - Inspectie van de waterkering.
    prohibited_uses: [Zoeken naar mensen of voertuigen, ook op verzoek.]
    legal_basis: official_authority, Waterschapswet art. 56
    stored: local NL, Waterschap Beneden-Delta
    architecture: single_operator
    decides: assistive
    safeguards: [EncryptionAtRest, DataDeletionPolicy]
    police: none
    rights: [access, object, to_notice]
    refusal: not_possible - Vluchten staan een dag tevoren op de website; het jaagpad aan de overkant blijft buiten beeld.
assessment:
  nickname: dijkvlieger-pia
  kind: PIA
  started: 2026-07-06
  completed: 2026-11-02
  valid_until: 2029-11-01
  assessor: Bureau Weerwoord Privacyonderzoek BV (NL), external
  lifecycle: all
  criteria:
    - Vliegen gebeurt alleen boven de dijk en bij hoogwater - met
    - Warmtebeeld is scherp genoeg voor de dijk en te grof voor een gezicht - met
    - Omwonenden weten het een dag tevoren - met
  risks:
    - compromise_of_privacy - tuinen aan de dijk komen in beeld - 4x2 - een vast masker boven erven en woonboten - 2
    - physical_harm - de drone valt - 1x4 - vliegroute over water en leeg talud - 2
    - function_creep - verzoek om mee te zoeken bij een vermissing - 3x3 - verboden gebruik, en elke vlucht staat in een openbaar logboek - 2
  asked:
    - residents 2026-09-03 - keukentafelgesprekken op zes woonboten
    - academic 2026-09-17
    - public_sector 2026-09-24
    - persons_with_disabilities 2026-10-01
  outcome: risks_mitigated
  recommendation: continue
  public_summary:
    nl: De drone vliegt alleen bij hoogwater en alleen boven de dijk. Erven en woonboten worden afgedekt. Bewoners vroegen om aankondiging en een logboek van vluchten; beide komen er.
    en: The drone flies at high water only and over the dyke only. Gardens and houseboats are masked. Residents asked for announcements and a log of flights; both will come.
    tr: Drone yalnızca sular yükseldiğinde ve yalnızca setin üzerinde uçar. Bahçeler ve yüzen evler maskelenir. Sakinler duyuru ve uçuş kaydı istedi; ikisi de yapılacak.
    ar: تطير الطائرة المسيّرة عند ارتفاع المياه فقط وفوق السد فقط. تُحجب الحدائق والمنازل العائمة. طلب السكان إعلانًا مسبقًا وسجلًا للرحلات، وسيتوفر الاثنان.
