# Mina al-Lulu adds face recognition this week, while two reviews are overdue.
city: om-mina-al-lulu
node: https://mina-al-lulu.example
language: ar
country: OM
accountable: بلدية ميناء اللؤلؤ
contact: data@mina-al-lulu.example
stored:
  where: city_cloud
  country: OM
  operator: بلدية ميناء اللؤلؤ
