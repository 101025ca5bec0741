"""Mutation testing: show that the properties can fail, by checking protocols with one rule broken.

A mutation test names a mutant, the property that it must violate, and sufficient parameters. The mutant is
*killed* if a search finds that violation. It *survives* only if an exhaustive search finds none; when a limit
stops the search, random runs are tried instead.

A kill counts only if the mutation causes it. So each test has a *control*, the correct protocol with the same
parameters, which must satisfy every safety property. A control that is too large to exhaust is reported as
such, never as holding. Start at `zoo`; `checkpoint` lets it resume.
"""
