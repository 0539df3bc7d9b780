# The secretariat admits members. It deploys nothing.
city: xx-secretariat
node: https://secretariat.example
language: en
country: CH
accountable: Secretariat of the Alliance of Invented Cities
contact: data@secretariat.example
stored: city_cloud CH, Secretariat of the Alliance of Invented Cities
