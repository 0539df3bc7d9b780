service: geboorteaangifte
name: {nl: Aangifte van geboorte, en: Registering a birth, tr: Doğum bildirimi, ar: تسجيل مولود}
summary:
  nl: Meld de geboorte van een kind binnen drie werkdagen. U krijgt een afschrift van de akte mee.
  en: Register the birth of a child within three working days. You get a copy of the certificate.
  tr: Bir çocuğun doğumunu üç iş günü içinde bildirin. Belgenin bir örneği size verilir.
  ar: سجّل ولادة الطفل خلال ثلاثة أيام عمل، وتحصل على نسخة من الشهادة.
life_event: birth
sector: civil_status
status: in use since 2018-06
competent_body: Gemeente Kanaalstad, Burgerzaken
channels:
  - web https://kanaalstad.example/geboorte - nl, en, tr, ar - WCAG_2_2_AA
  - counter Stadskantoor, Sluisplein 1 - nl, en
  - kind: counter
    place: Delta Ziekenhuis, kraamafdeling
    languages: [nl, tr]
    hours: Werkdagen van 10 tot 12 uur
access_point: stadsapp
offline_alternative: yes
fee: Gratis. Een extra afschrift kost 17 euro.
identity_needed: yes
data:
  - use: geboortegegevens
    name: {nl: Gegevens voor de geboorteakte, en: Data for the birth certificate}
    summary: Namen, plaats en uur van geboorte en de ouders, zoals de wet ze voorschrijft.
    categories: [Name, BirthDate, BirthPlace, Parent, OfficialID]
    from: data_subject, by government
    keeps:
      - akte - identifiable - 100 years, Burgerlijk Wetboek boek 1 art. 17a
      - kopie van het legitimatiebewijs - identifiable - none
    special_category: no
    subjects: [Child, ParentOfDataSubject]
    purpose: RecordManagement - De burgerlijke stand bijhouden.
    legal_basis: legal_obligation, Burgerlijk Wetboek boek 1 art. 19
    architecture: government_central
    decides: none
    police: conditional, normal_times, statutory_request, legal_obligation, Wet basisregistratie personen art. 3.5
    rights: [access, correction]
    refusal: penalty, Burgerlijk Wetboek boek 1 art. 19e - Wie niet aangeeft is strafbaar; de ambtenaar kan de akte dan zelf opmaken.
---
service: verhuizing
name: {nl: Verhuizing doorgeven, en: Reporting a move, tr: Taşınma bildirimi, ar: الإبلاغ عن تغيير السكن}
summary:
  nl: Geef uw nieuwe adres door vanaf vier weken voor tot vijf dagen na de verhuizing.
  en: Report your new address from four weeks before until five days after the move.
  tr: Yeni adresinizi taşınmadan dört hafta öncesinden beş gün sonrasına kadar bildirin.
  ar: أبلغ عن عنوانك الجديد من أربعة أسابيع قبل الانتقال حتى خمسة أيام بعده.
life_event: moving
sector: civil_status
status: in use since 2015
competent_body: Gemeente Kanaalstad, Burgerzaken
channels:
  - web https://kanaalstad.example/verhuizen - nl, en, tr, ar - WCAG_2_2_AA
  - app Kanaalstad-app - nl, en, tr, ar - EN_301_549
  - post Postbus 400, Kanaalstad - nl
  - counter Stadskantoor, Sluisplein 1 - nl, en
access_point: stadsapp
deployments: [stadsapp]
offline_alternative: yes
identity_needed: yes
data: [app-account]
---
service: parkeervergunning
name: {nl: Parkeervergunning bewoners, en: Residents' parking permit, tr: Sakinler için park izni, ar: تصريح وقوف للسكان}
summary:
  nl: Een vergunning op kenteken voor uw eigen buurt, per kwartaal opzegbaar.
  en: A permit on your number plate for your own quarter; you can end it every three months.
  tr: Kendi mahalleniz için plakaya bağlı, üç ayda bir iptal edilebilen izin.
  ar: تصريح مرتبط بلوحة سيارتك لحيّك، ويمكن إلغاؤه كل ثلاثة أشهر.
life_event: mobility
sector: mobility_delivery
status: in use since 2019-03-01
competent_body: Gemeente Kanaalstad, afdeling Belastingen
operator: Kadeklok Parkeerbeheer BV (NL)
channels:
  - web https://kanaalstad.example/parkeren - nl, en, tr, ar - WCAG_2_1_AA
  - phone 14 0100 - nl
  - counter Stadskantoor, Sluisplein 1 - nl, en
deployments: [scanauto]
offline_alternative: yes
fee: 11 euro per maand voor de eerste auto.
identity_needed: yes
data: [kentekenscans]
---
service: grofvuil
name: {nl: Grofvuil laten ophalen, en: Bulky waste collection, tr: Büyük atık toplama, ar: جمع النفايات الكبيرة}
summary:
  nl: Maak een afspraak; wij halen meubels en apparaten binnen een week bij de deur op.
  en: Make an appointment; we collect furniture and appliances at your door within a week.
  tr: Randevu alın; mobilya ve cihazları bir hafta içinde kapınızdan alırız.
  ar: احجز موعدًا، ونأخذ الأثاث والأجهزة من أمام بابك خلال أسبوع.
life_event: housing
sector: city_management
status: in use since 2012
competent_body: Gemeente Kanaalstad, Stadsreiniging
channels:
  - app Kanaalstad-app - nl, en, tr, ar - EN_301_549
  - phone 14 0100 - nl, en
  - web https://kanaalstad.example/grofvuil - nl, en, tr, ar - WCAG_2_2_AA
access_point: stadsapp
offline_alternative: yes
fee: Tweemaal per jaar gratis.
identity_needed: no
# Written in English first: the library's own language for newcomers.
---
service: library-card
language: en
name: {en: Library card for newcomers, nl: Bibliotheekpas voor nieuwkomers, tr: Yeni gelenler için kütüphane kartı, ar: بطاقة مكتبة للقادمين الجدد, ja: 新住民のための図書館カード}
summary:
  en: A free card for the first year, with language lessons, computers and quiet rooms in all six libraries.
  nl: Een gratis pas voor het eerste jaar, met taallessen, computers en stille kamers in alle zes bibliotheken.
  tr: İlk yıl ücretsiz kart; altı kütüphanenin hepsinde dil dersi, bilgisayar ve sessiz oda.
  ar: بطاقة مجانية في السنة الأولى، مع دروس لغة وحواسيب وغرف هادئة في المكتبات الست.
  ja: 最初の一年は無料です。市内六つの図書館で、語学講座、パソコン、静かな部屋を利用できます。
life_event: education
sector: education_culture_tourism
status: in use since 2024-02-05
competent_body: Stichting Bibliotheken Kanaalstad
channels:
  - counter Any of the six libraries - nl, en, tr, ar
  - web https://kanaalstad.example/library - nl, en, tr, ar, ja - WCAG_2_2_AA
offline_alternative: yes
fee: Free for a year, then 24 euros.
identity_needed: no
