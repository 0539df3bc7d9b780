# The items of Article 32(1), numbers 1 to 6, and those of Article 33(1) of the Enforcement Decree, under
# the law's own names. The labels in other languages are model-labelled.
kind: kr-file-register
title:
  ko: 개인정보파일 등록사항
  en: Korea's register of personal information files
  nl: Koreaans register van bestanden met persoonsgegevens
  fr: Registre coréen des fichiers de données personnelles
  es: Registro coreano de ficheros de datos personales
  ar: السجل الكوري لملفات المعلومات الشخصية
  ja: 韓国の個人情報ファイル登録
  zh: 韩国个人信息文件登记
source:
  ko: 개인정보 보호법 제32조 제1항, 같은 법 시행령 제33조 제1항
  en: Korea's Personal Information Protection Act, Article 32(1), and its Enforcement Decree, Article 33(1)
  nl: Koreaanse wet bescherming persoonsgegevens, artikel 32, lid 1, en het uitvoeringsbesluit, artikel 33, lid 1
  fr: Loi coréenne sur la protection des données personnelles, article 32, paragraphe 1, et son décret d’application, article 33, paragraphe 1
  es: Ley coreana de protección de datos personales, artículo 32, apartado 1, y su decreto de aplicación, artículo 33, apartado 1
  ar: قانون حماية المعلومات الشخصية الكوري، المادة 32(1)، ومرسومه التنفيذي، المادة 33(1)
  ja: 韓国個人情報保護法第32条第1項、同法施行令第33条第1項
  zh: 韩国《个人信息保护法》第32条第1款及其施行令第33条第1款
url: https://www.law.go.kr/법령/개인정보보호법
read_on: 2027-01-04
note:
  ko: 공공기관이 개인정보파일의 운용을 시작하거나 변경한 날부터 60일 이내에 개인정보 보호위원회에 등록하는 사항을 담았으며, 포털의 등록 서식은 아닙니다. 제32조 제2항의 등록 제외 대상(국가 안전, 범죄 수사, 조세 범칙행위 조사에 관한 파일 등)인지는 직접 판단하세요. 정보주체 수와 열람 제한 사항은 직접 적어 넣으세요.
  en: It has the items that a public body registers with the Personal Information Protection Commission, within 60 days of starting or changing a file. It is not the portal's own form. You decide which files Article 32(2) exempts, such as those on national security, criminal investigation or tax offences. Fill in the number of people and the limits on access by hand.
  nl: Het bevat wat een overheidsorgaan binnen 60 dagen na het begin of de wijziging van een bestand bij de Koreaanse privacycommissie registreert. Het is niet het formulier van het portaal. U beslist welke bestanden artikel 32, lid 2, uitzondert, zoals die over nationale veiligheid, opsporing of belastingdelicten. Vul het aantal personen en de beperkingen van de inzage met de hand in.
  fr: Il contient ce qu’un organisme public enregistre auprès de la commission coréenne de protection des données, dans les 60 jours suivant la création ou la modification d’un fichier. Ce n’est pas le formulaire du portail. Vous décidez quels fichiers l’article 32, paragraphe 2, exempte, tels ceux sur la sécurité nationale, les enquêtes pénales ou les infractions fiscales. Remplissez à la main le nombre de personnes et les limites à l’accès.
  es: Recoge lo que un organismo público registra ante la comisión coreana de protección de datos en los 60 días siguientes al inicio o cambio de un fichero. No es el formulario del portal. Usted decide qué ficheros exime el artículo 32, apartado 2, como los de seguridad nacional, investigación penal o delitos fiscales. Rellene a mano el número de personas y los límites al acceso.
  ar: يضم البنود التي تسجّلها الجهة العامة لدى لجنة حماية المعلومات الشخصية خلال 60 يومًا من بدء الملف أو تغييره، وليس نموذج البوابة نفسه. أنت تقرر أي الملفات تعفيها المادة 32(2)، كملفات الأمن الوطني والتحقيق الجنائي والجرائم الضريبية. املأ عدد الأشخاص وقيود الاطلاع يدويًا.
  ja: 公共機関がファイルの運用開始または変更から60日以内に韓国の個人情報保護委員会へ登録する事項を載せたもので、ポータルの様式ではありません。第32条第2項の適用除外（国家安全、犯罪捜査、租税犯則のファイルなど）は判断していません。本人の数と閲覧の制限は手で記入してください。
  zh: 其中列出公共机构须在文件启用或变更后60日内向韩国个人信息保护委员会登记的事项，并非门户网站的表格。哪些文件依第32条第2款免于登记（如涉及国家安全、刑事侦查或税务违法的文件）由您判断。人数和查阅限制请手工填写。
countries: [KR]
language: ko
outputs: [xlsx, html, pdf, csv]
sheets: true
rows: data_use
when: ["!identifiability=none"]

