member: cl-bahia-clara
kind: local_government
membership: full
names:
  es: Bahía Clara
  en: Bahía Clara
region: latin_america
population: 243000 (2025)
location: -33.0512 -71.5904
responsible_roles:
  - privacy - Delegada de protección de datos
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
status: in use since 2022-10
space: public_space
senses_people: yes
tech: [video_camera, biometrics]
capabilities: [FaceRecognition]
autonomy: human_decides
impact: high
purpose: safety_security - Reducir los robos en el centro.
vendor: Visagrid Analytics Ltd (GB)
units: 10
sites:
  - Plaza de Armas - -33.0518 -71.5937
  - Catedral - -33.0504 -71.5893
  - Ascensor del Puerto - -33.0500 -71.5911
  - Mercado - -33.0498 -71.5923
review_on: 2028-01-09
data:
  - use: plaza-data
    name:
      es: Rostros captados
      en: Captured faces
    summary: Imagen y plantilla de cada rostro.
    categories: [Picture, FacialPrint]
    from: sensor, by government
    keeps:
      - what:
          es: rostros captados
          en: captured faces
        identifiability: identifiable
        mode: fixed
        duration: 10 days
    special_category: yes
    purpose: safety_security
    legal_basis: public_interest, Ordenanza municipal 218, art. 3
    architecture: government_central
    decides: assistive
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police: conditional, normal_times, court_order, legal_obligation, Ordenanza municipal 218, art. 10
    rights: [access, correction, object]
    refusal: not_possible
assessment:
  nickname: plaza-pia
  kind: PIA
  completed: 2025-09-12
  valid_until: 2028-09-06
  assessor: Fundación Cerro Abierto (CL), external
  lifecycle: all
  criteria:
    - No existe un medio menos invasivo - partly
    - Cada consulta queda registrada - met
  asked: [residents 2025-08-08, legal_expert 2025-08-29]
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
status: in use since 2019-11
space: public_space
senses_people: incidentally
tech: [identifiable_image]
capabilities: [licence_plate_recognition]
autonomy: human_decides
impact: moderate
purpose: enforcement - Detectar vehículos robados.
vendor: Platewarden Inc. (US)
units: 6
sites:
  - Acceso norte - -33.0577 -71.5928
  - Camino costero - -33.0572 -71.5950
  - Ruta del puerto - -33.0578 -71.5924
review_on: 2028-01-09
data:
  - use: gantries-data
    name:
      es: Patentes
      en: Gantry plates
    summary: Patente, pórtico y hora.
    categories: [VehicalLicenseNumber, Location]
    from: sensor, by government
    keeps:
      - what:
          es: patentes
          en: gantry plates
        identifiability: identifiable
        mode: fixed
        duration: 30 days
    special_category: no
    purpose: enforcement
    legal_basis: public_interest, Ordenanza municipal 218, art. 3
    architecture: government_central
    decides: assistive
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police: conditional, normal_times, statutory_request, legal_obligation, Ordenanza municipal 218, art. 10
    rights: [access, correction, object]
    refusal: not_possible
assessment: owed by 2027-03-01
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
status: in use since 2021-09
space: public_space
senses_people: incidentally
tech: [unmanned_aircraft_system, video_camera]
autonomy: human_decides
impact: moderate
purpose: fire_emergency - Detectar incendios a tiempo.
vendor: Ternflug Robotik GmbH (DE)
units: 2
sites:
  - Cerro Mirador - -33.0540 -71.5891
review_on: 2028-01-09
data:
  - use: hill-drones-data
    name:
      es: Video aéreo
      en: Aerial video
    summary: Video de quebradas y patios cercanos.
    categories: [Picture, Location]
    from: sensor, by government
    keeps:
      - what:
          es: video aéreo
          en: aerial video
        identifiability: identifiable
        mode: fixed
        duration: 15 days
    special_category: no
    purpose: fire_emergency
    legal_basis: public_interest, Ordenanza municipal 218, art. 3
    architecture: government_central
    decides: none
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police: conditional, normal_times, court_order, legal_obligation, Ordenanza municipal 218, art. 10
    rights: [access, correction, object]
    refusal: not_possible
assessment:
  nickname: hill-drones-pia
  kind: PIA
  completed: 2025-11-26
  valid_until: 2028-11-20
  assessor: Fundación Cerro Abierto (CL), external
  lifecycle: all
  criteria:
    - No existe un medio menos invasivo - met
    - Cada consulta queda registrada - met
  asked: [residents 2025-10-22, legal_expert 2025-11-12]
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
status: in use since 2022-07
space: public_space
senses_people: yes
tech: [video_camera, identifiable_video]
autonomy: human_decides
impact: moderate
purpose: safety_security - Prevenir daños al mobiliario.
vendor: Oogmaat Systemen BV (NL)
units: 4
sites:
  - Muelle - -33.0484 -71.5844
  - Caleta - -33.0516 -71.5845
review_on: 2028-01-09
data:
  - use: beach-data
    name:
      es: Video del paseo
      en: Promenade video
    summary: Video sin sonido.
    categories: [Picture, CurrentLocation]
    from: sensor, by government
    keeps:
      - what:
          es: video del paseo
          en: promenade video
        identifiability: identifiable
        mode: fixed
        duration: 15 days
    special_category: no
    purpose: safety_security
    legal_basis: public_interest, Ordenanza municipal 218, art. 3
    architecture: government_central
    decides: none
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police: conditional, normal_times, court_order, legal_obligation, Ordenanza municipal 218, art. 10
    rights: [access, correction, object]
    refusal: not_possible
assessment: owed by 2026-12-01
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
status: in use since 2020
channels:
  - web https://bahia-clara.example/tsunami-routes - es, en - WCAG_2_1_AA
  - counter Edificio consistorial - es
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
status: in use since 2020
channels:
  - web https://bahia-clara.example/vehicle-permit - es, en - WCAG_2_1_AA
  - counter Edificio consistorial - es
offline_alternative: yes
identity_needed: yes
data:
  - use: vehicle-permit-data
    name:
      es: Permisos
      en: Permits
    summary: Patente y datos del propietario.
    categories: [Name, VehicalLicenseNumber]
    from: controller_records, by government
    keeps:
      - what:
          es: permisos
          en: permits
        identifiability: identifiable
        mode: fixed
        duration: 6 years
    special_category: no
    purpose: ServiceProvision
    legal_basis: public_interest, Ordenanza municipal 218, art. 3
    architecture: government_central
    decides: none
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police: none
    rights: [access, correction, object]
    refusal: service_limited
