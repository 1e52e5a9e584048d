#!/usr/bin/env python3
"""Writes types.json.gz: the properties and attributes of the resource types in types.txt.

The properties come from cfn-lint's resource schemas. The CDK's service specification adds the attributes that are also
properties. Fetching them needs micromamba and npm.
"""
import glob, gzip, json, os, re, subprocess

CFN_LINT = "1.47.1"
SERVICE_SPEC = "0.1.239"

HERE = os.path.dirname(os.path.abspath(__file__))
CACHE = os.path.join(os.environ.get("XDG_CACHE_HOME") or os.path.expanduser("~/.cache"), "mica")


def fetch_schemas() -> dict[str, str]:
    """Returns the file of each type's schema."""
    prefix = os.path.join(CACHE, "cfn-lint-" + CFN_LINT)
    if not os.path.exists(prefix):
        command = ["micromamba", "create", "-y", "-q", "-p", prefix, "--no-deps", "--override-channels", "-c", "conda-forge"]
        subprocess.run(command + ["cfn-lint==" + CFN_LINT], check=True)
    folder = glob.glob(os.path.join(prefix, "**", "cfnlint", "data", "schemas"), recursive=True)[0]
    files = {}
    for region in ["me_central_1", "us_east_1"]:  # the last one counts, but it lacks AWS::Config::RemediationConfiguration
        with open(os.path.join(folder, "providers", region + ".py")) as f:
            files.update(re.findall(r'"(\S+)": "(\w+)"', f.read()))
    return {name: os.path.join(folder, "resources", file + ".json") for name, file in files.items()}


def fetch_attributes() -> dict[str, list[str]]:
    prefix = os.path.join(CACHE, "aws-service-spec-" + SERVICE_SPEC)
    package = "@aws-cdk/aws-service-spec"
    if not os.path.exists(prefix):
        subprocess.run(["npm", "install", "--ignore-scripts", "--prefix", prefix, package + "@" + SERVICE_SPEC], check=True)
    with gzip.open(os.path.join(prefix, "node_modules", package, "db.json.gz")) as f:
        return {r["cloudFormationType"]: sorted(r["attributes"]) for r in json.load(f)["schema"]["resource"]["entities"]}


def shape(schema: dict, node: dict, inside: tuple[str, ...] = ()) -> dict:
    """Reduces a JSON schema to a Shape. Whatever has several forms becomes the empty shape, which accepts any value."""
    if ref := node.get("$ref"):
        _, section, name = ref.split("/")
        return {} if ref in inside else shape(schema, schema[section][name], inside + (ref,))
    kind = node.get("type")
    if "properties" in node and kind in ("object", None):
        members = {name: shape(schema, member, inside) for name, member in node["properties"].items()}
        return {"Kind": "object", "Members": members, "Required": sorted(node.get("required", []))}
    if kind == "array":
        return {"Kind": "list", "Item": shape(schema, node.get("items", {}), inside)}
    return {"Kind": kind} if kind in ("string", "integer", "number", "boolean") else {}


def top_level(schema: dict, key: str) -> list[str]:
    return sorted(path.split("/")[2] for path in schema.get(key, []) if path.count("/") == 2)


def main() -> None:
    files, attributes, types = fetch_schemas(), fetch_attributes(), {}
    with open(os.path.join(HERE, "types.txt")) as f:
        names = ["AWS::%s::%s" % (line.split()[0], t) for line in f if not line.startswith("#") for t in line.split()[1:]]
    for name in names:
        with open(files[name]) as f:
            schema = json.load(f)
        t = types[name] = shape(schema, schema)
        for attribute in top_level(schema, "readOnlyProperties"):
            t["Members"].pop(attribute, None)
        t.update(Attributes=attributes[name], CreateOnly=top_level(schema, "createOnlyProperties"))
    with open(os.path.join(HERE, "types.json.gz"), "wb") as f, gzip.GzipFile("", "wb", 9, f, mtime=0) as z:
        z.write(json.dumps(types, separators=(",", ":"), sort_keys=True).encode())


main()
