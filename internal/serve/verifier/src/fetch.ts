// Reads files from the node that served the page.

import { type Bytes, Untold, join } from "./bytes";
import { maxFile } from "./receipt";

/** get returns a file. Every fault of the network is Untold, and so is a web page from a proxy in the file's place. */
export async function get(url: string, stop?: AbortSignal, limit = maxFile): Promise<Bytes> {
  try {
    const response = await fetch(url, { cache: "no-cache", signal: AbortSignal.any([AbortSignal.timeout(20_000), ...(stop ? [stop] : [])]) });
    if (response.status === 200 && !response.headers.get("Content-Type")?.includes("html")) {
      const reader = response.body!.getReader();
      for (let file = join(); file.length <= limit; ) {
        const { value } = await reader.read();
        if (!value) return file;
        file = join(file, value);
      }
      await reader.cancel();
    }
  } catch {
    // The reader gets the same advice whatever the cause.
  }
  throw new Untold("network");
}

/** lenient decodes a file that a strict parser reads next. */
const lenient = (file: Bytes) => new TextDecoder("utf-8", { ignoreBOM: true }).decode(file);

export const getText = async (url: string, stop?: AbortSignal) => lenient(await get(url, stop));
export const versionsAt = (base: string) => (n: number) => getText(`${base}/roots/${n}.json`);
