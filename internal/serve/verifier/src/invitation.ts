// Carries an invitation's code from the city's page to the gate's form. It follows a #, so no server's log gets it.

for (const element of document.querySelectorAll<HTMLAnchorElement | HTMLInputElement>("[data-invitation]")) {
  if (element instanceof HTMLAnchorElement) element.hash = location.hash;
  else element.value ||= location.hash.slice(1);
}
