notice: incident
about: [stadswifi, wifi-aanmeldingen]
occurred: 2026-10-02
discovered: 2026-10-05
kind: [confidentiality, accidental]
status: concluded
investigation: completed
people: 1000-10000
reported_to: Autoriteit Persoonsgegevens
text:
  nl: Drie dagen lang stond een lijst met versleutelde toestelnummers open op een testserver van de leverancier. Twee onbekenden haalden hem op. De sleutel is vervangen, zodat de nummers niets meer zeggen; de testserver is weg.
  en: For three days a list of scrambled device numbers lay open on a test server of the vendor. Two strangers fetched it. The key has been replaced, so that the numbers say nothing any more; the test server is gone.
