# Publication standard 1.0 of the Dutch Algorithm Register. The keys, limits and permitted values are
# those of backend/app/schemas/config/v1_0.json in github.com/MinBZK/Algoritmeregister at 4885a05. An
# item that is not optional is one that the standard requires. The English labels are model-labelled.
kind: nl-algorithm-register
title: {nl: Algoritmeregister van de Nederlandse overheid, en: The Dutch Algorithm Register}
source:
  nl: Publicatiestandaard 1.0 van het Algoritmeregister
  en: Publication standard 1.0 of the Dutch Algorithm Register
url: https://github.com/MinBZK/Algoritmeregister
read_on: 2026-12-30
note:
  nl: Het register van het ministerie van BZK neemt geen bestand aan. Neem de teksten over van de afdrukpagina, of laat elke registratie apart naar de API sturen. Een registratie waarin iets ontbreekt of te lang is, voldoet niet aan de standaard. De publicatiecategorie kiest u zelf; die volgt niet uit de impactklasse.
  en: The Ministry of the Interior's register takes no file. Copy the texts from the printable page, or have each record sent to its API. A record in which something is missing or too long is not valid by the standard. You choose the publication category yourself, because it does not follow from the impact class.
countries: [NL]
language: nl
outputs: [json, html]
markup: html # See backend/app/util/html.py. The items with breaks are those with allowed_html_tags.
rows: deployment
when: ["type=algorithm_or_ai or legal_class"]

