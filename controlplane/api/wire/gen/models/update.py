#!/usr/bin/env python3
"""Copies the API models of one botocore release into this folder, without their documentation.

Usage: update.py [VERSION]. Without a version it copies the release that source.txt pins again, and checks its SHA-256.
micromamba fetches conda-forge's package, so its mirror and proxy settings apply.
"""
import glob, gzip, json, os, subprocess, sys

HERE = os.path.dirname(os.path.abspath(__file__))
TEXT = {"documentation", "documentationUrl", "deprecatedMessage"}


def fetch(version):
    """Returns the folder of a release's models and the SHA-256 of its package."""
    cache = os.environ.get("XDG_CACHE_HOME") or os.path.expanduser("~/.cache")
    prefix = os.path.join(cache, "mica", "botocore-" + version)
    records = os.path.join(prefix, "conda-meta", "botocore-*.json")
    if not glob.glob(records):
        command = ["micromamba", "create", "-y", "-q", "-p", prefix, "--no-deps", "--override-channels", "-c", "conda-forge"]
        try:
            subprocess.run(command + ["botocore==" + version], check=True)
        except FileNotFoundError:
            sys.exit("Updating the models needs micromamba. Install it and try again.")
    with open(glob.glob(records)[0]) as f:
        digest = json.load(f)["sha256"]
    return glob.glob(os.path.join(prefix, "**", "botocore", "data"), recursive=True)[0], digest


def load(folder):
    file = glob.glob(os.path.join(folder, "service-2.json*"))[0]
    with (gzip.open if file.endswith(".gz") else open)(file, "rb") as f:
        return json.load(f)


def without_text(value):
    """Drops the documentation. A member of that name is an object, so it stays."""
    if isinstance(value, dict):
        return {k: without_text(v) for k, v in value.items() if not (k in TEXT and isinstance(v, str))}
    if isinstance(value, list):
        return [without_text(v) for v in value]
    return value


def copy_models(data):
    with open(os.path.join(HERE, "..", "services.txt")) as f:
        services = [line.split()[1:3] for line in f if line.startswith("service ")]
    for name, folder in services:
        if folder == "-":  # Mica's own service
            continue
        text = json.dumps(without_text(load(os.path.join(data, folder))), separators=(",", ":"))
        with open(os.path.join(HERE, name + ".json.gz"), "wb") as f, gzip.GzipFile("", "wb", 9, f, mtime=0) as z:
            z.write(text.encode())


def list_rest_xml(data):
    """Lists the signing names of REST-XML services. A request shows each of the other protocols by itself."""
    names = set()
    for service in glob.glob(os.path.join(data, "*", "")):
        about = load(max(glob.glob(os.path.join(service, "*", ""))))["metadata"]
        if about["protocol"] == "rest-xml":
            names.add(about.get("signingName", about["endpointPrefix"]))
    return sorted(names)


def main():
    source = os.path.join(HERE, "source.txt")
    with open(source) as f:
        pinned = dict(line.rstrip("\n").split(" ", 1) for line in f)
    version = sys.argv[1] if len(sys.argv) > 1 else pinned["botocore"]
    data, digest = fetch(version)
    if version == pinned["botocore"] and digest != pinned["sha256"]:
        sys.exit("botocore %s has the SHA-256 %s, but source.txt pins %s." % (version, digest, pinned["sha256"]))
    copy_models(data)
    names = " ".join(list_rest_xml(data))
    with open(source, "w") as f:
        f.write("botocore %s\nsha256 %s\nrest-xml %s\n" % (version, digest, names))


main()
