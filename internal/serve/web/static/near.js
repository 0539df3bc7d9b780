// Opens the map around the reader. Only a position rounded to about one kilometre leaves the browser.

const form = document.querySelector("#near");

form.onsubmit = (event) => {
  event.preventDefault();
  navigator.geolocation.getCurrentPosition(
    ({ coords }) => {
      const [x, y] = [coords.longitude, coords.latitude].map((degrees) => Math.round(degrees * 100) / 100);
      form.bbox.value = [x - 0.01, y - 0.008, x + 0.01, y + 0.008].map((degrees) => degrees.toFixed(3)).join();
      form.submit();
    },
    () => (form.querySelector("[role]").textContent = form.dataset.fault),
    { timeout: 20_000 },
  );
};
