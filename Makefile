# make trial   a tour: fuzz with pytest, check small clusters, cite a trace, prove a lemma
# make test    the tests; both set everything up on a fresh machine, in .venv; then .venv/bin/pytest works, too
# make browser install Playwright, so that make test also tries the pages in Chromium
# make lint    ruff and mypy
# make deep    a long fuzz, every control, every hunt by both engines, random systems, the oldest and newest dependencies
# make bench   seatrial beside other model checkers, where they are installed: 35 minutes
# make gallery a small site of the traces in seatrial/traces/, in build/gallery
# make site    these pages as a web site, with the gallery and a page to play on, in build/site
# make docs    write anew what the pages repeat of the code: what commands print, and tables
# make hints   find anew which parts of an invariant prove what: after a change of the proof of Raft
# make traces  hunt every mutant and settle every claim anew, write the traces to seatrial/traces/, make the gallery

PYTHON ?= python3
BIN := .venv/bin
READY := .venv/ready
INSTALL := PIP_CONSTRAINT=constraints.txt $(BIN)/python -m pip install --quiet --disable-pip-version-check --editable

# The tests start many programs: without its byte code kept, each would compile all sources anew.
unexport PYTHONDONTWRITEBYTECODE

.PHONY: trial test drivers browser lint deep bench docs site gallery hints traces clean

trial: $(READY)
	@$(BIN)/python examples/tour.py

# Where there is no Go or no network, the tests on real code are skipped, and say why.
drivers: $(READY)
	@$(BIN)/seatrial driver build v3.7.0 v3.6.0 v3.5.0 v0.5.0-alpha.5 >/dev/null || true

test: drivers
	$(BIN)/python -m pytest -n 2

browser: $(READY)
	$(INSTALL) '.[browser]'

lint: $(READY)
	$(BIN)/ruff format --check .
	$(BIN)/ruff check .
	$(BIN)/mypy

deep: drivers
	$(INSTALL) '.[cluster,deep]'
	$(BIN)/python -m pytest -n 2 --hypothesis-profile=deep tests/search \
		-k "keeps_its_properties or any_system or trying_everything"
	$(BIN)/python -m pytest -n 2 -m deep --durations=20

bench: $(READY)
	$(BIN)/python benchmarks/peers.py --write

docs: $(READY)
	$(BIN)/python docs/generate.py

# SOURCES=https://… is where links to the code lead.
site: $(READY)
	$(INSTALL) '.[site]'
	$(BIN)/python docs/generator/site.py $(SOURCES)
	$(BIN)/seatrial play raft --mutant vote-twice -o build/pages/vote-twice.html
	$(BIN)/seatrial gallery build/pages/gallery
	$(BIN)/zensical build --config-file build/site.yml

gallery: $(READY)
	rm -rf build/gallery && mkdir -p build
	$(BIN)/seatrial gallery build/gallery

hints: $(READY)
	$(BIN)/python -m seatrial.checker.proof.hints raft > build-hints.py
	mv build-hints.py seatrial/properties/raft/proof/hints.py
	$(BIN)/ruff format --quiet seatrial/properties/raft/proof/hints.py

traces: $(READY)
	rm -rf build/gallery && mkdir -p build
	$(BIN)/seatrial claims --traces seatrial/traces
	$(BIN)/seatrial gallery build/gallery --hunt

clean:
	rm -rf .venv build *.egg-info .hypothesis .mypy_cache .pytest_cache .ruff_cache seatrial-traces

# The virtual environment is made anew when what it is made of changes.
$(READY): pyproject.toml constraints.txt
	@$(PYTHON) -c 'import sys; sys.exit(sys.version_info < (3, 11))' || \
		{ echo "seatrial needs Python 3.11 or newer; name one with: make PYTHON=python3.12 $(MAKECMDGOALS)" >&2; exit 2; }
	$(PYTHON) -m venv --clear .venv
	$(INSTALL) '.[test]'
	@touch $@
