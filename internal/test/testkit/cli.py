"""Runs a script of AWS CLI commands by the command line's own driver, which preload.py has
loaded. argv: endpoint, script, NAME=VALUE...

A line is a command of "aws ec2", or of the service that it names ("sts ..."). What it
begins with "$" is a value kept before. The indented lines under a command are about its
answer; a QUERY is JMESPath:

    NAME = QUERY          keep a value; there must be one
    QUERY is VALUE        text as it is, anything else as JSON
    until QUERY is VALUE  the same, and call again until it is so
    QUERY > FILE          write the bytes of a binary value into a file
    fails CODE [TEXT]     the command is refused with that error, whose message contains TEXT
    newer ACTION          older command lines lack this action: leave it out there
    newer SERVICE:ACTION  the same, if they lack the whole service
    as KEY SECRET         call with this access key

The line "totp FILE" keeps the codes of the MFA device whose seed is in the file: $code0 of half a minute ago, up to $code3.

Every answer is also compared with AWS's examples of its command, which come with the command line: a list that an example
shows as empty must not be absent.

Printed are the actions that were called and not refused, and with a "-" those that this
command line lacks.
"""
import base64
import hmac
import json
import os
import re
import shlex
import signal
import string
import sys
import tempfile
import time

import awscli
import jmespath
from botocore import xform_name

COMMANDS = {"s3": "s3api", "config": "configservice"}  # the services whose commands have other names

endpoint, script, *given = sys.argv[1:]
values = dict(pair.split("=", 1) for pair in given)
services = {"ec2"} | {line.split(" ")[0] for line in open(script, encoding="utf-8")} & set(driver.session.get_available_services())
models = {s: driver.session.get_service_model(s) for s in services}
operations = {s: {xform_name(o, "-"): o for o in m.operation_names} for s, m in models.items()}
called = set()


class Wrong(Exception):
    pass


def run(service, args, key):
    """Calls the command line, and returns its exit status, output and errors. A fork of
    its own, as a driver keeps for the next command what it learnt of one's arguments."""
    preload(COMMANDS.get(service, service))
    with tempfile.TemporaryFile() as out, tempfile.TemporaryFile() as err:
        sys.stdout.flush()
        child = os.fork()
        if not child:
            status = 255
            try:
                signal.alarm(60)  # one that hangs ends
                os.dup2(out.fileno(), 1)
                os.dup2(err.fileno(), 2)
                if key:
                    driver.session.set_credentials(*key)
                status = driver.main(["--endpoint-url", endpoint, "--output", "json", COMMANDS.get(service, service), *args])
            except SystemExit as e:
                status = e.code
            finally:
                sys.stdout.flush()
                sys.stderr.flush()
                os._exit(status)
        status = os.waitstatus_to_exitcode(os.waitpid(child, 0)[1])
        return status, *(f.seek(0) or f.read().decode() for f in (out, err))


def shown(value):
    return value if isinstance(value, str) else json.dumps(value, separators=(",", ":"))


def unmet(answer, claims):
    """Returns the first claim that an answer does not meet, with what is so instead."""
    for query, want in claims:
        got = shown(jmespath.search(query, answer))
        if got != want:
            return f"{query} is {got}, want {want}"


def empty_lists(value, path=()):
    """Yields the paths of the empty lists and maps in a value. None stands for each item of a list."""
    if value in ([], {}) and path:
        yield path
    elif isinstance(value, (dict, list)):
        for key, inner in value.items() if isinstance(value, dict) else ((None, item) for item in value):
            yield from empty_lists(inner, path + (key,))


def lacks(value, shape, path):
    """Reports whether a structure on the path lacks the list or map at its end."""
    if shape.type_name == "list":
        return len(path) > 1 and path[0] is None and any(lacks(item, shape.member, path[1:]) for item in value)
    if shape.type_name != "structure" or path[0] not in shape.members:
        return False
    member = shape.members[path[0]]
    if len(path) == 1:
        return path[0] not in value and member.type_name in ("list", "map")
    return path[0] in value and lacks(value[path[0]], member, path[1:])


