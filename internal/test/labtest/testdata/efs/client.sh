#!/bin/sh
# User data for Debian: a shell on port 2323, and a writer.
cat > /usr/local/bin/writer <<'END'
#!/usr/bin/python3
"""Appends numbered lines to a file that stays open and locked. /run/count has the last line that was flushed. Any error ends it."""
import fcntl, itertools, os, sys, time
with open(sys.argv[1], "w") as log:
    fcntl.lockf(log, fcntl.LOCK_EX)
    for n in itertools.count(1):
        print(n, file=log, flush=True)
        os.fsync(log)
        with open("/run/next", "w") as count:
            print(n, file=count)
        os.rename("/run/next", "/run/count")
        time.sleep(0.05)
END
chmod +x /usr/local/bin/writer
systemd-run systemd-socket-activate --listen 2323 --accept --inetd /bin/sh
