# The documentation as a site. .ci/site builds it.
site_name: Latchkey
site_description: Keys and secrets of Spring Boot applications, rotated automatically
docs_dir: docs
site_dir: target/site
exclude_docs: |
  /pom.xml
  /src/
  /target/
  /images/take-screenshots
  /site/

theme:
  name: material
  font: false # no request to Google. Pages with a diagram load Mermaid from unpkg.com
  icon:
    logo: material/key-variant
  palette:
    - media: "(prefers-color-scheme: light)"
      scheme: default
      primary: teal
      toggle: {icon: material/weather-night, name: Dark colors}
    - media: "(prefers-color-scheme: dark)"
      scheme: slate
      primary: teal
      toggle: {icon: material/weather-sunny, name: Light colors}
  features:
    - content.code.copy
    - navigation.tabs
    - navigation.top
    - search.highlight
    - search.suggest
    - toc.follow

hooks:
  - docs/site/hooks.py

plugins:
  - search

markdown_extensions:
  - admonition
  - pymdownx.highlight
  - pymdownx.superfences:
      custom_fences:
        - name: mermaid
          class: mermaid
          format: !!python/name:pymdownx.superfences.fence_code_format
  - toc:
      permalink: true

validation:
  nav:
    omitted_files: warn
  links:
    absolute_links: warn
    anchors: warn
    unrecognized_links: warn
