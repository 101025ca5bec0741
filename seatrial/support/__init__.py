"""Utilities that know nothing of models. This is the lowest layer: it imports no other package of seatrial.

Each module is the only place for one concern, so that the layers above can rely on these guarantees:

- Operating-system differences stay in `platform`, where a missing facility has a fallback instead of an
  error.
- A file that is replaced through `atomic` is never seen half written.
- Text from a model or a file is safe to print once it has passed through `printable`.
- A `text.Text` is an ordinary English string that remembers its template, so it can be translated after it
  has been formatted. Concatenation loses the template: build sentences with `text.say`.
- Process-wide changes that are registered with `cleanup` are undone when the last running check ends.
"""