def compare_with_examples(service, command, answer):
    examples = os.environ.get("MICA_AWS_EXAMPLES") or os.path.join(os.path.dirname(awscli.__file__), "examples")
    file = os.path.join(examples, COMMANDS.get(service, service), command + ".rst")
    shape = models[service].operation_model(operations[service][command]).output_shape
    text = open(file, encoding="utf-8").read() if shape and os.path.exists(file) else ""

    absent = set()
    for start in re.finditer(r"::\s+(?=\{)", text):
        try:
            example, _ = json.JSONDecoder().raw_decode(text, start.end())
        except ValueError:  # it is shortened with dots
            continue
        absent |= {".".join(filter(None, path)) for path in empty_lists(example) if lacks(answer, shape, path)}
    if absent:
        raise Wrong(f"AWS's example has an empty list, but the answer has none: {', '.join(sorted(absent))}")


def totp(file):
    seed = base64.b32decode(open(file).read())
    for n in range(4):
        mac = hmac.digest(seed, (int(time.time()) // 30 - 1 + n).to_bytes(8, "big"), "sha1")
        values[f"code{n}"] = "%06d" % ((int.from_bytes(mac[mac[-1] & 15:][:4], "big") & 0x7FFFFFFF) % 10**6)


def step(command, notes):
    fill = lambda text: string.Template(text).substitute(values)
    args = shlex.split(fill(command))
    if args[0] == "totp":
        return totp(args[1])
    service = args.pop(0) if args[0] in operations else "ec2"
    kept, files, claims, code, patient, key = [], [], [], None, False, None
    for note in notes:
        if m := re.fullmatch(r"newer (\S+)", note):
            if args[0] not in operations[service]:
                called.add(f"-{m[1]}" if ":" in m[1] else f"-{models[service].signing_name}:{m[1]}")
                return
        elif m := re.fullmatch(r"as (\S+) (\S+)", note):
            key = fill(m[1]), fill(m[2])
        elif m := re.fullmatch(r"fails (\S+) ?(.*)", note):
            code, text = m[1], m[2]
        elif m := re.fullmatch(r"(\w+) > (\S+)", note):
            files.append((m[1], fill(m[2])))
        elif m := re.fullmatch(r"(\w+) = (.+)", note):
            kept.append((m[1], fill(m[2])))
        elif m := re.fullmatch(r"(until )?(.+?) is (.*)", note):
            patient = patient or bool(m[1])
            claims.append((fill(m[2]), fill(m[3])))
        else:
            raise Wrong(f"do not understand {note!r}")
    deadline = time.monotonic() + 180
    while True:
        status, out, err = run(service, args, key)
        if code:
            if not status or f"({code})" not in err or text not in err.split(f"({code})")[1]:
                raise Wrong(f"want {code}, got {status}: {out}{err}")
            return
        if status:
            raise Wrong(f"{out}{err}")
        answer = json.loads(out or "{}")
        wrong = unmet(answer, claims)
        if not wrong:
            break
        if not patient or time.monotonic() > deadline:
            raise Wrong(f"{wrong}:\n{out}")
        time.sleep(0.5)
    for query, file in files:
        with open(file, "wb") as f:
            f.write(base64.b64decode(jmespath.search(query, answer)))
    for name, query in kept:
        values[name] = jmespath.search(query, answer)
        if not isinstance(values[name], (str, int)):
            raise Wrong(f"{query} is {values[name]!r}:\n{out}")
    called.add(f"{models[service].signing_name}:{operations[service][args[0]]}")
    if "--query" not in args:
        compare_with_examples(service, args[0], answer)


steps = []
for number, line in enumerate(open(script, encoding="utf-8"), 1):
    text = line.strip()
    if not text or text.startswith("#"):
        continue
    if line[0].isspace():
        steps[-1][2].append(text)
    else:
        steps.append((number, text, []))
failures = []
for number, command, notes in steps:
    try:
        step(command, notes)
    except (Wrong, KeyError, ValueError) as e:
        failures.append(f"{os.path.basename(script)}:{number}: {command}\n{type(e).__name__}: {e}")
if failures:
    sys.exit("\n".join(failures[:30]))
print(*sorted(called))
