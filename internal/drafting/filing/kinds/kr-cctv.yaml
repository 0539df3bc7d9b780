# Korea's national standard data set of cameras, with the 14 columns of a published download, and the
# id that the national download of 2026 has. The English labels are model-labelled.
kind: kr-cctv
title: {ko: 전국CCTV표준데이터, en: Korea's national standard list of cameras}
source:
  ko: 공공데이터의 제공 및 이용 활성화에 관한 법률 제23조에 따른 공공데이터 제공 표준(CCTV)
  en: The provision standard for CCTV data, under Article 23 of Korea's Act on Promotion of the Provision and Use of Public Data
read_on: 2026-12-30
note:
  ko: 앞의 14개 항목은 부산의 공개 파일을, 관리번호는 2026년 전국 파일을 따랐으며, 표준의 원문이나 등록 서식과 대조하지는 않았습니다. 설치목적구분은 입력된 그대로 쓰며 표준의 구분값과 맞는지 검사하지 않습니다.
  en: >-
    The first 14 columns are those of Busan's published list, and the last is the id of the national download of 2026. They were
    not checked against the standard's own text or a form for uploads. A purpose is written as it was entered, and is not checked against the standard's list.
countries: [KR]
language: ko
outputs: [csv]
encoding: cp949
rows: deployment.sites
when: [type=camera_system, "!status=planned|procurement|development|retired"]

items:
  - {key: 번호, label: {ko: 번호, en: Number}, from: row.number}
  - key: 관리기관명
    label: {ko: 관리기관명, en: Managing body}
    from: "record.parties[role=accountable].name"
  - key: 소재지도로명주소
    label: {ko: 소재지도로명주소, en: Road address}
    from: address
    unless: [lot_address] # Land without a road has no other.
  - key: 소재지지번주소
    label: {ko: 소재지지번주소, en: Lot address}
    from: lot_address
    optional: true
  - key: 설치목적구분
    label: {ko: 설치목적구분, en: Purpose}
    from: purpose
  - key: 카메라대수
    label: {ko: 카메라대수, en: Number of cameras}
    from: units
    as: number
  - key: 카메라화소수
    label: {ko: 카메라화소수, en: Resolution in tens of thousands of pixels}
    from: pixels
    as: ten_thousands
    optional: true
  - key: 촬영방면정보
    label: {ko: 촬영방면정보, en: Field of view}
    from: view
    optional: true
  # The system's answer stands in only if no place has its own. Otherwise a place that says nothing
  # would get the answer of the others.
  - key: 보관일수
    label: {ko: 보관일수, en: Days kept}
    from:
      - kept_for
      - {from: record.data_uses.retention.duration, when: ["!record.sites.kept_for"]}
    as: days
    one: true
  - key: 설치연월
    label: {ko: 설치연월, en: Month installed}
    from: installed_on
    as: month
    optional: true
  - key: 관리기관전화번호
    label: {ko: 관리기관전화번호, en: Telephone of the managing body}
    from: [contact, {from: city.telephone, when: ["!record.sites.contact"]}]
  - {key: WGS84위도, label: {ko: WGS84위도, en: Latitude}, from: point.latitude_e7, as: degrees}
  - {key: WGS84경도, label: {ko: WGS84경도, en: Longitude}, from: point.longitude_e7, as: degrees}
  - key: 데이터기준일자
    label: {ko: 데이터기준일자, en: Date of the data}
    from: [as_of, {from: row.date, when: ["!record.sites.as_of"]}]
    as: date
  - {key: 관리번호, label: {ko: 관리번호, en: Management number}, from: id, optional: true}
