"""Reading text files as editors and shells save them."""

import json
from pathlib import Path


def read_text(path: Path) -> str:
    """Read a UTF-8, UTF-16 or UTF-32 file, with or without a byte order mark.

    Notepad may add the mark, and ``>`` in Windows PowerShell writes UTF-16.

    Raises OSError if the file cannot be read, and UnicodeDecodeError for any other encoding.
    """
    data = path.read_bytes()
    return data.decode(json.detect_encoding(data))
