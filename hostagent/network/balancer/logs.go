package balancer

import (
	"cmp"
	"context"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/micacloud/mica/proto/agentpb"
)

// The folders on the host that hold each kind of load balancer log.
const (
	accessLogs      = "access-logs"
	connectionLogs  = "connection-logs"
	healthCheckLogs = "health-check-logs"
)

const (
	logTime = "%[date,utime(%FT%TZ)]" // an HAProxy log format expression for the current time, in UTC
	// These prefixes begin an HAProxy log line if connection logs are on, and tell whether the request
	// was the first on its connection. HAProxy has only one log format per listener, so such a line carries two
	// entries: after the prefix come the connection log's entry, a tab, and the access log's entry if there is one.
	firstRequestPrefix, laterRequestPrefix = "connection=1 ", "connection=- "
)

// logEntry is one line of a log, and the folder of the log that it belongs to.
type logEntry struct{ folder, line string }

// logSettings writes the lines of HAProxy's configuration that turn on a listener's access log and connection log.
func (w *writer) logSettings(l *agentpb.Balancer_Listener) {
	access, connections := w.enabled("access_logs.s3.enabled"), w.enabled("connection_logs.s3.enabled")
	if !access && !connections {
		return
	}

	w.writeLine("  log /%s len %d format raw local0", logSocket, maxLogLine)
	format := ""
	start := strings.ToLower(l.Protocol) + " " + logTime + " %ci:%cp %s "
	if !isHTTP(l.Protocol) {
		format = start + "%Tc %Tt %U %B %sslv %sslc"
	} else if access {
		w.writeLine("  http-request capture req.fhdr(user-agent) len 256")
		format = start + "%TR %Tr %Td %ST %U %B %{+Q,+E}r %{+Q,+E}[capture.req.hdr(0)]"
	}

	// Only a connection's first request sets the variable txn.first, so that each connection is logged once.
	if connections {
		w.writeLine("  http-request set-var(txn.first) int(1) if !{ var(sess.logged) -m found }\n  http-request set-var(sess.logged) int(1)")
		format = logTime + ` %ci:%cp %fp %sslv %sslc %{+Q}[ssl_c_s_dn(,0,rfc2253),json] %{+Q}[fc_err_str]` + "\t" + format
		w.writeLine("  error-log-format %s", quote(firstRequestPrefix+format))
		format = "connection=%[var(txn.first)] " + format
	}
	w.writeLine("  log-format %s", quote(format))
}

// logEntries splits a line from HAProxy into the entries of the connection log and the access log.
func logEntries(line string) (out []logEntry) {
	if first := strings.HasPrefix(line, firstRequestPrefix); first || strings.HasPrefix(line, laterRequestPrefix) {
		var connection string
		connection, line, _ = strings.Cut(line[len(firstRequestPrefix):], "\t")
		if first {
			out = append(out, logEntry{connectionLogs, connection})
		}
	}
	if line != "" {
		out = append(out, logEntry{accessLogs, line})
	}
	return out
}

// logHealthCheck logs the result f of a health check of the target at address, if the load balancer has health check
// logs. It drops the entry if the queue is full.
func (n *node) logHealthCheck(g *agentpb.Balancer_TargetGroup, address string, f *targetHealth, began time.Time) {
	if !n.logsHealthChecks.Load() {
		return
	}

	result := "FAIL"
	if f.State == healthy {
		result = "PASS"
	}
	line := fmt.Sprintln(strings.ToLower(g.Check.Protocol), began.UTC().Format(time.RFC3339), time.Since(began).Milliseconds(),
		address, g.Arn, result, cmp.Or(f.Reason, "-"))
	select {
	case n.logQueue <- logEntry{healthCheckLogs, strings.TrimSpace(line)}:
	default:
	}
}

// startLogs starts the goroutines that receive HAProxy's log and write all of the node's logs. HAProxy never blocks on
// its log socket: it drops the lines that are not read in time.
func (n *node) startLogs(ctx context.Context) error {
	var conn net.PacketConn
	err := n.proxy.At(filepath.Join(chrootDir, logSocket), func(path string) (err error) {
		_ = os.Remove(path) // a socket file can remain from before the host agent restarted
		if conn, err = net.ListenPacket("unixgram", path); err == nil {
			context.AfterFunc(ctx, func() { conn.Close() })
			err = os.Chmod(path, 0o666)
		}
		return err
	})
	if err != nil {
		return err
	}

	n.logQueue = make(chan logEntry, 10_000)
	closed := make(chan struct{})
	n.running.Go(func() {
		defer close(closed)
		for buf := make([]byte, maxLogLine); ; {
			size, _, err := conn.ReadFrom(buf)
			if err != nil {
				return
			}
			for _, e := range logEntries(strings.TrimSpace(string(buf[:size]))) {
				n.logQueue <- e
			}
		}
	})

	n.running.Go(func() {
		defer n.flushLogs()
		for {
			select {
			case <-closed:
				return
			case <-time.After(pollInterval):
				n.flushLogs()
			}
		}
	})
	return nil
}

// flushLogs writes the queued entries to their logs.
func (n *node) flushLogs() {
	batches := map[string][]string{}
	for range len(n.logQueue) {
		e := <-n.logQueue
		batches[e.folder] = append(batches[e.folder], e.line)
	}
	for folder, lines := range batches {
		if err := n.WriteLog(folder, lines); err != nil {
			n.Log.Warn("load balancer log lines were lost", "node", n.ID, "log", folder, "err", err)
		}
	}
}
