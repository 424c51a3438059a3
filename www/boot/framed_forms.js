// A sandbox without `allow-forms` fires no submit events. No form of the page is ever sent anywhere, so in a frame
// this script fires them instead of the browser.
(() => {
  if (window.parent === window) return;

  /** @param {Event} event @param {HTMLFormElement | null} form */
  function submit(event, form) {
    if (!form || event.defaultPrevented) return;
    event.preventDefault();
    if (form.noValidate || form.reportValidity()) form.dispatchEvent(new Event('submit', { bubbles: true, cancelable: true }));
  }

  window.addEventListener('click', (event) => {
    const button = event.target instanceof Element && event.target.closest('button');
    if (button && button.type === 'submit') submit(event, button.form);
  });

  window.addEventListener('keydown', (event) => {
    const field = event.target;
    if (event.key !== 'Enter' || event.isComposing || !(field instanceof HTMLInputElement)) return;
    // With a submit button, the browser clicks that.
    if (field.form && !field.form.querySelector('[type=submit]')) submit(event, field.form);
  });
})();
