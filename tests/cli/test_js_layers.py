"""The check of the layers of the JavaScript modules."""

import pytest

from k8sarch.cli.js_layers import Contract, find_problems

CONTRACT = Contract(
    layers={".": ["lesson | site", "sandbox", "shared"], "sandbox": ["stage", "scenes"]},
    public={"sandbox": ["api.js"]},
)


@pytest.fixture
def check(tmp_path):
    """`check(sources)` writes the modules, and returns their problems."""

    def write_and_check(sources):
        for name, source in sources.items():
            (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
            (tmp_path / name).write_text(source)
        return list(find_problems(tmp_path, CONTRACT))

    return write_and_check


def test_downward_imports_pass(check):
    sources = {
        "lesson/main.js": "import '../sandbox/api.js'; import './steps.js';",
        "sandbox/api.js": "import './stage/stage.js';",
        "sandbox/stage/stage.js": "import '../scenes/index.js'; import '../../shared/dom.js';",
    }

    assert check(sources) == []


@pytest.mark.parametrize(
    "source",
    [
        "import {\n  fit,\n} from '../stage/fit.js';",
        "export { fit } from '../stage/fit.js';",
        "await import(\n  '../stage/fit.js'\n);",
        "/** @import { Size } from '../stage/fit.js' */",
        "/**\n * @import { Size } from\n *   '../stage/fit.js'\n */",
        "/** @type {import('../stage/fit.js').Size} */",
    ],
)
def test_upward_import_fails_in_every_form(check, source):
    (problem,) = check({"sandbox/scenes/index.js": source})

    assert problem.endswith("sandbox/stage/ is not below sandbox/scenes/.")


@pytest.mark.parametrize(
    ("module", "path", "reason"),
    [
        ("site/task.js", "../lesson/steps.js", "lesson/ is not below site/"),
        ("sandbox/stage/fit.js", "../api.js", "the modules of a folder are above its subfolders"),
        ("lesson/main.js", "../sandbox/stage/fit.js", "sandbox/ offers only api.js"),
    ],
)
def test_forbidden_import_fails_with_its_reason(check, module, path, reason):
    (problem,) = check({module: f"import '{path}';"})

    assert reason in problem


@pytest.mark.parametrize("folder", ["map", "sandbox/map", "shared/map"])
def test_unlisted_folder_fails(check, folder):
    (problem,) = check({f"{folder}/index.js": ""})

    assert problem.startswith(f"{folder}/ is in no layer.")


def test_cycle_within_a_folder_fails(check):
    (problem,) = check({"site/one.js": "import './two.js';", "site/two.js": "import('./one.js');"})

    assert problem.startswith("These modules import each other")


def test_types_may_form_a_cycle_within_a_folder(check):
    sources = {"site/one.js": "import './two.js';", "site/two.js": "/** @import { One } from './one.js' */"}

    assert check(sources) == []
