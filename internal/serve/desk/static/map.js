// A street map on which a click adds a place. The text field holds the places, and the map only reads and writes its lines.

const TILE = 256, CLOSEST = 19;
// A place lies within a few metres of a click only from this zoom on. Below it a click zooms in.
const EXACT = 16;
// As in interview.parseSite.
const COORDINATES = /(?:^|[\s,;])(-?\d{1,2}[.,]\d+)\s*[\s,;]\s*(-?\d{1,3}[.,]\d+)$/;

/** position returns where a line's coordinates lie on a Web Mercator world whose sides are 1, or null. */
function position(line) {
  const found = COORDINATES.exec(line.trim());
  if (!found) return null;
  const [latitude, longitude] = found.slice(1).map((n) => Number(n.replace(",", ".")));
  if (Math.abs(latitude) > 85 || Math.abs(longitude) > 180) return null;
  return { x: longitude / 360 + 0.5, y: 0.5 - Math.asinh(Math.tan((latitude * Math.PI) / 180)) / (2 * Math.PI) };
}

/** coordinates is the inverse of position. */
function coordinates({ x, y }) {
  const latitude = (Math.atan(Math.sinh((0.5 - y) * 2 * Math.PI)) * 180) / Math.PI;
  return `${latitude.toFixed(6)}, ${((x - 0.5) * 360).toFixed(6)}`;
}

function start(box) {
  const field = document.getElementById(box.dataset.field);
  const [view, tiles, pins, status] = [".view", ".tiles", ".pins", "[role=status]"].map((part) => box.querySelector(part));
  const lines = () => field.value.split("\n").filter((line) => line.trim());
  const known = lines().map(position).findLast(Boolean) ?? position(box.dataset.centre);
  let centre = known ?? { x: 0.5, y: 0.4 }, zoom = known ? EXACT : 1;
  let shown = new Map(); // the tiles by their address
  const scale = () => TILE * 2 ** zoom;
  const within = ({ x, y }) => ({ x: Math.min(Math.max(x, 0), 1), y: Math.min(Math.max(y, 0), 1) });
  const beside = (dx, dy) => within({ x: centre.x + dx / scale(), y: centre.y + dy / scale() });

  function put(element, { x, y }) {
    element.style.left = Math.round((x - centre.x) * scale() + view.clientWidth / 2) + "px";
    element.style.top = Math.round((y - centre.y) * scale() + view.clientHeight / 2) + "px";
    return element;
  }

  function draw() {
    const n = 2 ** zoom, now = new Map();
    const first = beside(-view.clientWidth / 2, -view.clientHeight / 2), last = beside(view.clientWidth / 2, view.clientHeight / 2);
    for (let x = Math.floor(first.x * n); x < last.x * n; x++) {
      for (let y = Math.floor(first.y * n); y < last.y * n; y++) {
        const src = box.dataset.tiles.replace("{z}", zoom).replace("{x}", x).replace("{y}", y);
        // OpenStreetMap wants a referrer. The origin alone does not give the desk's token away.
        const image = shown.get(src) ?? Object.assign(new Image(), { alt: "", draggable: false, referrerPolicy: "origin", src });
        image.onerror = () => (status.textContent = box.dataset.failed);
        now.set(src, put(image, { x: x / n, y: y / n }));
      }
    }
    tiles.replaceChildren(...(shown = now).values());
    pins.replaceChildren(...lines().flatMap((line, i) => {
      const at = position(line);
      return at ? put(Object.assign(document.createElement("b"), { textContent: i + 1 }), at) : [];
    }));
    box.classList.toggle("far", zoom < EXACT);
  }

  function go(to, closer = 0) {
    [centre, zoom] = [to, Math.min(Math.max(zoom + closer, 1), CLOSEST)];
    draw();
  }

  /** choose adds the place at an offset from the middle, or takes the coordinates of the pin there away. */
  function choose(dx, dy) {
    const at = beside(dx, dy), all = lines();
    if (zoom < EXACT) return go(at, Math.min(3, EXACT - zoom));
    const hit = all.map(position).findLastIndex((p) => p && Math.hypot(p.x - at.x, p.y - at.y) * scale() < 13);
    const unplaced = all.findIndex((line) => !position(line) && line.trim() !== "…"); // "…" stands for an area.
    if (hit >= 0) all[hit] = all[hit].trim().replace(COORDINATES, "").replace(/[\s,;]+$/, "");
    else if (unplaced >= 0) all[unplaced] = `${all[unplaced].trim()}, ${coordinates(at)}`;
    else all.push(coordinates(at));
    field.value = all.filter(Boolean).join("\n");
    field.scrollTop = field.scrollHeight;
    status.textContent = hit >= 0 ? box.dataset.removed : (all[unplaced] ?? all.at(-1));
    draw();
  }

  view.onpointerdown = (down) => {
    if (down.button) return;
    let last = down, dragged = false;
    view.setPointerCapture(down.pointerId);
    view.onpointermove = (move) => {
      if (!(dragged ||= Math.hypot(move.x - down.x, move.y - down.y) > 5)) return;
      go(beside(last.x - move.x, last.y - move.y));
      last = move;
    };
    view.onpointerup = view.onpointercancel = (up) => {
      view.onpointermove = view.onpointerup = view.onpointercancel = null;
      const frame = view.getBoundingClientRect();
      if (!dragged && up.type === "pointerup") choose(up.x - frame.x - frame.width / 2, up.y - frame.y - frame.height / 2);
    };
  };
  view.onkeydown = (event) => {
    const step = event.shiftKey ? 5 : 40;
    const move = { ArrowLeft: [-step, 0], ArrowRight: [step, 0], ArrowUp: [0, -step], ArrowDown: [0, step] }[event.key];
    if (move) go(beside(...move));
    else if (event.key === "Enter" || event.key === " ") choose(0, 0);
    else return;
    event.preventDefault();
  };
  for (const button of box.querySelectorAll("[data-zoom]")) button.onclick = () => go(centre, Number(button.dataset.zoom));
  field.addEventListener("input", draw);
  new ResizeObserver(draw).observe(view);
}

for (const box of document.querySelectorAll("[data-tiles]")) {
  box.hidden = false;
  box.addEventListener("toggle", () => start(box), { once: true });
}
