// Typing a closing bracket that the editor has already inserted. CodeMirror steps over it only on the line where it
// was inserted, so `{`, Enter, a statement, Enter, `}` would leave one brace too many.
import { MapMode, StateField } from '@codemirror/state';
import { EditorView } from '@codemirror/view';

const PAIRS = ['()', '[]', '{}'];

/** The pairs that the editor has completed and the cursor has not left, as the positions of their two brackets. */
const completed = StateField.define({
  create: () => /** @type {{ opener: number, closer: number }[]} */ ([]),
  update(before, transaction) {
    const { changes, newSelection } = transaction;
    const moved = (/** @type {number} */ at) => changes.mapPos(at, 1, MapMode.TrackAfter);
    const pairs = before.flatMap((pair) => {
      const [opener, closer] = [moved(pair.opener), moved(pair.closer)];
      return opener === null || closer === null ? [] : [{ opener, closer }];
    });
    if (transaction.isUserEvent('input.type')) {
      changes.iterChanges((_from, _to, opener, _end, inserted) => {
        if (PAIRS.includes(inserted.toString())) pairs.push({ opener, closer: opener + 1 });
      });
    }
    const { head } = newSelection.main;
    return pairs.filter(({ opener, closer }) => opener < head && head <= closer);
  },
});

/** A typed closing bracket replaces the inserted one if that is next, or if the block ends here and only space is between. */
const replaceCloser = EditorView.inputHandler.of((view, from, to, typed) => {
  const { state } = view;
  const closer = state.field(completed).at(-1)?.closer;
  if (closer === undefined || from !== to || view.composing) return false;
  const before = state.sliceDoc(state.doc.lineAt(from).from, from);
  const endsBlock = /(^|;)\s*$/.test(before) && !before.includes('//');
  if (!(endsBlock || closer === from) || state.sliceDoc(from, closer + 1).trimStart() !== typed) return false;
  view.dispatch({
    changes: { from, to: closer + 1, insert: typed },
    selection: { anchor: from + 1 },
    userEvent: 'input.type',
    scrollIntoView: true,
  });
  return true;
});

export const closers = [completed, replaceCloser];
