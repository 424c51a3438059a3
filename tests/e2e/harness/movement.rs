//! Detects the first movement on the page.

/// Runs before the page's own scripts so that no movement is missed. `window.firstMovement` is when the
/// stage's messages were painted for the second time; `window.firstPicture` is the virtual time of the first
/// frame.
pub(crate) const FIRST_MOVEMENT: &str = "{
    const canvas = CanvasRenderingContext2D.prototype;
    const clear = canvas.clearRect;
    let paintings = 0;
    canvas.clearRect = function (...area) {
      clear.apply(this, area);
      if (!this.canvas.matches('.stage-canvas') || ++paintings < 2) return;
      window.firstMovement = performance.now();
      canvas.clearRect = clear;
    };
    new MutationObserver((_, watching) => {
      window.firstPicture = document.querySelector('main[data-time-ns]')?.dataset.timeNs;
      if (window.firstPicture) watching.disconnect();
    }).observe(document, { subtree: true, childList: true });
  }";
