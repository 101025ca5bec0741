"""Draw states as SVG fragments, for figures and pages.

A scenario describes a state as data, such as a `Picture` of hosts or a `Figure` of boxes, without any
coordinates. `states` draws one process, `hosts` the whole system, `links` the network between peers, and
`strip` several pictures side by side. `layout` computes the space-time `diagram` of a run.

Layout works from the inside out. Each function returns a `Block`, which knows its width and height, and
`blocks` combines them by stacking or by placing them side by side. So parts do not overlap, whatever the
length of a user's names. The viewer chooses the font, so `measure` estimates text for the widest common one.

Elements have class names only, and `style` turns those into attributes. Lengths are in pixels.
"""
