"""Prints the schemas of FACTS.zip, one a line, with the types, properties, attributes and permissions that cfn-lint has and they lack.
It contacts nothing.

  add_newer.py FACTS.zip FOLDER

FOLDER is cfnlint/data/schemas of the package cfn-lint (MIT No Attribution), which follows the registry closely. It adds checks of its own
to each schema, and those would refuse what AWS takes. So only the shape of a new member is taken from it, and further values of an enum.
Each handler gains the permissions that it needs now, since a new property often needs a new call. Identifiers and the set of handlers stay
as they are, because stored records depend on them.

A new type likewise has only its shape, apart from the limits of the properties that may name an object. A generated name must fit those.
"""
import json
import pathlib
import sys
import zipfile

SCALARS = ("type", "$ref", "required", "default", "insertionOrder", "uniqueItems")
NAMED = ("properties", "patternProperties")
ALTERNATIVES = ("oneOf", "anyOf", "allOf")
MODES = ("readOnlyProperties", "writeOnlyProperties", "createOnlyProperties", "conditionalCreateOnlyProperties")
OF_TYPE = MODES + ("typeName", "primaryIdentifier", "additionalIdentifiers", "replacementStrategy", "handlers", "taggable", "tagging")
LIMITS = ("pattern", "minLength", "maxLength")


def definition(node):
    return node.get("$ref", "").removeprefix("#/definitions/")


def resolved(schema, node):
    while definition(node) in schema.get("definitions", {}):
        node = schema["definitions"][definition(node)]
    return node


class Update:
    """Adds to one schema."""

    def __init__(self, old, new):
        self.old, self.new = old, new
        self.merged = set()

    def shape(self, node):
        """Copies a node without its checks. The definitions that it refers to get names that the old schema cannot have."""
        out = {key: node[key] for key in SCALARS if key in node}
        if definition(node):
            out["$ref"] = "#/definitions/" + self.copy_definition(definition(node))
        for key in NAMED:
            if key in node:
                out[key] = {name: self.shape(member) for name, member in node[key].items()}
        for key in ("items", "additionalProperties"):
            if key in node:
                out[key] = self.shape(node[key]) if isinstance(node[key], dict) else node[key]
        for key in ALTERNATIVES:
            shapes = [self.shape(one) for one in node.get(key, []) if {"type", "$ref", "properties"} & one.keys()]
            if shapes:
                out[key] = shapes
        return out

    def copy_definition(self, name):
        definitions = self.old.setdefault("definitions", {})
        copy = "Newer" + name
        if copy not in definitions:
            definitions[copy] = {}  # It may contain itself.
            definitions[copy] = self.shape(self.new["definitions"][name])
        return copy

    def merge(self, old, new):
        old, new = resolved(self.old, old), resolved(self.new, new)
        if (id(old), id(new)) in self.merged:
            return
        self.merged.add((id(old), id(new)))
        if "enum" in old:
            old["enum"] += [value for value in new.get("enum", []) if value not in old["enum"]]
        if isinstance(old.get("items"), dict) and isinstance(new.get("items"), dict):
            self.merge(old["items"], new["items"])
        if "properties" not in old:
            return
        for name, member in new.get("properties", {}).items():
            if name in old["properties"]:
                self.merge(old["properties"][name], member)
            else:
                old["properties"][name] = self.shape(member)

    def has(self, pointer):
        node = self.old
        for name in pointer.split("/")[2:]:
            node = resolved(self.old, node)
            node = node.get("items") if name == "*" else node.get("properties", {}).get(name)
            if node is None:
                return False
        return True

    def add_permissions(self):
        for name, handler in self.old.get("handlers", {}).items():
            for action in self.new.get("handlers", {}).get(name, {}).get("permissions", []):
                if action.lower() not in map(str.lower, handler.setdefault("permissions", [])):
                    handler["permissions"].append(action)

    def run(self):
        self.add_permissions()
        lacked = {mode: [pointer for pointer in self.new.get(mode, []) if not self.has(pointer)] for mode in MODES}
        self.merge(self.old, self.new)
        for mode, pointers in lacked.items():
            for pointer in filter(self.has, pointers):
                if pointer not in self.old.setdefault(mode, []):
                    self.old[mode].append(pointer)


def new_type(source):
    schema = {key: source[key] for key in OF_TYPE if key in source}
    schema.update(Update(schema, source).shape({key: source[key] for key in ("properties", "required") if key in source}))
    for name, member in source["properties"].items():
        if "/properties/" + name in source.get("primaryIdentifier", []) + source.get("createOnlyProperties", []):
            limits = resolved(source, member)
            if limits.get("type") == "string":
                schema["properties"][name] = {"type": "string"} | {key: limits[key] for key in LIMITS if key in limits}
    return schema


facts = zipfile.ZipFile(sys.argv[1])
folder = pathlib.Path(sys.argv[2])
files = {}
for region in sorted((folder / "providers").glob("*-*.json"), key=lambda path: path.stem == "us-east-1"):  # That Region's schema wins.
    files |= json.loads(region.read_text())
in_first_region = json.loads((folder / "providers/us-east-1.json").read_text())


def source_of(type_name):
    return json.loads((folder / "resources" / (files[type_name] + ".json")).read_text())


for type_name in facts.namelist():
    schema = json.loads(facts.read(type_name))
    if type_name in in_first_region:
        Update(schema, source_of(type_name)).run()
    print(json.dumps(schema))
for type_name in sorted(files.keys() - set(facts.namelist())):
    if type_name.startswith("AWS::") and "handlers" in source_of(type_name):
        print(json.dumps(new_type(source_of(type_name))))
