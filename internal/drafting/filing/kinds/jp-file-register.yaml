# The items of Article 74(1), numbers 1 to 7, 9 and 10, as Article 75(1) asks for them, and the kind
# of file that the Cabinet Order adds. Articles 110 and 117 add the lines on anonymised information,
# and Article 75(4) that on a by-law. The labels of those lines are model-labelled.
kind: jp-file-register
title: {ja: 個人情報ファイル簿, en: Japan's personal information file register}
source:
  ja: 個人情報の保護に関する法律（平成15年法律第57号）第75条、第74条第1項、第110条、第117条
  en: Act on the Protection of Personal Information (Act No. 57 of 2003), Articles 75, 74(1), 110 and 117
url: https://laws.e-gov.go.jp/law/415AC0000000057
read_on: 2026-12-30
note:
  ja: 地方公共団体の機関について法が定める事項を載せたもので、個人情報保護委員会の様式ではありません。掲載の要否（職員の人事・給与のファイル、本人の数が1,000人未満のファイルなど。第75条第2項）は判断していません。空欄は、該当する場合に書き加えてください。
  en: >-
    It has the items that the Act asks of a local government, and is not the Commission's own form. You decide which files Article 75(2) exempts,
    such as those on staff and payroll, or on fewer than 1,000 people. Fill in the empty lines where they apply.
countries: [JP]
language: ja
outputs: [html, pdf, xlsx]
sheets: true
rows: data_use
when: ["!identifiability=none"]

items:
  - key: name
    label: {ja: 個人情報ファイルの名称, en: Name of the file}
    from: [words.name, name]
  - key: body
    label: {ja: 行政機関等の名称, en: Name of the public body}
    from: [words.controller, "parties[role=data_controller].name", folder.public_body, "parties[role=accountable].name", city.names]
    ask: [folder.public_body]
  - key: department
    label: {ja: 個人情報ファイルが利用に供される事務をつかさどる組織の名称, en: Department that uses the file}
    from:
      - words.department
      - "parties[role=data_controller].department"
      - "parties[role=accountable].department"
      - "used_by.parties[role=accountable].department"
      - words.office
  - key: purposes
    label: {ja: 個人情報ファイルの利用目的, en: Purposes}
    from: [words.purpose, {from: purposes, show: {from: [text, term]}}, used_by.words.purpose, used_by.purpose_text]
  - key: recorded_items
    label: {ja: 記録項目, en: Recorded items}
    all: [words.personal_data, {from: [words.recorded_items, {from: recorded_items, named: record.recorded_items}]}]
  - key: subjects
    label: {ja: 記録範囲, en: Whose data are recorded}
    from: [words.subjects, {from: subjects, beside: true}]
    join: 、
  - key: how_collected
    label: {ja: 記録情報の収集方法, en: How the data are collected}
    from: [words.how_collected, how_collected, words.data_source, {from: source, beside: true}]
  - key: special_category
    label: {ja: 要配慮個人情報が含まれるときは、その旨, en: Whether it holds sensitive data}
    from: [words.special_categories, {from: special_category, map: {"yes": 含む, "no": 含まない}, beside: true}]
  - key: recipients
    label: {ja: 記録情報の経常的提供先, en: Regular recipients}
    all:
      - words.recipients
      - {from: recipients.party, show: name, named: name}
      - {from: government_access.levels, when: [government_access.mode=routine]}
    none: [no_recipients=yes]
    whole: [words.recipients or recipients or no_recipients=yes]
    ask: [no_recipients, recipients]
  - key: requests
    label: {ja: 開示請求等を受理する組織の名称及び所在地, en: Name and address of the office that takes requests}
    from: [words.requests_address, requests_address]
  # No field says whether another law has a procedure of its own, so the line is left for the officer.
  - key: special_procedures
    label: {ja: 訂正及び利用停止に関する他の法令の規定による特別の手続等, en: Special procedures under other laws for correction and suspension of use}
    optional: true
    value: ""
  - key: file_form
    label: {ja: 個人情報ファイルの種別, en: Computer or paper file}
    from:
      - words.file_form
      - from: file_form
        map:
          computer: 法第60条第2項第1号（電算処理ファイル）
          paper: 法第60条第2項第2号（マニュアル処理ファイル）
          both: 法第60条第2項第1号（電算処理ファイル）、同項第2号（マニュアル処理ファイル）
  - {key: paper_files, label: {ja: 政令第21条第7項に該当するファイル, en: Paper files under Article 21(7) of the Cabinet Order}, optional: true, value: ""}
  - {key: proposals, label: {ja: 行政機関等匿名加工情報の提案の募集をする個人情報ファイルである旨, en: Whether proposals for anonymised information are invited}, optional: true, value: ""}
  - {key: proposals_office, label: {ja: 行政機関等匿名加工情報の提案を受ける組織の名称及び所在地, en: Office that takes those proposals}, optional: true, value: ""}
  - {key: anonymised, label: {ja: 行政機関等匿名加工情報の概要, en: Outline of the anonymised information that was made}, optional: true, value: ""}
  - {key: anonymised_office, label: {ja: 作成された行政機関等匿名加工情報に関する提案を受ける組織の名称及び所在地, en: Office that takes proposals for its use}, optional: true, value: ""}
  - {key: anonymised_period, label: {ja: 作成された行政機関等匿名加工情報に関する提案をすることができる期間, en: Period for proposals for its use}, optional: true, value: ""}
  - key: sensitive_by_local_law
    label: {ja: 記録情報に条例要配慮個人情報が含まれているときはその旨, en: Whether it holds data that a by-law calls sensitive}
    from: sensitive_by_local_law
    map: {"yes": 含む, "no": 含まない}
  - {key: reference, label: {ja: 管理番号, en: Reference}, optional: true, from: [{from: body.source_id, after: "table:"}, row.id]}
