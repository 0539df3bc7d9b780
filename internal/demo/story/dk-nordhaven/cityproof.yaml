# Nordhaven asks its residents, and does what they ask.
city: dk-nordhaven
node: https://nordhaven.example
language: da
country: DK
accountable: Nordhaven Kommune
contact: data@nordhaven.example
stored:
  where: city_cloud
  country: DK
  operator: Nordhaven Kommune
