member: br-porto-do-farol
kind: local_government
membership: full
names:
  pt: Porto do Farol
  en: Porto do Farol
region: latin_america
population:
  count: 655000
  year: 2025
location:
  latitude: "-12.9411"
  longitude: "-38.4602"
responsible_roles:
  - scope: privacy
    title: Encarregada de dados
languages: [pt, en]
website: https://porto-do-farol.example
---
declares_none: [wifi_tracking, unmanned_aircraft_system, gunshot_detection]
since: 2026-04-17
until: 2028-03-17
---
deployment: school-gates
name:
  pt: Câmeras nos portões das escolas
  en: School gate cameras
summary:
  pt: Em 22 escolas, câmeras reconhecem os alunos e avisam a família em caso de falta.
  en: At 22 schools, cameras recognise pupils and tell the family if one is absent.
type: camera_system
sector: safety_resilience_infrastructure
status: in use
starts_on: 2019-07
space: public_space
senses_people: yes
tech: [video_camera, biometrics]
capabilities: [FaceRecognition]
autonomy: human_decides
impact: high
purpose: education
purpose_text: Reduzir a evasão escolar.
vendor:
  name: Visagrid Analytics Ltd
  country: GB
units: 22
sites:
  - label: Escola do Farol
    point:
      latitude: "-12.9346"
      longitude: "-38.4706"
  - label: Escola Beira-Mar
    point:
      latitude: "-12.9381"
      longitude: "-38.4679"
  - label: Escola Alto da Colina
    point:
      latitude: "-12.9380"
      longitude: "-38.4692"
  - label: Escola das Dunas
    point:
      latitude: "-12.9346"
      longitude: "-38.4705"
review_on: 2028-04-16
affected:
  - group: Child
    relationship: subject
    vulnerable: yes
data:
  - use: school-gates-data
    name:
      pt: Rostos dos alunos
      en: Pupils' faces
    summary: Modelo do rosto e horário de entrada.
    categories: [Picture, FacialPrint]
    source: sensor
    collected_by: government
    keeps:
      - what:
          pt: rostos dos alunos
          en: pupils' faces
        identifiability: identifiable
        mode: fixed
        duration: 1 year
    special_category: yes
    purpose: education
    legal_basis:
      term: public_interest
      citation: Lei Municipal 4.812, art. 6
    architecture: government_central
    decides: assistive
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police:
      mode: conditional
      circumstances: normal_times
      authorisation: court_order
      legal_basis:
        term: legal_obligation
        citation: Lei Municipal 4.812, art. 15
    rights: [access, correction, object]
    refusal:
      consequence: not_possible
exemption:
  ground: not_yet_assessed
  review_on: 2026-12-15
---
deployment: carnival
name:
  pt: Portais do carnaval
  en: Carnival gates
summary:
  pt: Durante a festa, câmeras comparam rostos com mandados de prisão.
  en: During the festival, cameras compare faces with arrest warrants.
type: camera_system
sector: safety_resilience_infrastructure
status: in use
starts_on: 2019-04
space: public_space
senses_people: yes
tech: [video_camera, biometrics]
capabilities: [FaceRecognition]
autonomy: human_decides
impact: high
purpose: safety_security
purpose_text: Localizar foragidos.
vendor:
  name: Visagrid Analytics Ltd
  country: GB
units: 8
sites:
  - label: Praça da Matriz
    point:
      latitude: "-12.9486"
      longitude: "-38.4583"
  - label: Ladeira do Porto
    point:
      latitude: "-12.9488"
      longitude: "-38.4617"
review_on: 2028-04-16
data:
  - use: carnival-data
    name:
      pt: Imagens dos foliões
      en: Pictures of revellers
    summary: Foto de cada pessoa que passa pelo portal.
    categories: [Picture, FacialPrint]
    source: sensor
    collected_by: government
    keeps:
      - what:
          pt: imagens dos foliões
          en: pictures of revellers
        identifiability: identifiable
        mode: fixed
        duration: 30 days
    special_category: yes
    purpose: safety_security
    legal_basis:
      term: public_interest
      citation: Lei Municipal 4.812, art. 6
    architecture: government_central
    decides: assistive
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police:
      mode: routine
      circumstances: normal_times
      authorisation: contract
      legal_basis:
        term: legal_obligation
        citation: Lei Municipal 4.812, art. 15
    rights: [access, correction, object]
    refusal:
      consequence: not_possible
assessment:
  nickname: carnival-pia
  kind: PIA
  completed: 2026-03-17
  valid_until: 2029-03-11
  assessor:
    party:
      name: Instituto Maré Aberta
      role: auditor
      country: BR
    independence: external
  lifecycle: all
  criteria:
    - text: A finalidade exige esses dados
      result: partly
    - text: Todo acesso fica registrado
      result: met
  asked:
    - group: residents
      held_on: 2026-02-10
    - group: legal_expert
      held_on: 2026-03-03
  outcome: risks_mitigated
  recommendation: continue
  public_summary:
    pt: Duas pessoas foram detidas por engano no teste.
    en: Two people were wrongly detained in the trial.
---
deployment: seafront
name:
  pt: Radares da orla
  en: Seafront speed cameras
summary:
  pt: Radares fotografam a placa de quem passa de 50 km/h.
  en: Cameras photograph the plates of cars above 50 km/h.
type: camera_system
sector: mobility_delivery
status: in use
starts_on: 2021-02
space: public_space
senses_people: incidentally
tech: [identifiable_image]
capabilities: [licence_plate_recognition]
autonomy: human_decides
impact: moderate
purpose: enforcement
purpose_text: Reduzir atropelamentos.
vendor:
  name: Platewarden Inc.
  country: US
