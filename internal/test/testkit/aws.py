"""Runs AWS CLI commands without the two seconds that it takes to start the CLI.

preload.py has loaded the CLI's driver. Each connection to the listening socket (descriptor 3)
sends one line of JSON {"args", "env", "dir"}. A fork runs the command, and
answers {"status", "stdout", "stderr"}. The server exits when its standard input closes.
"""
import json
import os
import select
import signal
import socket
import sys
import tempfile

import botocore.waiter

# "aws ec2 wait" polls every 15 seconds. Poll more often, for five minutes.
wait = botocore.waiter.Waiter.wait
botocore.waiter.Waiter.wait = lambda self, **kw: wait(self, **dict(kw, WaiterConfig={"Delay": 0.25, "MaxAttempts": 1200}))


def run(request):
    os.environ.clear()
    os.environ.update(pair.split("=", 1) for pair in request["env"])
    os.chdir(request["dir"])
    with tempfile.TemporaryFile() as out, tempfile.TemporaryFile() as err:
        os.dup2(out.fileno(), 1)
        os.dup2(err.fileno(), 2)
        try:
            status = driver.main(request["args"])
        except SystemExit as e:
            status = e.code
        sys.stdout.flush()
        sys.stderr.flush()
        stdout, stderr = (f.seek(0) or f.read().decode(errors="replace") for f in (out, err))
    return {"status": status or 0, "stdout": stdout, "stderr": stderr}


signal.signal(signal.SIGCHLD, signal.SIG_IGN)
listener = socket.socket(fileno=3)
while sys.stdin not in select.select([listener, sys.stdin], [], [])[0]:
    connection, _ = listener.accept()
    try:
        with connection.makefile() as lines:
            request = json.loads(lines.readline())
    except (OSError, ValueError):  # the caller was killed
        connection.close()
        continue
    if name := next((word for word in request["args"] if word in commands), None):
        preload(name)
    if not os.fork():
        try:
            signal.signal(signal.SIGCHLD, signal.SIG_DFL)
            signal.alarm(330)  # ends a command that hangs
            connection.sendall(json.dumps(run(request)).encode())
        finally:
            os._exit(0)
    connection.close()
