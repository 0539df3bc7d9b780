// Finds the marks with which a word seems to close the quotes around it. quotes.go in package audit/absence is the reference.

const doubleMarks = "\u00a8\u02ba\u02dd\u02ee\u02f5\u02f6\u05f4\u1cd3\u2033\u2034\u2036\u2037\u2057\u226a\u226b\u275d\u275e\u2760\u27ea\u27eb\u3003\u300a\u300b\u309b\u{1f676}\u{1f677}\u{1f678}";
const singleMarks = "\u0027\u02b9\u02bb\u02bc\u02bd\u02be\u02bf\u02c8\u02ca\u02cb\u0374\u055a\u055b\u055d\u05f3\u07f4\u07f5\u144a\u16cc\u2018\u2019\u201a\u201b\u2032\u2035\u275b\u275c\ua78b\ua78c\uff07";

function shapeOf(c: string): string {
  if (doubleMarks.includes(c)) return '"';
  if (singleMarks.includes(c) || /\p{Sk}/u.test(c)) return "'";
  if (/\p{Quotation_Mark}/u.test(c)) return '"';
  if (/[\p{L}\p{N}]/u.test(c)) return "a";
  return /\p{M}/u.test(c) ? "m" : " ";
}

/** closesItsQuotes reports whether a word fails N14. */
export function closesItsQuotes(word: string): boolean {
  const visible = word.replace(/\p{Cf}/gu, "");
  const shape = [...` ${visible} `].map(shapeOf).join("");
  return shape.includes(" m") || visible.includes(">>") || /"|''|' (.* )?'/.test(shape.replaceAll("m", ""));
}
