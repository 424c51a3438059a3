// Prints as JSON what MDX finds in documents. The arguments are the folder with node_modules, and then the documents.

import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';

/** @typedef {{ type: string, lang?: string, value?: string, children?: Node[] }} Node */

const [packages, ...names] = process.argv.slice(2);
const mdx = createRequire(join(packages, 'package.json')).resolve('@mdx-js/mdx');
const { createProcessor } = await import(pathToFileURL(mdx).href);

/** @type {(node: Node) => Node[]} */
const flattened = (node) => [node, ...(node.children ?? []).flatMap(flattened)];

/** @param {string} name */
function foundIn(name) {
  const nodes = flattened(createProcessor().parse({ path: name, value: readFileSync(name, 'utf8') }));
  const blocks = nodes.filter((node) => node.type === 'code' && node.lang === 'netsplit');
  return {
    // Only this parser keeps the line ends of Windows.
    sequences: blocks.map((block) => block.value?.replaceAll('\r\n', '\n')),
    images: nodes.filter((node) => node.type === 'image').length,
    ids: [],
  };
}

console.log(JSON.stringify(names.map(foundIn)));
