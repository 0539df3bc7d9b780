# Lindenhafen keeps little, and less each time. It also writes in Ukrainian.
city: de-lindenhafen
node: https://lindenhafen.example
language: de
country: DE
accountable: Stadt Lindenhafen
contact: data@lindenhafen.example
stored:
  where: city_cloud
  country: DE
  operator: Stadt Lindenhafen
