"""Render claims, answers and studies as text, Markdown, JSON and SVG charts.

These modules display evaluated results, and decide no verdict. `formatter.Formatter` words a verdict, its
reason and its evidence in one language. The claims `page` and an `answer` share it, so the same evidence
reads the same in both. Texts stay English templates until they are formatted here.

Programs read the JSON of `report` and `answer`, so its keys must stay. Start at `formatter`.
"""
