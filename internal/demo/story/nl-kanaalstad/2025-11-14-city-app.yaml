deployment: stadsapp
name: {nl: Kanaalstad-app, en: Kanaalstad app, tr: Kanaalstad uygulaması, ar: تطبيق كنالستاد}
summary:
  nl: Eén app voor parkeren, afval, meldingen en afspraken. Alles kan ook zonder app.
  en: One app for parking, waste, reports and appointments. All of it works without the app too.
  tr: Park, atık, bildirim ve randevu için tek uygulama. Hepsi uygulama olmadan da yapılabilir.
  ar: تطبيق واحد لمواقف السيارات والنفايات والبلاغات والمواعيد. كل شيء متاح أيضًا دون التطبيق.
type: app
sector: government_services
status: in use since 2023-01-16
space: online
senses_people: no
tech: [personal_device]
impact: moderate
purpose: agency_interaction - Vaste zaken met de stad regelen zonder rij.
accountable: Gemeente Kanaalstad, Klantcontactcentrum
vendor: Kadepunt Apps BV (NL)
public_page: https://kanaalstad.example/app
review_on: 2028-06-01
data:
  - use: app-account
    name: {nl: Account in de app, en: App account}
    summary: Mailadres, adres voor de afvalkalender en uw lopende zaken. Geen plaatsbepaling buiten een melding.
    categories: [EmailAddress, HomeLocation, complaint_or_report]
    from: data_subject, by government
    keeps:
      - account - identifiable - until het account wordt opgezegd
      - melding met plaats - identifiable - 1 year
      - storingslog - pseudonymous - 14 days
    special_category: no
    subjects: [Citizen, User]
    purpose: RequestedServiceProvision - Zaken afhandelen en terugmelden.
    legal_basis: public_interest, Algemene wet bestuursrecht art. 2:15
    architecture: government_central
    decides: none
    safeguards: [EncryptionAtRest, MultiFactorAuthentication, PrivacyByDefault]
    police: conditional, normal_times, court_order, legal_obligation, Wetboek van Strafvordering art. 126nd
    rights:
      - access - In de app onder "Wat weten wij".
      - correction
      - be_forgotten - Opzeggen wist het account binnen een dag.
    refusal: alternative_offered - Balie, telefoon en post doen hetzelfde, voor dezelfde prijs.
assessment:
  nickname: stadsapp-dpia
  kind: DPIA
  completed: 2025-02-24
  valid_until: 2028-02-23
  assessor: Universiteit aan de Delta, vakgroep Recht en Techniek (NL), external
  lifecycle: [collection, transfer, storage, use, deletion]
  criteria:
    - De app vraagt niets wat de balie niet vraagt - met
    - Meldingen zonder account kunnen ook - met
    - Geen code van advertentienetwerken - met
  risks:
    - compromise_of_privacy - een gedeelde telefoon toont zaken van een ander - 3x3 - code of vingerafdruk bij elke zaak - 2
    - autonomy_loss - wie geen telefoon heeft raakt achterop - 2x4 - zelfde termijn en prijs aan de balie - 1
  asked:
    - residents 2024-11-12 - panel van negentig Kanaalstadters
    - persons_with_disabilities 2024-11-26 - test met schermlezers
    - privacy_specialist 2024-12-10
  outcome: risks_mitigated
  recommendation: continue
  public_summary:
    nl: De app bewaart weinig en volgt niemand. Het grootste risico is een gedeelde telefoon; daarom vraagt elke zaak om een code. Wie geen app wil, verliest niets.
    en: The app keeps little and follows nobody. The largest risk is a shared phone, so every case asks for a code. Who doesn't want the app loses nothing.
    tr: Uygulama az veri saklar ve kimseyi izlemez. En büyük risk ortak kullanılan telefondur; bu yüzden her işlem kod ister. Uygulamayı istemeyen hiçbir şey kaybetmez.
    ar: يحفظ التطبيق القليل ولا يتتبع أحدًا. أكبر خطر هو الهاتف المشترك، لذلك تطلب كل معاملة رمزًا. ومن لا يريد التطبيق لا يخسر شيئًا.
