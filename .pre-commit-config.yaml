# Optional: `pre-commit install`. The hooks use the locked tools of `manage.py lint`, and check the whole project.
repos:
  - repo: local
    hooks:
      - id: python
        name: Python
        entry: python3 manage.py lint ruff format import-linter mypy protocol
        files: \.py$|^pyproject\.toml$
        language: system
        pass_filenames: false
      - id: frontend
        name: JavaScript and CSS
        entry: python3 manage.py lint prettier tsc js-layers
        files: \.(js|ts|css)$
        language: system
        pass_filenames: false
      - id: templates
        name: Templates
        entry: python3 manage.py lint djlint
        files: ^templates/
        language: system
        pass_filenames: false
      - id: docs
        name: Documentation
        entry: python3 manage.py lint sphinx
        files: ^docs/|\.md$
        language: system
        pass_filenames: false
