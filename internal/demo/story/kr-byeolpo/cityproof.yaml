# Byeolpo runs many systems and assesses them all. This week it only corrects and translates.
city: kr-byeolpo
node: https://byeolpo.example
language: ko
country: KR
accountable: 별포시
contact: data@byeolpo.example
stored:
  where: city_cloud
  country: KR
  operator: 별포시
