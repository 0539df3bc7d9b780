# Bandari Mpya is an associate member that has just begun.
city: tz-bandari-mpya
node: https://bandari-mpya.example
language: sw
country: TZ
accountable: Halmashauri ya Bandari Mpya
contact: data@bandari-mpya.example
stored:
  where: city_cloud
  country: TZ
  operator: Halmashauri ya Bandari Mpya