units: 15
sites:
  - label: Avenida Atlântica
    point:
      latitude: "-12.9338"
      longitude: "-38.4588"
  - label: Curva do Farol
    point:
      latitude: "-12.9361"
      longitude: "-38.4590"
  - label: Mercado do Peixe
    point:
      latitude: "-12.9344"
      longitude: "-38.4597"
review_on: 2028-04-16
data:
  - use: seafront-data
    name:
      pt: Placas
      en: Speeding plates
    summary: Placa, velocidade e horário.
    categories: [VehicalLicenseNumber, Location]
    source: sensor
    collected_by: government
    keeps:
      - what:
          pt: placas
          en: speeding plates
        identifiability: identifiable
        mode: fixed
        duration: 5 years
    special_category: no
    purpose: enforcement
    legal_basis:
      term: public_interest
      citation: Lei Municipal 4.812, art. 6
    architecture: government_central
    decides: assistive
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police:
      mode: conditional
      circumstances: normal_times
      authorisation: court_order
      legal_basis:
        term: legal_obligation
        citation: Lei Municipal 4.812, art. 15
    rights: [access, correction, object]
    refusal:
      consequence: not_possible
assessment:
  nickname: seafront-pia
  kind: PIA
  completed: 2026-01-29
  valid_until: 2029-01-23
  assessor:
    party:
      name: Instituto Maré Aberta
      role: auditor
      country: BR
    independence: external
  lifecycle: all
  criteria:
    - text: A finalidade exige esses dados
      result: met
    - text: Todo acesso fica registrado
      result: met
  asked:
    - group: residents
      held_on: 2025-12-25
    - group: legal_expert
      held_on: 2026-01-15
  outcome: risks_mitigated
  recommendation: continue
  public_summary:
    pt: Só quem excede o limite é fotografado.
    en: Only speeding cars are photographed.
---
pledge: pledge
target: transparency_and_privacy
nickname: street-signs
text:
  pt: Toda câmera terá uma placa que diz quem filma e por quê.
  en: Every camera will have a sign that says who films and why.
state: planned
due: 2026-11-05
consequence:
  for: city
  kind: publication
---
service: clinic
name:
  pt: Marcar consulta
  en: Book a clinic visit
summary:
  pt: Marque uma consulta no posto do seu bairro.
  en: Book a visit at your local clinic.
life_event: health
sector: health
status: in use
starts_on: 2022
channels:
  - kind: web
    url: https://porto-do-farol.example/clinic
    languages: [pt, en]
    accessibility: WCAG_2_1_AA
  - kind: counter
    place: Paço Municipal
    languages: [pt]
offline_alternative: yes
identity_needed: yes
data:
  - use: clinic-data
    name:
      pt: Agendamentos
      en: Appointments
    summary: Nome, cartão de saúde e especialidade.
    categories: [Name, OfficialID, Health]
    source: data_subject
    collected_by: government
    keeps:
      - what:
          pt: agendamentos
          en: appointments
        identifiability: identifiable
        mode: fixed
        duration: 2 years
    special_category: yes
    purpose: ServiceProvision
    legal_basis:
      term: public_interest
      citation: Lei Municipal 4.812, art. 6
    architecture: government_central
    decides: none
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police: none
    rights: [access, correction, object]
    refusal:
      consequence: service_limited
---
deployment: slopes
name:
  pt: Sensores de encosta
  en: Landslide sensors
summary:
  pt: Trinta sensores medem a chuva e o movimento do solo.
  en: Thirty sensors measure rain and ground movement.
type: sensor_network
sector: environment
status: in use
starts_on: 2023-02
space: public_space
senses_people: no
tech: [inclinometer, soil_moisture_sensor]
impact: low
purpose: fire_emergency
purpose_text: Acionar as sirenes antes de um deslizamento.
vendor:
  name: Delta Meetkast BV
  country: NL
units: 30
sites:
  - label: Alto da Colina
    point:
      latitude: "-12.9397"
      longitude: "-38.4625"
  - label: Morro do Cruzeiro
    point:
      latitude: "-12.9423"
      longitude: "-38.4644"
---
service: enrol
name:
  pt: Matrícula escolar
  en: School enrolment
summary:
  pt: Matricule seu filho na escola mais próxima.
  en: Enrol your child at the nearest school.
life_event: education
sector: education_culture_tourism
status: in use
starts_on: 2022
channels:
  - kind: web
    url: https://porto-do-farol.example/enrol
    languages: [pt, en]
    accessibility: WCAG_2_1_AA
  - kind: counter
    place: Paço Municipal
    languages: [pt]
offline_alternative: yes
identity_needed: yes
data:
  - use: enrol-data
    name:
      pt: Matrículas
      en: Enrolments
    summary: Nome, nascimento e endereço.
    categories: [Name, BirthDate, PhysicalAddress]
    source: data_subject
    collected_by: government
    keeps:
      - what:
          pt: matrículas
          en: enrolments
        identifiability: identifiable
        mode: fixed
        duration: 10 years
    special_category: no
    purpose: ServiceProvision
    legal_basis:
      term: public_interest
      citation: Lei Municipal 4.812, art. 6
    architecture: government_central
    decides: none
    safeguards: [EncryptionAtRest, LoggingPolicy]
    police: none
    rights: [access, correction, object]
    refusal:
      consequence: service_limited
