# Saltmere declares a lot, and this week takes back a promise.
city: gb-saltmere
node: https://saltmere.example
language: en
country: GB
accountable: Saltmere Borough Council
contact: data@saltmere.example
stored: city_cloud GB, Saltmere Borough Council
