// Carries an invitation's code from the city's page to the gate's form. It follows a #, so no server's log gets it.
// During a login at a sign-on it waits in the tab's storage, where the provider can't read it.

const code = location.hash.slice(1);

// A browser may forbid the storage. She then pastes her invitation.
function stored(use: (storage: Storage) => string | null | void): string {
  try {
    return use(sessionStorage) ?? "";
  } catch {
    return "";
  }
}

for (const element of document.querySelectorAll<HTMLAnchorElement | HTMLInputElement>("[data-invitation]")) {
  if (element instanceof HTMLAnchorElement) {
    element.hash = location.hash;
    continue;
  }
  const key = `invitation ${element.dataset.invitation}`;
  element.value ||= code || stored((storage) => storage.getItem(key));
  element.form?.addEventListener("submit", () => stored((storage) => storage.removeItem(key)));
}

const login = document.querySelector<HTMLAnchorElement>("a[data-keep-invitation]");
if (login) {
  if (code) stored((storage) => storage.setItem(`invitation ${login.dataset.keepInvitation}`, code));
  location.replace(login.href);
}

export {};
