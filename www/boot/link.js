// Reads the link before the module has loaded, and tells the other scripts as `netsplit.opening`: the splits that
// it needs first, and the picture of its lab.
//
// This is only a forecast. The module reads the link properly, reports its errors, and loads whatever is still missing.
// crates/netsplit-web/src/shell/link_table.rs writes the table, so that this script knows no protocol.
(() => {
  /**
   * @type {{ bare: string, defaultProtocol: string, protocols: Record<string, string>, lessons: Record<string, string[]>,
   *   ofLab: string[], ofLesson: string, ofTranslation: string, ofSequence: string, sequences: Record<string, string>,
   *   ofDiagram: string, withDiagram: string[], ofScript: string, ofTranscript: string, transcripts: string[],
   *   apart: { split: string, protocols: string[], except: string[] } }}
   */
  const table = JSON.parse(document.getElementById('link-table')?.textContent || '{}');
  const pictures = [.../** @type {NodeListOf<SVGElement>} */ (document.querySelectorAll('.shell-picture > svg'))];

  /** A longer payload could unpack to megabytes. */
  const LONGEST_PAYLOAD = 8000;

  /**
   * @typedef {{ protocol?: string, lab?: string, nodes?: number, regions?: unknown }} RunDocument
   * @typedef {{ protocol: string, isLab: boolean, picture?: SVGElement, loadsApart?: boolean }} Run
   */

  /** @param {SVGElement} picture */
  const scenariosOf = (picture) => String(picture.dataset.scenarios).split(' ');

  /**
   * @param {string} name A path of the gallery, which starts with its protocol.
   * @returns {Run}
   */
  function ofGallery(name) {
    const [path] = name.split('@');
    const [picture] = [name, path].flatMap((wanted) => pictures.filter((it) => scenariosOf(it).includes(wanted)));
    const [protocol] = path.split('/');
    const loadsApart = table.apart.protocols.includes(protocol) && !table.apart.except.includes(path);
    return { protocol, isLab: Boolean(picture), picture, loadsApart };
  }

  /**
   * @param {string} payload
   * @returns {Promise<string>}
   */
  async function unpack(payload) {
    const [envelope, text] = payload.split('.');
    const bytes = Uint8Array.from(atob(text.replace(/-/g, '+').replace(/_/g, '/')), (byte) => byte.charCodeAt(0));
    const stream = new Blob([bytes]).stream();
    return new Response(envelope === 'z1' ? stream.pipeThrough(new DecompressionStream('deflate-raw')) : stream).text();
  }

  /**
   * @param {string} payload
   * @returns {Promise<Run>}
   */
  async function ofPayload(payload) {
    // A damaged payload, or a browser without the decompression, gets the forecast for an empty document.
    /** @type {RunDocument | null} */
    const unpacked = payload.length > LONGEST_PAYLOAD ? null : await unpack(payload).then(JSON.parse).catch(() => null);
    const { protocol = table.defaultProtocol, lab, nodes = 5, regions } = unpacked || {};
    /** @param {SVGElement} picture */
    const suits = (picture) =>
      scenariosOf(picture)[0].startsWith(`${protocol}/`) && picture.dataset.servers === String(nodes);
    return { protocol, isLab: Boolean(lab), picture: lab && !regions ? pictures.find(suits) : undefined };
  }

  /**
   * @param {string} item A payload, or the name of an example.
   * @returns {Promise<Opening>}
   */
  async function ofSequence(item) {
    const text = item.length > LONGEST_PAYLOAD ? '' : await unpack(item).catch(() => item);
    const [first, revision] = text.match(/^([\w-]+)(@?)/m)?.slice(1) ?? [''];
    const protocol = table.sequences[revision ? table.ofScript : first] ?? table.defaultProtocol;
    const splits = [table.ofSequence, table.protocols[protocol]];
    if (table.transcripts.includes(first)) return { splits: splits.concat(table.ofTranscript) };
    const isScript = protocol === table.sequences[table.ofScript];
    const hasDiagram = isScript || table.withDiagram.includes(item) || /^\s*show (diagram|question)/im.test(text);
    return { splits: splits.concat(hasDiagram ? table.ofDiagram : []) };
  }

  /** @param {string} source */
  const runOf = (source) => (source.includes('/') ? ofGallery(source) : ofPayload(source));

  /** @returns {Promise<Opening>} */
  async function read() {
    const items = new URLSearchParams(location.hash.slice(1).replace(/&amp;/g, '&'));
    const lesson = items.get('lesson')?.split('/')[0];
    const sequence = items.get('sequence');
    if (sequence && !lesson) return ofSequence(sequence);
    const first = items.get('scenario') || items.get('s') || (location.hash.length < 2 ? table.bare : '');
    const runs = await Promise.all([first, items.get('vs') || ''].filter(Boolean).map(runOf));
    const protocols = runs.length || lesson ? runs.map((run) => run.protocol) : [table.defaultProtocol];
    const splits = protocols.map((protocol) => table.protocols[protocol]);
    if (runs.some((run) => run.loadsApart)) splits.push(table.apart.split);
    if (lesson) {
      const isTranslated = Boolean(netsplit.wordsFile());
      return { splits: splits.concat(table.ofLesson, table.lessons[lesson], isTranslated ? table.ofTranslation : []) };
    }
    const lab = runs.length === 1 && runs[0].isLab ? runs[0] : undefined;
    // Any other item of a link may lead to another moment or another run.
    const start = [...items.keys()].every((key) => key === 'scenario') ? first : undefined;
    return { splits: splits.concat(lab ? table.ofLab : []), picture: lab?.picture, start };
  }

  // Whatever else is wrong with a link, the module must get to say so.
  netsplit.opening = read().catch(() => ({ splits: [] }));
})();
