"""A custom resource definition and admission policies that several tests create."""

LAMPS = "lamps.home.example.com"
LAMP_SCHEMA = {
    "type": "object",
    "required": ["colour"],
    "properties": {
        "colour": {"type": "string", "enum": ["red", "blue"]},
        "bulbs": {"type": "integer", "default": 2, "minimum": 1},
        "label": {"type": "string", "pattern": "^(a+)+$"},
    },
}
CONTAINER = {"name": "a", "image": "nginx"}


def lamp_version(name, is_stored, **more):
    status = {"type": "object", "properties": {"lit": {"type": "integer"}}}
    schema = {"type": "object", "properties": {"spec": LAMP_SCHEMA, "status": status}}
    return {
        "name": name,
        "served": True,
        "storage": is_stored,
        "schema": {"openAPIV3Schema": schema},
        "subresources": {
            "status": {},
            "scale": {"specReplicasPath": ".spec.bulbs", "statusReplicasPath": ".status.bulbs"},
        },
        "additionalPrinterColumns": [{"name": "Colour", "type": "string", "jsonPath": ".spec.colour"}],
        **more,
    }


DEFINITION = {
    "metadata": {"name": LAMPS},
    "spec": {
        "group": "home.example.com",
        "scope": "Namespaced",
        "names": {"plural": "lamps", "kind": "Lamp"},
        "versions": [lamp_version("v1", True), lamp_version("v1beta1", False)],
    },
}


def lamp(name="desk", **spec):
    return {"metadata": {"name": name}, "spec": {"colour": "red", **spec}}


def create_policy(api, kind, bindings=1, operation="CREATE", binding=None, **spec):
    rule = {"apiGroups": [""], "apiVersions": ["v1"], "operations": [operation], "resources": ["configmaps"]}
    api.create(kind, spec={"matchConstraints": {"resourceRules": [rule]}, **spec})
    for number in range(bindings):
        api.create(f"{kind}Binding", f"b{number}", spec={"policyName": "a", **(binding or {})})


def create_validating_policy(api, validations, action="Deny", **more):
    binding = {"validationActions": [action]}
    create_policy(api, "ValidatingAdmissionPolicy", binding=binding, validations=validations, **more)


def create_mutating_policy(api, *expressions):
    mutations = [{"patchType": "JSONPatch", "jsonPatch": {"expression": each}} for each in expressions]
    create_policy(api, "MutatingAdmissionPolicy", mutations=mutations, reinvocationPolicy="Never")
