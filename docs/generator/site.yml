# MkDocs configuration for `make site`.
site_name: seatrial
site_description: A Python model checker for Raft, Kubernetes and your own protocols
docs_dir: pages
site_dir: site
theme:
  name: material
  font: false
  features: [navigation.indexes, content.code.copy]
  palette:
    - { media: "(prefers-color-scheme: light)", scheme: default }
    - { media: "(prefers-color-scheme: dark)", scheme: slate }
markdown_extensions: [tables, toc: { permalink: true }, pymdownx.superfences, pymdownx.highlight]
nav:
  - seatrial: index.md
  - Guides: [installation.md, upgrading.md, checking.md, fuzzing.md, scripting.md, audit.md, your-own-system.md, systems.md, classics.md, liveness.md, real-code.md, traces.md, play.md, long-runs.md, distributed-search.md]
  - Built-in models: [raft.md, raft-extensions.md, kubernetes.md, zoo.md, proof.md, lemmas.md, questions.md, article/README.md]
  - Reference: [cli.md, api.md, semantics.md, contract.md, limits.md, glossary.md, benchmarks.md]
  - Development: [architecture.md, engine.md, conformance.md, translations.md]
