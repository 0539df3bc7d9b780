// A double-click sends a form once. Sent twice, it would use up a link or a number, and then show the refusal.

addEventListener("click", (event) => {
  if (event.detail > 1 && event.target instanceof Element && event.target.closest("form button")) event.preventDefault();
});
