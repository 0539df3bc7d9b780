notice: incident
about: terminus
occurred: 2026-11-10
discovered: 2026-11-11
kind: [integrity, accidental]
status: mitigated
people: 1-10
text: After an update, the watchlist kept the pictures of people who had been taken off it. Two commuters were stopped by mistake. We have emptied the list and loaded it again.
