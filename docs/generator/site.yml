# MkDocs configuration for `make site`. site.py adds the navigation, from docs/README.md.
site_name: seatrial
site_description: A Python model checker for Raft, Kubernetes and your own protocols
docs_dir: pages
site_dir: site
extra_css: [site.css]
theme:
  name: material
  font: false
  features: [navigation.tabs, content.code.copy]
  palette:
    - { media: "(prefers-color-scheme: light)", scheme: default }
    - { media: "(prefers-color-scheme: dark)", scheme: slate }
markdown_extensions: [tables, toc: { permalink: true }, pymdownx.superfences, pymdownx.highlight]
