"""Render a trace as a standalone SVG figure, for slides, papers and notebooks.

There are two kinds of figure. `trace` has a row for each step, around the same space-time diagram as the HTML
page, and `excerpt` limits it to a range of steps. `panels` draws a summary, with a panel for each phase. Both
are assembled from the blocks of `seatrial.render.pictures`, and `frame` adds the heading, legend and caption.

A figure must look the same in a browser, a slide editor and a PDF converter. So it has no script and no style
sheet, and its text is wrapped here rather than by the viewer.
"""
