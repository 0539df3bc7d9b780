# Tsukimi is small, and answers every question.
city: jp-tsukimi
node: https://tsukimi.example
language: ja
country: JP
accountable: 月見市
contact: data@tsukimi.example
stored:
  where: city_cloud
  country: JP
  operator: 月見市
