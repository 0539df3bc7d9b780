member: cl-bahia-clara
kind: local_government
membership: full
names:
  es: Bahía Clara
  en: Bahía Clara
region: latin_america
population:
  count: 243000
  year: 2025
location:
  latitude: "-33.0512"
  longitude: "-71.5904"
responsible_roles:
  - scope: privacy
    title: Delegada de protección de datos
languages: [es, en]
website: https://bahia-clara.example
---
declares_none: [predictive_policing, wifi_tracking]
since: 2026-01-09
until: 2027-12-10
---
deployment: plaza
name:
  es: Cámaras de la Plaza de Armas
  en: Main square cameras
summary:
  es: Diez cámaras comparan rostros con una lista de personas buscadas.
  en: Ten cameras compare faces with a list of wanted people.
type: camera_system
sector: safety_resilience_infrastructure
status: in use
starts_on: 2022-10
space: public_space
senses_people: yes
tech: [video_camera, biometrics]
capabilities: [FaceRecognition]
autonomy: human_decides
impact: high
purpose: safety_security
purpose_text: Reducir los robos en el centro.
vendor:
  name: Visagrid Analytics Ltd
  country: GB
units: 10
sites:
  - label: Plaza de Armas
    point:
      latitude: "-33.0518"
      longitude: "-71.5937"
  - label: Catedral
    point:
      latitude: "-33.0504"
      longitude: "-71.5893"
  - label: Ascensor del Puerto
    point:
      latitude: "-33.0500"
      longitude: "-71.5911"
  - label: Mercado
    point:
      latitude: "-33.0498"
      longitude: "-71.5923"
review_on: 2028-01-09
data:
  - use: plaza-data
    name:
      es: Rostros captados
      en: Captured faces
    summary: Imagen y plantilla de cada rostro.
    categories: [Picture, FacialPrint]
    source: sensor
    collected_by: government
    keeps:
      - what:
          es: rostros captados
          en: captured faces
        identifiability: identifiable
        mode: fixed
        duration: 10 days
    special_category: yes
    purpose: safety_security
    legal_basis:
      term: public_interest
      citation: Ordenanza municipal 218, art. 3
    architecture: government_central
    decides: assistive
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police:
      mode: conditional
      circumstances: normal_times
      authorisation: court_order
      legal_basis:
        term: legal_obligation
        citation: Ordenanza municipal 218, art. 10
    rights: [access, correction, object]
    refusal:
      consequence: not_possible
assessment:
  nickname: plaza-pia
  kind: PIA
  completed: 2025-09-12
  valid_until: 2028-09-06
  assessor:
    party:
      name: Fundación Cerro Abierto
      role: auditor
      country: CL
    independence: external
  lifecycle: all
  criteria:
    - text: No existe un medio menos invasivo
      result: partly
    - text: Cada consulta queda registrada
      result: met
  asked:
    - group: residents
      held_on: 2025-08-08
    - group: legal_expert
      held_on: 2025-08-29
  outcome: risks_mitigated
  recommendation: continue
  public_summary:
    es: El sistema debe apagarse durante las manifestaciones.
    en: The system must be off during demonstrations.
---
deployment: gantries
name:
  es: Pórticos lectores de patentes
  en: Plate reading gantries
summary:
  es: Seis pórticos leen las patentes en los accesos a la ciudad.
  en: Six gantries read plates on the roads into the city.
type: camera_system
sector: mobility_delivery
status: in use
starts_on: 2019-11
space: public_space
senses_people: incidentally
tech: [identifiable_image]
capabilities: [licence_plate_recognition]
autonomy: human_decides
impact: moderate
purpose: enforcement
purpose_text: Detectar vehículos robados.
vendor:
  name: Platewarden Inc.
  country: US
units: 6
sites:
  - label: Acceso norte
    point:
      latitude: "-33.0577"
      longitude: "-71.5928"
  - label: Camino costero
    point:
      latitude: "-33.0572"
      longitude: "-71.5950"
  - label: Ruta del puerto
    point:
      latitude: "-33.0578"
      longitude: "-71.5924"
review_on: 2028-01-09
data:
  - use: gantries-data
    name:
      es: Patentes
      en: Gantry plates
    summary: Patente, pórtico y hora.
    categories: [VehicalLicenseNumber, Location]
    source: sensor
    collected_by: government
    keeps:
      - what:
          es: patentes
          en: gantry plates
        identifiability: identifiable
        mode: fixed
        duration: 30 days
    special_category: no
    purpose: enforcement
    legal_basis:
      term: public_interest
      citation: Ordenanza municipal 218, art. 3
    architecture: government_central
    decides: assistive
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police:
      mode: conditional
      circumstances: normal_times
      authorisation: statutory_request
      legal_basis:
        term: legal_obligation
        citation: Ordenanza municipal 218, art. 10
    rights: [access, correction, object]
    refusal:
      consequence: not_possible
exemption:
  ground: not_yet_assessed
  review_on: 2027-03-01
---
deployment: hill-drones
name:
  es: Drones de los cerros
  en: Hillside drones
summary:
  es: Dos drones buscan humo en las quebradas los días de calor.
  en: Two drones look for smoke in the ravines on hot days.
