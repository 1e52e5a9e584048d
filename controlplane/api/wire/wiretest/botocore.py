# Answers, a JSON line each, what Amazon's own client makes of a service's model: the
# request that it sends for random parameters, and the values that it reads from an answer.
import base64, json, random, sys, datetime
from urllib.parse import urlencode
import botocore.awsrequest, botocore.model, botocore.parsers, botocore.serialize

ALPHABET = "abcXYZ019 -_.:/+=@&<>\"'%\u00e4\u20ac\U0001f600\t\n;#"

def value(shape, depth=0, outside=False): # outside: of the body, in a path or header
    kind = shape.type_name
    if kind == "structure":
        chosen = [n for n in shape.members if n in shape.required_members or random.random() < (0.7 if depth < 4 else 0.2)]
        if not chosen and depth > 0:
            chosen = list(shape.members)[:1]  # an empty structure has no form on the wire
        return {n: value(shape.members[n], depth + 1, "location" in shape.members[n].serialization) for n in chosen}
    if kind == "list":
        least = max(shape.metadata.get("min", 1), 1)
        return [value(shape.member, depth + 1) for _ in range(random.randint(least, max(least, min(3, shape.metadata.get("max", 3)))))]
    if kind == "map":
        return {"key %d" % i: value(shape.value, depth + 1) for i in range(random.randint(1, 3))}
    if kind == "string":
        if shape.enum:
            return random.choice(shape.enum)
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

with open(sys.argv[1]) as f:
    published = json.load(f)
if published["metadata"]["protocol"] in ("ec2", "query"):
    for name, later in json.loads(sys.argv[3]).items():
        service, _, name = name.rpartition(":")
        if (service or "ec2") != published["metadata"]["endpointPrefix"]:
            continue
        if isinstance(later.get("type"), str):
            published["shapes"][name] = later
            continue
        published["shapes"].setdefault(name, {"type": "structure", "members": {}})["members"].update(later)
        if name.endswith("Result") and name[:-6] + "Request" in published["shapes"]:
            published["operations"].setdefault(name[:-6], {"name": name[:-6], "http": {"method": "POST", "requestUri": "/"}, "input": {"shape": name[:-6] + "Request"}})
        if name.endswith("Result") and name[:-6] in published["operations"]:
            published["operations"][name[:-6]].setdefault("output", {"shape": name, **({"resultWrapper": name} if service else {})})
published["metadata"].update(json.loads(sys.argv[4]))
model = botocore.model.ServiceModel(published)
protocol = model.metadata["protocol"]
if protocol not in botocore.serialize.SERIALIZERS:
    sys.exit(3)
serializer = botocore.serialize.create_serializer(protocol, False)
parser = botocore.parsers.create_parser(protocol)
random.seed(int(sys.argv[2]))
for line in sys.stdin:
    ask = json.loads(line)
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
