# The controller's record. The items follow the letters of Article 30(1). The labels are model-labelled.
kind: gdpr-30
title:
  en: Record of processing activities
  nl: Register van de verwerkingsactiviteiten
  fr: Registre des activités de traitement
  es: Registro de las actividades de tratamiento
  ar: سجل أنشطة المعالجة
  ja: 取扱活動の記録
  zh: 处理活动记录
  ko: 처리 활동 기록
source:
  en: Regulation (EU) 2016/679 (GDPR), Article 30(1)
  nl: Verordening (EU) 2016/679 (AVG), artikel 30, lid 1
  fr: Règlement (UE) 2016/679 (RGPD), article 30, paragraphe 1
  es: Reglamento (UE) 2016/679 (RGPD), artículo 30, apartado 1
  ar: اللائحة الأوروبية 2016/679 (GDPR)، المادة 30(1)
  ja: EU規則2016/679（GDPR）第30条第1項
  zh: 欧盟条例2016/679（GDPR）第30条第1款
  ko: EU 규정 2016/679(GDPR) 제30조 제1항
url: https://eur-lex.europa.eu/eli/reg/2016/679/oj
read_on: 2026-12-30
note:
  en: It lists the uses of personal data that were entered in Cityproof. The law asks for all processing, payroll too.
  nl: Het bevat het gebruik van persoonsgegevens dat in Cityproof is ingevoerd. De wet vraagt om alle verwerkingen, ook de salarisadministratie.
  fr: Il recense les usages de données personnelles saisis dans Cityproof. La loi vise tous les traitements, y compris la paie.
  es: Recoge los usos de datos personales introducidos en Cityproof. La ley exige todos los tratamientos, también las nóminas.
  ar: يضم استخدامات البيانات الشخصية المُدخلة في Cityproof. ويطلب القانون كل عمليات المعالجة، ومنها الرواتب.
  ja: Cityproofに入力された個人データの利用を載せています。法律は給与事務を含むすべての取扱いを対象とします。
  zh: 本记录列出已录入Cityproof的个人数据使用。法律要求记录所有处理活动，包括工资管理。
  ko: Cityproof에 입력된 개인정보 이용을 담습니다. 법은 급여 업무를 포함한 모든 처리를 대상으로 합니다.
# The European Economic Area, with the parts of Finland and France that are in the Union and have
# codes of their own. Every other country is a third country.
countries: &eea [AT, BE, BG, CY, CZ, DE, DK, EE, ES, FI, FR, GR, HR, HU, IE, IS, IT, LI, LT, LU, LV, MT, NL, "NO", PL, PT, RO, SE, SI, SK,
  AX, GF, GP, MF, MQ, RE, YT]
sets:
  eea: *eea
  # A system's parties that handle its data. Its vendor or funder need not get any.
  handlers: [data_processor, data_controller, joint_controller, operator]
outputs: [xlsx, html, pdf]
rows: data_use
when: ["!identifiability=none"]

head:
  - key: controller # (a)
    label: {en: Controller, nl: Verwerkingsverantwoordelijke, fr: Responsable du traitement, es: Responsable del tratamiento, ar: المتحكم في البيانات, ja: 管理者, zh: 控制者, ko: 개인정보처리자}
    from: [folder.controller, city.names]
  - key: controller_address
    label: {en: Postal address, nl: Postadres, fr: Adresse postale, es: Dirección postal, ar: العنوان البريدي, ja: 所在地, zh: 通信地址, ko: 주소}
    from: [city.address, folder.controller_address]
  - key: controller_contact
    label: {en: Email or telephone, nl: E-mail of telefoon, fr: Courriel ou téléphone, es: Correo electrónico o teléfono, ar: البريد الإلكتروني أو الهاتف, ja: メールまたは電話, zh: 电子邮件或电话, ko: 이메일 또는 전화}
    from: [{all: [city.contact, city.telephone]}, folder.controller_contact]
  - key: officer
    label: {en: Name of the data protection officer, nl: Naam van de functionaris voor gegevensbescherming, fr: Nom du délégué à la protection des données, es: Nombre del delegado de protección de datos, ar: اسم مسؤول حماية البيانات, ja: データ保護責任者の氏名, zh: 数据保护官姓名, ko: 개인정보 보호책임자 성명}
    from: folder.data_protection_officer
  - key: officer_contact
    label: {en: Contact details of the data protection officer, nl: Contactgegevens van de functionaris voor gegevensbescherming, fr: Coordonnées du délégué à la protection des données, es: Datos de contacto del delegado de protección de datos, ar: بيانات الاتصال بمسؤول حماية البيانات, ja: データ保護責任者の連絡先, zh: 数据保护官联系方式, ko: 개인정보 보호책임자 연락처}
    from:
      - folder.data_protection_officer_contact
      - {from: "city.responsible_roles[scope=privacy,contact]", show: [title, contact]}

