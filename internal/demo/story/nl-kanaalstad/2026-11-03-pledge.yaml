# A pledge with a number that can be checked.
pledge: pledge
target: transparency_and_privacy
text:
  nl: Bij elke sensor in de openbare ruimte hangt een bord met doel, bewaartermijn en hoe je bezwaar maakt.
  en: Every sensor in public space has a sign with its purpose, how long data are kept and how to object.
  tr: Kamusal alandaki her sensörün yanında amacı, saklama süresini ve itiraz yolunu gösteren bir levha bulunur.
  ar: بجانب كل جهاز استشعار في الأماكن العامة لوحة تبين الغرض ومدة الحفظ وكيفية الاعتراض.
state: partly
due: 2028-06-30
measure:
  unit: {nl: procent van de sensoren met bord, en: per cent of sensors with a sign}
  baseline: 12
  target: 100
  actual: 47
  as_of: 2026-10-31
consequence:
  for: city
  kind: publication
  text: De kaart toont elke sensor zonder bord in rood.
