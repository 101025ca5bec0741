"""Render traces as interactive HTML pages. The files in ``../templates`` also serve `seatrial.teaching`.

A page is one file that works offline. `page` inlines its styles, scripts and data, under a content security
policy that allows only those, by their hashes. Jinja escapes all other text.

For a trace, Python does the work: `view` collects what the template shows, including `states` and `pictures`.
``script.js`` then selects among steps that are already there, so without JavaScript the page is still a list
of steps. Both languages are in the page, so switching needs no reload.

The play page is the exception, since the reader chooses its steps. ``engine.js`` runs a transition table that
`seatrial.teaching` encodes, ``run.js`` keeps the reader's run, and ``play.js`` connects them to the scripts
that draw. Only a page from the local server may make requests, and only to that server.
"""
