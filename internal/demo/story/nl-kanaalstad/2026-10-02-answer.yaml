# One answer to all open complaints about the cameras.
notice: response
about: sluisplein-cameras
in_reply_to: sluisplein-cameras
text:
  nl: Bij elke toegang tot het Sluisplein staat nu een bord, in het Nederlands en het Engels. Daarop staat wie de beelden bekijkt.
  en: Every entrance to Sluisplein now has a sign, in Dutch and English. It says who watches the footage.
