# Kanaalstad shows every kind of record in full detail. Since yesterday it keeps a video longer.
city: nl-kanaalstad
node: https://kanaalstad.example
language: nl
country: NL
accountable: Gemeente Kanaalstad, team Digitale Stad
contact: digitalestad@kanaalstad.example
stored:
  where: city_cloud
  country: NL
  operator: Gemeente Kanaalstad
