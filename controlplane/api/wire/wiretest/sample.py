# Answers, a JSON line each, what Amazon's own client makes of a service's model: the
# request that it sends for random parameters, and the values that it reads from an answer.
import base64, gc, json, sys, datetime
from random import Random
from urllib.parse import urlencode
import botocore.awsrequest, botocore.model, botocore.parsers, botocore.serialize

ALPHABET = "abcXYZ019 -_.:/+=@&<>\"'%\u00e4\u20ac\U0001f600\t\n;#"

def value(shape, depth=0, outside=False): # outside: of the body, in a path or header
    kind = shape.type_name
    if kind == "structure":
        members = [n for n in shape.members if (shape.name, n) not in REFUSED]
        if shape.name == "Expression" and depth > 4:  # it contains itself
            members = ["Dimensions", "Tags"]
        chosen = [n for n in members if n in shape.required_members or random.random() < (0.7 if depth < 4 else 0.2)]
        if not chosen and depth > 0:
            chosen = members[:1]  # an empty structure has no form on the wire
        out = {n: value(shape.members[n], depth + 1, "location" in shape.members[n].serialization) for n in chosen}
        body = [n for n in shape.required_members if n == shape.serialization.get("payload")]  # it is sent even if it is empty
        return {n: v for n, v in out.items() if v not in ({}, []) or n in body}  # empty values had only refused members
    if kind == "list":
        least = max(shape.metadata.get("min", 1), 1)
        count = random.randint(least, max(least, min(3, shape.metadata.get("max", 3))))
        return [v for v in (value(shape.member, depth + 1) for _ in range(count)) if v != {}]
    if kind == "map":
        return {"key %d" % i: value(shape.value, depth + 1) for i in range(max(random.randint(1, 3), shape.metadata.get("min", 1)))}
    if kind == "string":
        if shape.enum:
            return random.choice(shape.enum)
        if shape.metadata.get("max") == 0:
            return ""
        # An empty value counts as none in EC2 Query, except some that package query tests.
        least, most = max(shape.metadata.get("min", 1), 1), shape.metadata.get("max", 30)
        return "".join(random.choice("abcXYZ019-_" if outside else ALPHABET) for _ in range(random.randint(least, max(least, min(most, 30)))))
    if kind in ("integer", "long"):
        bound = 2**31 - 1 if kind == "integer" else 2**63 - 1
        return random.randint(shape.metadata.get("min", -bound), shape.metadata.get("max", bound))
    if kind in ("double", "float"):
        return random.choice([0.5, 1.25, 99.875])
    if kind == "boolean":
        return random.random() < 0.5
    if kind == "timestamp":
        return datetime.datetime.fromtimestamp(random.randint(0, 2**31), datetime.timezone.utc)
    if kind == "blob":
        return bytes(random.randrange(256) for _ in range(random.randint(1, 40)))
    raise ValueError(kind)

def plain(v):
    if isinstance(v, dict):
        return {k: plain(x) for k, x in v.items() if k != "ResponseMetadata"}
    if isinstance(v, list):
        return [plain(x) for x in v]
    if isinstance(v, (bytes, bytearray)):
        return base64.b64encode(v).decode()
    if isinstance(v, datetime.datetime):
        v = v.astimezone(datetime.timezone.utc)
        text = v.strftime("%Y-%m-%dT%H:%M:%S")
        return text + ((".%06d" % v.microsecond).rstrip("0") if v.microsecond else "") + "Z"
    return v

def load(ask):
    # Requests follow the service's list of members: they have nothing that Mica refuses, and all that it requires.
    published, rules = ask["model"], ask["rules"] or []
    model_name = {r["Args"][0]: r["Subject"] for r in rules if r["Kind"] == "rename"}
    refused = set()
    for rule in rules:
        name, _, member = rule["Subject"].partition(".")
        name = model_name.get(name, name)
        shape = published["shapes"].get(name)
        member = member and next(m for m in shape["members"] if m[0].upper() + m[1:] == member)
        if rule["Kind"] in ("refuse", "default"):
            refused.add((name, member))
        elif rule["Kind"] == "require":
            shape.setdefault("required", []).append(member)
        elif rule["Kind"] == "without":
            shape["enum"] = [v for v in shape["enum"] if v not in rule["Args"]]
    for shape in published["shapes"].values():
        shape.pop("union", None)  # random values set several members, and a union is encoded like any structure
    for operation in published["operations"].values():
        operation.pop("endpoint", None)  # a random value is no host name
    protocol = ask["protocol"]
    published["metadata"].update(protocol=protocol, protocols=[protocol])
    model = botocore.model.ServiceModel(published)
    if protocol not in botocore.serialize.SERIALIZERS:
        return {"unsupported": True}
    serializer = botocore.serialize.create_serializer(protocol, False)
    parser = botocore.parsers.create_parser(protocol)
    clients[ask["client"]] = model, serializer, parser, refused, Random(int(ask["seed"]))
    return {}

gc.disable()  # the models stay in use
clients = {}
for line in sys.stdin:
    ask = json.loads(line)
    if "model" in ask:
        print(json.dumps(load(ask)), flush=True)
        continue
    model, serializer, parser, REFUSED, random = clients[ask["client"]]
    op = model.operation_model(ask["action"])
    if "answer" in ask:
        headers = botocore.awsrequest.HeadersDict(ask.get("headers") or {})
        raw = {"status_code": ask.get("status", 200), "headers": headers, "body": base64.b64decode(ask["answer"])}
        if op.has_streaming_output:
            raw["body"] = bytearray(raw["body"]) # stands for the stream that it gets
        parsed = parser.parse(raw, op.output_shape)
        out = {"params": plain(parsed), "id": parsed["ResponseMetadata"].get("RequestId")}
    else:
        params = value(op.input_shape) if op.input_shape else {}
        sent = serializer.serialize_to_request(params, op)
        body, headers, form = sent["body"], dict(sent["headers"]), ""
        if isinstance(body, dict):
            body = urlencode(dict(body))
            form = urlencode({k: v for k, v in sent["body"].items() if k not in ("Action", "Version")})
        if isinstance(body, str):
            body = body.encode()
        url = sent["url_path"]
        if sent["query_string"]:
            url += ("&" if "?" in url else "?") + urlencode(sent["query_string"], doseq=True)
        out = {"params": plain(params), "form": form, "method": sent["method"], "url": url, "headers": headers, "body": base64.b64encode(body or b"").decode()}
    print(json.dumps(out), flush=True)
