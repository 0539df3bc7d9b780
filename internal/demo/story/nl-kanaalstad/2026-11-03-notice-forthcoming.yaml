notice: forthcoming
about: scanauto
due: 2027-03-15
text:
  nl: De beoordeling van de scanauto's verloopt binnenkort. De nieuwe is besteld en verschijnt hier.
  en: The assessment of the scan cars expires soon. The new one has been ordered and will appear here.
