// A double-click sends a form once. Sent twice, it would use up a link or a number, and then show the refusal.

addEventListener("click", (event) => {
  if (event.detail > 1 && event.target instanceof Element && event.target.closest("form button")) event.preventDefault();
});

// A browser keeps a sent form in the tab's history, where the next person could read its passphrase. Replacing the entry drops
// the form. A sheet keeps it until she goes on, because only that form can show it again.
if (document.querySelector("[data-secret]")) {
  const forget = (): void => history.replaceState(null, "", location.href);
  if (document.querySelector(".recovery")) addEventListener("click", forget);
  else forget();
}