items:
  - {key: name, label: {nl: Naam, en: Name}, from: [words.name, name], max: 100}
  - {key: description_short, label: {nl: Korte omschrijving, en: Short description}, from: [words.summary, summary], max: 400}
  - key: organization
    label: {nl: Organisatienaam, en: Organisation}
    from: "parties[role=accountable].name"
    max: 100
  - key: category
    label: {nl: Thema, en: Theme}
    all:
      - from: entries.category
        map:
          Organisatie en bedrijfsvoering: "*"
          Cultuur en recreatie: "*"
          Economie: "*"
          Overheidsfinanciën: "*"
          Wonen: "*"
          Internationaal: "*"
          Migratie en integratie: "*"
          Natuur en milieu: "*"
          Onderwijs en wetenschap: "*"
          Openbare orde en veiligheid: "*"
          Recht: "*"
          Ruimte en infrastructuur: "*"
          Sociale zekerheid: "*"
          Verkeer: "*"
          Werk: "*"
          Zorg en gezondheid: "*"
      # Our other sectors are wider than any one theme, or cut across several.
      - {from: sectors, map: {mobility_delivery: Verkeer, environment: Natuur en milieu, health: Zorg en gezondheid, "*": ""}}
    list: true
    optional: true
  - key: status
    label: Status
    from: status
    map:
      planned: In ontwikkeling
      procurement: In ontwikkeling
      development: In ontwikkeling
      pilot: In gebruik # The standard asks for this where a system is both in development and in use.
      in_use: In gebruik
      suspended: Buiten gebruik
      retired: Buiten gebruik
  - {key: begin_date, label: {nl: Begindatum, en: Start}, from: starts_on, as: month, optional: true}
  - key: end_date
    label: {nl: Einddatum, en: End}
    from: ends_on
    when: [status=retired] # It is the month in which the use ended, never a planned one.
    as: month
    optional: true
  - key: contact_email
    label: {nl: Contactgegevens, en: Contact}
    from: ["parties[role=accountable].contact", city.contact]
    max: 500
  - {key: website, label: {nl: Link naar publiekspagina, en: Public page}, from: [public_page, words.public_page], max: 500, optional: true}
  - key: publication_category
    label: {nl: Publicatiecategorie, en: Publication category}
    from: legal_class # Never impact_class: "high-risk" is a legal class.
    map: {high_risk_ai: Hoog-risico AI-systeem, impactful: Impactvolle algoritmes, other: Overige algoritmes}
  - {key: url, label: {nl: Link naar bronregistratie, en: Source record}, from: ["body.imported_from[0]", words.url], max: 500, optional: true}
  - {key: goal, label: {nl: Doel en impact, en: Goal and impact}, from: [words.purpose, purpose_text], max: 2500, breaks: true, optional: true}
  - key: proportionality
    label: {nl: Afwegingen, en: Considerations}
    all: [{from: [words.proportionality, proportionality]}, {from: [words.alternatives, alternatives_considered]}]
    max: 2500
    breaks: true
    optional: true
  - {key: human_intervention, label: {nl: Menselijke tussenkomst, en: Human intervention}, from: [words.oversight, human_oversight], max: 2500, breaks: true, optional: true}
  - key: risks
    label: {nl: Risicobeheer, en: Risk management}
    all: [column.risks, {from: assessments.risks, show: [{from: [text, harm]}, mitigation, acceptance]}]
    max: 2500
    breaks: true
    optional: true
  - {key: lawful_basis, label: {nl: Wettelijke basis, en: Legal basis}, from: [words.task_basis, task_basis, words.legal_basis], max: 2500, breaks: true, optional: true}
  - key: lawful_basis_grouping
    label: {nl: Verwijzingen wettelijke basis, en: References to the legal basis}
    from: entries.lawful_basis_grouping
    show: [title, url]
    list: true
    optional: true
    items:
      - {key: title, label: {nl: Titel van wettelijke basis, en: Title of a legal basis}, from: title, max: 100}
      - {key: link, label: {nl: Link naar wettelijke basis, en: Link to a legal basis}, from: url, max: 500}
  - {key: process_index_url, label: {nl: Link naar verwerkingsregister, en: Record of processing}, from: column.process_index_url, max: 500, optional: true}
  - key: impacttoetsen_grouping
    label: {nl: Impacttoetsen, en: Impact assessments}
    all:
      - {from: entries.impacttoetsen_grouping, show: [title, url]}
      - from: "assessments[state=completed,kind]"
        show: [kind, report.url]
        named: [{from: kind, map: {dpia: Data Protection Impact Assessment (DPIA), iama: Impact Assessment Mensenrechten en Algoritmes (IAMA), pre_scan: Pre-scan DPIA, "*": "*"}}, report.url]
    list: true
    optional: true
    items:
      - key: title
        from:
          - {from: kind, map: {dpia: Data Protection Impact Assessment (DPIA), iama: Impact Assessment Mensenrechten en Algoritmes (IAMA), pre_scan: Pre-scan DPIA, "*": "*"}}
          - title
      - {key: link, from: [report.url, url], max: 500, optional: true}
  - key: impacttoetsen
    label: {nl: Toelichting op impacttoetsen, en: Why there is no assessment}
    all:
      - column.impacttoetsen
      - {from: column.dpia, map: {"": ""}} # Only older standards have this key, so it is a gap.
      - {from: [exemption.text, exemption.ground]}
    max: 2500
    breaks: true
    optional: true
  - key: source_data
    label: {nl: Gegevens, en: Data}
    all:
      - column.source_data
      - {from: data_uses, show: {from: [words.recorded_items, recorded_items, words.personal_data, words.summary, summary]}}
    max: 2500
    breaks: true
    optional: true
  - key: source_data_grouping
    label: {nl: Verwijzingen gegevensbronnen, en: References to data sources}
    from: entries.source_data_grouping
    show: [title, url]
    list: true
    optional: true
    items:
      - {key: title, label: {nl: Titel van gegevensbron, en: Title of a data source}, from: title, max: 500}
      - {key: link, label: {nl: Link naar gegevensbron, en: Link to a data source}, from: url, max: 500}
  - {key: methods_and_models, label: {nl: Technische werking, en: How it works}, from: [words.how_it_works, how_it_works], max: 5000, breaks: true, optional: true}
  - {key: provider, label: {nl: Leverancier, en: Supplier}, all: [words.vendor, {from: "parties[role=vendor]", show: name, named: name}], join: ", ", max: 200, optional: true}
  - {key: publiccode, label: {nl: Link naar broncode, en: Source code}, from: [source_code, words.source_code], max: 500, optional: true}
  - {key: lang, label: {nl: Taal, en: Language}, value: nld}
  - {key: standard_version, label: {nl: Versie publicatiestandaard, en: Version of the standard}, value: "1.0"}
  - {key: source_id, label: {nl: Bron-ID, en: The city's own id}, from: row.id, max: 100, optional: true}
  - {key: tags, label: {nl: Zoektermen, en: Search terms}, from: column.tags, max: 2500, breaks: true, optional: true}
  - key: lars
    label: {nl: Algoritme-ID, en: The register's id}
    from: body.source_id
    after: "nl-algoritmeregister:"
    replaces: [contact_email, source_id] # An import takes no person's mailbox, and our id replaces theirs.
    optional: true
