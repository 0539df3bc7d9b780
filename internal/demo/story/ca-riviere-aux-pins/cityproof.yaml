# Rivière-aux-Pins is silent on all six watched technologies, and owes an assessment.
city: ca-riviere-aux-pins
node: https://riviere-aux-pins.example
language: fr
country: CA
accountable: Ville de Rivière-aux-Pins
contact: data@riviere-aux-pins.example
stored:
  where: city_cloud
  country: CA
  operator: Ville de Rivière-aux-Pins
