// What the demonstration page adds to its labs: a theme switch, copying, a log of messages.
'use strict';

const SHOWN = 200;
/** @type {(id: string) => any} */
const lab = (id) => document.getElementById(id);
/** @type {(selector: string) => NodeListOf<HTMLElement>} */
const all = (selector) => document.querySelectorAll(selector);

// The labs follow by themselves: embed.js watches this attribute, as it does those of book builders.
const choices = all('.themes button');
for (const choice of choices) {
  choice.addEventListener('click', () => {
    const wish = choice.dataset.choice;
    if (wish === 'auto') delete document.documentElement.dataset.theme;
    else document.documentElement.dataset.theme = wish;
    for (const other of choices) other.setAttribute('aria-pressed', String(other === choice));
  });
}

for (const snippet of all('pre')) {
  const copy = document.createElement('button');
  copy.type = 'button';
  copy.className = 'copy';
  copy.textContent = 'Copy';
  copy.setAttribute('aria-live', 'polite');
  copy.addEventListener('click', async () => {
    const code = snippet.querySelector('code') || snippet;
    try {
      await navigator.clipboard.writeText(code.textContent);
      copy.textContent = 'Copied';
    } catch {
      getSelection()?.selectAllChildren(code);
      copy.textContent = 'Selected: copy it by hand';
    }
    setTimeout(() => { copy.textContent = 'Copy'; }, 2500);
  });
  snippet.append(copy);
}

// Everything that a frame says, whichever dialect it speaks.
const list = lab('messages');
let count = 0;

/** @param {string} who @param {string} text */
function note(who, text) {
  const [item, from, said] = ['li', 'b', 'code'].map((name) => document.createElement(name));
  from.textContent = who;
  said.textContent = text;
  item.append(from, said);
  list.prepend(item);
  while (list.childElementCount > SHOWN) list.lastElementChild.remove();
  lab('count').textContent = String(++count);
}

addEventListener('message', ({ source, data }) => {
  const from = [...all('netsplit-lab')].find((element) => lab(element.id).frame?.contentWindow === source);
  if (from) note(from.id, JSON.stringify(data, (_, value) => shortened(value)));
});

/** @param {unknown} value */
function shortened(value) {
  return typeof value === 'string' && value.length > 80 ? `${value.slice(0, 80)}…` : value;
}
