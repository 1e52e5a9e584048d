package clientvpn

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"net"
	"slices"
	"strconv"
	"time"

	"github.com/micacloud/mica/proto/agentpb"
)

const (
	// endedRetention is how long a connection is still listed after it ends, as on EC2.
	endedRetention = time.Hour
	maxEnded       = 1000 // the most ended connections that are listed
)

// history holds a VPN server's open and recently ended connections.
type history struct {
	serverID string                   // the VPN server's ID, which makes the connection IDs unique
	all      []*agentpb.VPNConnection // oldest first
}

// idOf returns a connection's ID. It is deterministic, so a restarted agent derives the same ID.
func (h *history) idOf(c client) string {
	return fmt.Sprintf("cvpn-connection-%x", sha256.Sum256(fmt.Append(nil, h.serverID, c.clientID, " ", c.connectedUnix)))[:len("cvpn-connection-")+17]
}

// update records the clients that are connected now. arrived are those that connected since the last call, even if they
// have already left. It returns the connections that began and ended.
func (h *history) update(arrived, connected []client, now time.Time) (began, ended []*agentpb.VPNConnection) {
	known, open := map[string]*agentpb.VPNConnection{}, map[string]bool{}
	for _, c := range h.all {
		known[c.Id] = c
	}

	for n, c := range slices.Concat(arrived, connected) {
		id := h.idOf(c)
		x := known[id]
		if x == nil {
			x = &agentpb.VPNConnection{Id: id, CommonName: c.commonName, ClientIp: c.address, EstablishedUnix: c.connectedUnix}
			known[id], h.all, began = x, append(h.all, x), append(began, x)
		}
		x.Device, x.UpdatedUnix, x.IngressBytes, x.EgressBytes = c.realAddress, now.Unix(), c.bytesIn, c.bytesOut
		open[id] = n >= len(arrived)
	}

	for _, c := range h.all {
		if !open[c.Id] && c.EndedUnix == 0 {
			c.EndedUnix, c.Terminating = now.Unix(), false
			ended = append(ended, c)
		}
	}

	// Forget ended connections that are too old or too many, oldest first.
	excess := len(h.all) - len(connected) - maxEnded
	h.all = slices.DeleteFunc(h.all, func(c *agentpb.VPNConnection) bool {
		if c.EndedUnix == 0 {
			return false
		}
		excess--
		return excess >= 0 || now.Sub(time.Unix(c.EndedUnix, 0)) > endedRetention
	})
	return began, ended
}

// logEntry is an event of the connection log. It has the same keys as on EC2.
type logEntry map[string]string

// newEntry returns a log entry of the given kind. device is the IP address and port of the client's computer, outside
// the tunnel.
func newEntry(v *agentpb.ClientVPN, kind, device string, now time.Time) logEntry {
	ip, port, _ := net.SplitHostPort(device) // both are empty if OpenVPN gave no address
	return logEntry{
		"connection-log-type": kind, "client-vpn-endpoint-id": v.Id, "transport-protocol": v.Protocol,
		"device-ip": ip, "port": port, "connection-last-update-time": logTime(now.Unix()),
	}
}

// withConnection adds a connection's fields to the entry, and returns the entry.
func (e logEntry) withConnection(c *agentpb.VPNConnection) logEntry {
	e["connection-id"], e["common-name"], e["client-ip"] = c.Id, c.CommonName, c.ClientIp
	e["connection-start-time"] = logTime(c.EstablishedUnix)
	return e
}

func (e logEntry) String() string {
	text, _ := json.Marshal(e) // a map of strings cannot fail
	return string(text)
}

// logTime formats Unix seconds for the connection log.
func logTime(unix int64) string { return time.Unix(unix, 0).UTC().Format(time.DateTime) }

// logLines returns one JSON line of the connection log for each refused attempt and each connection that began or
// ended.
func logLines(v *agentpb.ClientVPN, refused []refusal, began, ended []*agentpb.VPNConnection, now time.Time) (lines []string) {
	for _, r := range refused {
		e := newEntry(v, "connection-attempt", r.realAddress, now)
		e["connection-attempt-status"], e["connection-attempt-failure-reason"] = "failed", r.reason
		lines = append(lines, e.String())
	}

	for _, c := range began {
		e := newEntry(v, "connection-attempt", c.Device, now).withConnection(c)
		e["connection-attempt-status"] = "successful"
		lines = append(lines, e.String())
	}

	for _, c := range ended {
		e := newEntry(v, "connection-reset", c.Device, now).withConnection(c)
		e["connection-end-time"], e["connection-duration-seconds"] = logTime(c.EndedUnix), strconv.FormatInt(c.EndedUnix-c.EstablishedUnix, 10)
		e["ingress-bytes"], e["egress-bytes"] = strconv.FormatInt(c.IngressBytes, 10), strconv.FormatInt(c.EgressBytes, 10)
		lines = append(lines, e.String())
	}
	return lines
}