items:
  - key: 개인정보파일명
    label: {ko: 개인정보파일의 명칭, en: Name of the file, nl: Naam van het bestand, fr: Nom du fichier, es: Nombre del fichero, ar: اسم الملف, ja: ファイルの名称, zh: 文件名称}
    from: [words.name, name]
  - key: 운영근거
    label: {ko: 개인정보파일의 운영 근거, en: Legal basis, nl: Rechtsgrond, fr: Base juridique, es: Base jurídica, ar: الأساس القانوني, ja: 運用の根拠, zh: 法律依据}
    from: [words.legal_basis, {from: legal_basis, show: {from: [citation, term]}, beside: true}]
    needs: ["record[!words.legal_basis].legal_basis[term!=Consent].citation"] # Consent has no law to cite.
    ask: [legal_basis.citation]
  - key: 운영목적
    label: {ko: 개인정보파일의 운영 목적, en: Purposes, nl: Doeleinden, fr: Finalités, es: Fines, ar: الأغراض, ja: 運用の目的, zh: 目的}
    from: [words.purpose, {from: purposes, show: {from: [text, term]}}, used_by.words.purpose, used_by.purpose_text]
    ask: [purposes.text]
  - key: 기록항목
    label: {ko: 개인정보파일에 기록되는 개인정보의 항목, en: Recorded items, nl: Vastgelegde gegevens, fr: Éléments enregistrés, es: Datos registrados, ar: البنود المسجَّلة, ja: 記録項目, zh: 记录项目}
    from:
      - all: [words.personal_data, {from: [words.recorded_items, {from: recorded_items, named: record.recorded_items}]}]
      - categories
  - key: 처리방법
    label: {ko: 개인정보의 처리방법, en: How the data are processed, nl: Hoe de gegevens worden verwerkt, fr: Mode de traitement, es: Cómo se tratan los datos, ar: طريقة معالجة البيانات, ja: 処理の方法, zh: 处理方式}
    all: [{from: [words.file_form, file_form]}, {from: [words.how_collected, how_collected]}]
    whole: [words.file_form or file_form, words.how_collected or how_collected]
    ask: [file_form, how_collected]
  - key: 보유기간
    label: {ko: 개인정보의 보유기간, en: Retention period, nl: Bewaartermijn, fr: Durée de conservation, es: Plazo de conservación, ar: مدة الاحتفاظ, ja: 保有期間, zh: 保存期限}
    from: [words.retention, {from: retention, show: [what, {from: [duration, mode]}, until, event], named: event, beside: true}]
  - key: 제공받는자
    label: {ko: 통상적 또는 반복적으로 제공받는 자, en: Regular recipients, nl: Vaste ontvangers, fr: Destinataires habituels, es: Destinatarios habituales, ar: المتلقون المعتادون, ja: 経常的な提供先, zh: 经常性接收者}
    all:
      - words.recipients
      - {from: recipients.party, show: name, named: name}
      - {from: government_access.levels, when: [government_access.mode=routine]}
    none: [no_recipients=yes]
    whole: [words.recipients or recipients or no_recipients=yes]
    ask: [no_recipients, recipients]
  # The Decree's items begin here.
  - key: 기관명
    label: {ko: 공공기관의 명칭, en: Name of the public body, nl: Naam van het overheidsorgaan, fr: Nom de l’organisme public, es: Nombre del organismo público, ar: اسم الجهة العامة, ja: 公共機関の名称, zh: 公共机构名称}
    from: [folder.public_body, city.names, words.controller, "parties[role=data_controller].name", "parties[role=accountable].name"]
  - key: 정보주체수
    label: {ko: 정보주체 수, en: Number of people in the file, nl: Aantal personen in het bestand, fr: Nombre de personnes dans le fichier, es: Número de personas en el fichero, ar: عدد الأشخاص في الملف, ja: 本人の数, zh: 信息主体人数}
    value: ""
  - key: 담당부서
    label: {ko: 개인정보 처리 업무 담당 부서, en: Department in charge, nl: Verantwoordelijke afdeling, fr: Service responsable, es: Unidad responsable, ar: الإدارة المسؤولة, ja: 担当部署, zh: 负责部门}
    from:
      - words.department
      - "parties[role=data_controller].department"
      - "parties[role=accountable].department"
      - "used_by.parties[role=accountable].department"
      - words.office
  - key: 열람요구처리부서
    label: {ko: 열람 요구를 접수·처리하는 부서, en: Department that takes requests for access, nl: Afdeling die inzageverzoeken behandelt, fr: Service qui reçoit les demandes d’accès, es: Unidad que recibe las solicitudes de acceso, ar: الإدارة التي تتلقى طلبات الاطلاع, ja: 閲覧請求を受け付ける部署, zh: 受理查阅请求的部门}
    from: [words.requests_address, requests_address]
  - key: 열람제한범위및사유
    label: {ko: 열람을 제한·거절할 수 있는 범위 및 사유, en: "Limits on access, and their reasons", nl: "Beperkingen van de inzage, met redenen", fr: "Limites à l’accès, et leurs motifs", es: "Límites al acceso, y sus motivos", ar: قيود الاطلاع وأسبابها, ja: 閲覧を制限する範囲とその理由, zh: 查阅限制的范围及理由}
    value: ""
  - key: 관리번호
    label: {ko: 관리번호, en: Reference, nl: Kenmerk, fr: Référence, es: Referencia, ar: المرجع, ja: 管理番号, zh: 编号}
    optional: true
    from: [{from: body.source_id, after: "table:"}, row.id]
