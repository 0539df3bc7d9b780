# Saltmere declares a lot, and this week takes back a promise.
city: gb-saltmere
node: https://saltmere.example
language: en
country: GB
accountable: Saltmere Borough Council
contact: data@saltmere.example
stored:
  where: city_cloud
  country: GB
  operator: Saltmere Borough Council
