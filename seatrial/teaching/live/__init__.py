"""The pages of ``seatrial gallery --live``, which run the models in the browser.

`site` writes them, with the Python of `pyodide` and a `bundle` of seatrial and its `bytecode`. There,
``worker.js`` passes the pages' requests to `worker`, which answers as ``seatrial play`` does.
"""