type: robot_or_drone
sector: safety_resilience_infrastructure
status: in use
starts_on: 2021-09
space: public_space
senses_people: incidentally
tech: [unmanned_aircraft_system, video_camera]
autonomy: human_decides
impact: moderate
purpose: fire_emergency
purpose_text: Detectar incendios a tiempo.
vendor:
  name: Ternflug Robotik GmbH
  country: DE
units: 2
sites:
  - label: Cerro Mirador
    point:
      latitude: "-33.0540"
      longitude: "-71.5891"
review_on: 2028-01-09
data:
  - use: hill-drones-data
    name:
      es: Video aéreo
      en: Aerial video
    summary: Video de quebradas y patios cercanos.
    categories: [Picture, Location]
    source: sensor
    collected_by: government
    keeps:
      - what:
          es: video aéreo
          en: aerial video
        identifiability: identifiable
        mode: fixed
        duration: 15 days
    special_category: no
    purpose: fire_emergency
    legal_basis:
      term: public_interest
      citation: Ordenanza municipal 218, art. 3
    architecture: government_central
    decides: none
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police:
      mode: conditional
      circumstances: normal_times
      authorisation: court_order
      legal_basis:
        term: legal_obligation
        citation: Ordenanza municipal 218, art. 10
    rights: [access, correction, object]
    refusal:
      consequence: not_possible
assessment:
  nickname: hill-drones-pia
  kind: PIA
  completed: 2025-11-26
  valid_until: 2028-11-20
  assessor:
    party:
      name: Fundación Cerro Abierto
      role: auditor
      country: CL
    independence: external
  lifecycle: all
  criteria:
    - text: No existe un medio menos invasivo
      result: met
    - text: Cada consulta queda registrada
      result: met
  asked:
    - group: residents
      held_on: 2025-10-22
    - group: legal_expert
      held_on: 2025-11-12
  outcome: risks_mitigated
  recommendation: continue
  public_summary:
    es: Los patios se ven desde el aire, por lo que solo bomberos revisa el video.
    en: Yards are visible from the air, so only the fire service views the video.
---
deployment: beach
name:
  es: Cámaras de la playa
  en: Beach cameras
summary:
  es: Cuatro cámaras vigilan el paseo de la playa.
  en: Four cameras watch the beach promenade.
type: camera_system
sector: safety_resilience_infrastructure
status: in use
starts_on: 2022-07
space: public_space
senses_people: yes
tech: [video_camera, identifiable_video]
autonomy: human_decides
impact: moderate
purpose: safety_security
purpose_text: Prevenir daños al mobiliario.
vendor:
  name: Oogmaat Systemen BV
  country: NL
units: 4
sites:
  - label: Muelle
    point:
      latitude: "-33.0484"
      longitude: "-71.5844"
  - label: Caleta
    point:
      latitude: "-33.0516"
      longitude: "-71.5845"
review_on: 2028-01-09
data:
  - use: beach-data
    name:
      es: Video del paseo
      en: Promenade video
    summary: Video sin sonido.
    categories: [Picture, CurrentLocation]
    source: sensor
    collected_by: government
    keeps:
      - what:
          es: video del paseo
          en: promenade video
        identifiability: identifiable
        mode: fixed
        duration: 15 days
    special_category: no
    purpose: safety_security
    legal_basis:
      term: public_interest
      citation: Ordenanza municipal 218, art. 3
    architecture: government_central
    decides: none
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police:
      mode: conditional
      circumstances: normal_times
      authorisation: court_order
      legal_basis:
        term: legal_obligation
        citation: Ordenanza municipal 218, art. 10
    rights: [access, correction, object]
    refusal:
      consequence: not_possible
exemption:
  ground: not_yet_assessed
  review_on: 2026-12-01
---
service: tsunami-routes
name:
  es: Rutas de evacuación
  en: Tsunami escape routes
summary:
  es: Encuentre la zona segura más cercana.
  en: Find the nearest safe ground.
life_event: emergency
sector: safety_resilience_infrastructure
status: in use
starts_on: 2020
channels:
  - kind: web
    url: https://bahia-clara.example/tsunami-routes
    languages: [es, en]
    accessibility: WCAG_2_1_AA
  - kind: counter
    place: Edificio consistorial
    languages: [es]
offline_alternative: yes
identity_needed: no
---
service: vehicle-permit
name:
  es: Permiso de circulación
  en: Vehicle permit
summary:
  es: Pague el permiso anual de su vehículo.
  en: Pay the yearly permit for your vehicle.
life_event: tax
sector: mobility_delivery
status: in use
starts_on: 2020
channels:
  - kind: web
    url: https://bahia-clara.example/vehicle-permit
    languages: [es, en]
    accessibility: WCAG_2_1_AA
  - kind: counter
    place: Edificio consistorial
    languages: [es]
offline_alternative: yes
identity_needed: yes
data:
  - use: vehicle-permit-data
    name:
      es: Permisos
      en: Permits
    summary: Patente y datos del propietario.
    categories: [Name, VehicalLicenseNumber]
    source: controller_records
    collected_by: government
    keeps:
      - what:
          es: permisos
          en: permits
        identifiability: identifiable
        mode: fixed
        duration: 6 years
    special_category: no
    purpose: ServiceProvision
    legal_basis:
      term: public_interest
      citation: Ordenanza municipal 218, art. 3
    architecture: government_central
    decides: none
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police: none
    rights: [access, correction, object]
    refusal:
      consequence: service_limited
