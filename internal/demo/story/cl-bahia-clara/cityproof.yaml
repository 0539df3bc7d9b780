# Bahía Clara withdraws a record. At the end the demo forks its log.
city: cl-bahia-clara
node: https://bahia-clara.example
language: es
country: CL
accountable: Municipalidad de Bahía Clara
contact: data@bahia-clara.example
stored:
  where: city_cloud
  country: CL
  operator: Municipalidad de Bahía Clara
