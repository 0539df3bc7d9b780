# Port Amaryllis is late: a crisis power has run out, and an assessment is overdue.
city: za-port-amaryllis
node: https://port-amaryllis.example
language: en
country: ZA
accountable: Port Amaryllis Municipality
contact: data@port-amaryllis.example
stored:
  where: city_cloud
  country: ZA
  operator: Port Amaryllis Municipality
