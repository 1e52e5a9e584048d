"""Stands in for the command aws: passes its arguments to the preloaded CLI of testkit/aws.py."""
import json
import os
import socket
import sys

with socket.socket(socket.AF_UNIX) as cli:
    cli.connect(os.environ["PRELOADED_CLI"].replace("@", "\0", 1))
    args = ["--endpoint-url", os.environ["AWS_ENDPOINT_URL"], *sys.argv[1:]]
    cli.sendall(json.dumps({"args": args, "env": [f"{k}={v}" for k, v in os.environ.items()], "dir": os.getcwd()}).encode() + b"\n")
    result = json.load(cli.makefile())
sys.stdout.write(result["stdout"])
sys.stderr.write(result["stderr"])
sys.exit(result["status"])
