#!/usr/bin/python3
"""User data that uses S3 with the instance's role. The image has no AWS client, so this script signs its own requests."""
import hashlib, hmac, http.client, json, ssl, time, urllib.request

API = "api.mica.internal"


def metadata(path, method="GET", **headers):
    headers = {"X-aws-ec2-metadata-" + k.replace("_", "-"): v for k, v in headers.items()}
    return urllib.request.urlopen(urllib.request.Request("http://169.254.169.254/" + path, method=method, headers=headers)).read().decode()


def call(method, host, path, body=None, size=0):
    now = time.strftime("%Y%m%dT%H%M%SZ", time.gmtime())
    headers = {"host": host, "x-amz-content-sha256": "UNSIGNED-PAYLOAD", "x-amz-date": now, "x-amz-security-token": role["Token"]}
    names, scope = ";".join(headers), now[:8] + "/us-east-1/s3/aws4_request"
    request = "\n".join([method, path, "", *(k + ":" + v for k, v in headers.items()), "", names, "UNSIGNED-PAYLOAD"])
    key = ("AWS4" + role["SecretAccessKey"]).encode()
    for part in scope.split("/") + ["\n".join(["AWS4-HMAC-SHA256", now, scope, hashlib.sha256(request.encode()).hexdigest()])]:
        key = hmac.digest(key, part.encode(), "sha256")
    headers["authorization"] = f"AWS4-HMAC-SHA256 Credential={role['AccessKeyId']}/{scope}, SignedHeaders={names}, Signature={key.hex()}"
    connection = http.client.HTTPSConnection(host, context=tls)
    connection.request(method, path, body, {**headers, "content-length": str(size)})
    return connection.getresponse()


def slowly(response):
    """The copy must outlast the server's time limits for ordinary requests."""
    while block := response.read(1 << 20):
        time.sleep(1.7)
        yield block


try:
    token = metadata("latest/api/token", "PUT", token_ttl_seconds="600")
    role = json.loads(metadata("latest/meta-data/iam/security-credentials/web", token=token))
    tls = ssl.create_default_context(cadata=metadata("mica/ca.pem", token=token))
    for host, path in (API, "/files/hello"), ("files." + API, "/hello"), ("files.s3." + API, "/hello"):
        text = call("GET", host, path).read()
        assert text == b"hello", (host, text)
    text = call("GET", "other." + API, "/hello").read()
    assert b"no VPC endpoint policy allows" in text, text
    large = call("GET", "files." + API, "/large")
    copy = call("PUT", "files." + API, "/copy", slowly(large), large.length)
    assert copy.status == 200, copy.read()
    result = "ok"
except Exception as e:
    result = repr(e)
with open("/dev/ttyS0", "w") as console:
    print(f"MICA-TEST: buckets {result} end", file=console)
