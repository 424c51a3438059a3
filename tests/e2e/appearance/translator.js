// Imitates a browser's page translation. It merges adjacent text nodes, and replaces each with a <font> that has the
// same text, so that the result can be compared with an untranslated page.
const translate = () => {
  document.body.normalize();
  const texts = all('#app :not(font, svg, svg *)').flatMap((element) => [...element.childNodes]);
  for (const text of texts.filter((node) => node.nodeType === Node.TEXT_NODE)) {
    const font = document.createElement('font');
    font.textContent = text.data;
    text.parentNode.insertBefore(font, text);
    text.parentNode.removeChild(text);
  }
};
translate();
setInterval(translate, 50);