items:
  - key: activity
    label: {en: Processing activity, nl: Verwerking, fr: Activité de traitement, es: Actividad de tratamiento, ar: نشاط المعالجة, ja: 取扱活動, zh: 处理活动, ko: 처리 활동}
    from: [words.name, name]
  - key: controllers # (a)
    label: {en: Responsible office and joint controllers, nl: Verantwoordelijke afdeling en gezamenlijke verantwoordelijken, fr: Service responsable et responsables conjoints, es: Unidad responsable y corresponsables, ar: الجهة المسؤولة والمتحكمون المشتركون, ja: 担当部署と共同管理者, zh: 负责部门和共同控制者, ko: 담당 부서 및 공동 처리자}
    optional: true
    all:
      - all:
          - "parties[role=accountable|data_controller|joint_controller]"
          - "used_by.parties[role=accountable|data_controller|joint_controller]"
        show: [name, department, {from: role, map: {joint_controller: "*", "*": ""}}, address, contact]
      - all: [headed.accountable, headed.controller, headed.joint_controller, headed.office, headed.department, headed.postal_address]
    needs: ["parties[role=joint_controller,!address].contact"]
  - key: purposes # (b)
    label: {en: Purposes, nl: Doeleinden, fr: Finalités, es: Fines, ar: الأغراض, ja: 目的, zh: 目的, ko: 목적}
    all:
      - from: [words.purpose, purposes]
      # A term alone says less than the system's own words.
      - from: ["used_by[!record.words.purpose,!record.purposes.text].words.purpose", "used_by[!record.words.purpose,!record.purposes.text].purpose_text"]
      - words.purpose_term
  - key: legal_basis # Article 30 does not ask for it. Spain does (LOPDGDD, Article 31.2).
    label: {en: Legal basis, nl: Rechtsgrond, fr: Base juridique, es: Base jurídica, ar: الأساس القانوني, ja: 法的根拠, zh: 法律依据, ko: 법적 근거}
    optional: true
    owed_in: [ES]
    from: [words.legal_basis, {from: legal_basis, show: [term, citation], beside: true}]
  - key: subjects # (c)
    label: {en: Categories of data subjects, nl: Categorieën van betrokkenen, fr: Catégories de personnes concernées, es: Categorías de interesados, ar: فئات أصحاب البيانات, ja: データ主体の類型, zh: 数据主体类别, ko: 정보주체의 범주}
    from: [words.subjects, {from: subjects, beside: true}]
  - key: categories # (c)
    label: {en: Categories of personal data, nl: Categorieën van persoonsgegevens, fr: Catégories de données personnelles, es: Categorías de datos personales, ar: فئات البيانات الشخصية, ja: 個人データの種類, zh: 个人数据类别, ko: 개인정보의 범주}
    all:
      - from: [words.personal_data, {from: categories, beside: true}, words.recorded_items, recorded_items]
      - when: [categories or words.personal_data or recorded_items]
        from:
          - headed.special_categories
          - when: [special_category=yes]
            beside: true
            value: {en: Includes special categories, nl: Bevat bijzondere categorieën, fr: Comprend des catégories particulières, es: Incluye categorías especiales, ar: تتضمن فئات خاصة, ja: 特別な種類のデータを含む, zh: 包含特殊类别, ko: 특수 범주 포함}
  - key: recipients # (d). An authority that asks in a particular inquiry is no recipient: Article 4(9).
    label: {en: Recipients, nl: Ontvangers, fr: Destinataires, es: Destinatarios, ar: المتلقون, ja: 取得者, zh: 接收者, ko: 수령인}
    all:
      - words.recipients
      - {from: recipients, when: ["!body.source_id"], show: [party.name, party.role, level], named: party.name}
      # Released programs filled in this role where a table named none.
      - {from: recipients, when: [body.source_id], show: [party.name, {from: party.role, map: {third_party: "", "*": "*"}}, level], named: party.name}
      - headed.processor
      - {all: ["parties[role=data_processor]", "used_by.parties[role=data_processor]"], show: [name, role], named: name}
      - headed.government_access
      - {from: government_access.levels, when: [government_access.mode=routine]}
      - from: "storage[where=third_party_cloud]"
        show:
          - value: {en: Provider of the cloud storage, nl: Aanbieder van de cloudopslag, fr: Fournisseur du stockage dans le cloud, es: Proveedor del almacenamiento en la nube, ar: مزوّد التخزين السحابي, ja: クラウドストレージの提供者, zh: 云存储提供商, ko: 클라우드 저장소 제공자}
          - from:
              - operator
              - value: {en: not named, nl: niet genoemd, fr: non nommé, es: sin identificar, ar: لم يُذكر اسمه, ja: 名称の記載なし, zh: 未写明名称, ko: 명칭 미기재}
    none: [no_recipients=yes]
    whole: [words.recipients or recipients or no_recipients=yes]
    ask: [no_recipients, recipients, recipients.country]
  - key: transfers # (e)
    label: {en: Transfers to third countries and safeguards, nl: Doorgiften aan derde landen en waarborgen, fr: Transferts vers des pays tiers et garanties, es: Transferencias a terceros países y garantías, ar: النقل إلى دول ثالثة وضماناته, ja: 第三国への移転と保護措置, zh: 向第三国的传输及保障措施, ko: 제3국 이전 및 보호조치}
    all:
      - words.transfers
      - from: "storage[country!=$eea]"
        show: [country, operator, legal_basis.term, legal_basis.citation]
        named: {from: country, when: ["!operator", "!legal_basis"]}
      - from: "recipients[country!=$eea or party.country!=$eea]"
        show: [country, party.country, party.name, party.transfer_safeguard, legal_basis.term, legal_basis.citation]
      - all: ["parties[country!=$eea]", "used_by.parties[role=$handlers,country!=$eea]"]
        show: [country, name, transfer_safeguard]
      - from: government_access.levels
        when: [government_access.mode!=none, government_access.levels=foreign_government]
        map: {foreign_government: "*", "*": ""}
    # Unless the city says what it transfers, the countries of all who get the data must be known.
    needs:
      - "record[!words.transfers].storage"
      - "record[!words.transfers].storage.country"
      - "record[!words.transfers].recipients[!party.country].country"
      - "record[!words.transfers].parties[role=data_processor].country"
      - "used_by[!record.words.transfers].parties[role=data_processor].country"
      - "parties[role=data_processor,country!=$eea].transfer_safeguard"
      - "used_by.parties[role=data_processor,country!=$eea].transfer_safeguard"
    none: [recipients or no_recipients=yes]
    ask: [storage, "record[words.recipients,!no_recipients].recipients"]
  - key: erasure # (f)
    label: {en: Time limits for erasure, nl: Bewaartermijnen, fr: Délais d'effacement, es: Plazos de supresión, ar: مهل المحو, ja: 消去の期限, zh: 删除期限, ko: 삭제 기한}
    from: [words.retention, {from: retention, show: [what, {from: [duration, mode]}, until, event], named: event, beside: true}]
  - key: security # (g)
    label: {en: Security measures, nl: Beveiligingsmaatregelen, fr: Mesures de sécurité, es: Medidas de seguridad, ar: التدابير الأمنية, ja: 安全管理措置, zh: 安全措施, ko: 보안 조치}
    from: [words.safeguards, {from: safeguards, beside: true}]
  - key: reference
    label: {en: Reference, nl: Kenmerk, fr: Référence, es: Referencia, ar: المرجع, ja: 管理番号, zh: 编号, ko: 관리번호}
    optional: true
    from: [{from: body.source_id, after: "table:"}, row.id]
