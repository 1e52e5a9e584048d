package clientvpn

import (
	"bufio"
	"cmp"
	"fmt"
	"io"
	"net"
	"os"
	"regexp"
	"strconv"
	"strings"
	"time"
)

// maxRefusals limits how many refused connection attempts are logged each time OpenVPN is polled, because anybody who
// reaches the VPN's port can cause them.
const maxRefusals = 10

// client is a connected client as OpenVPN describes it.
type client struct {
	clientID          int64  // assigned by OpenVPN; unique only within one OpenVPN process
	commonName        string // the name in its certificate
	address           string // its IP address inside the tunnel
	realAddress       string // its real address and port, outside the tunnel
	connectedUnix     int64  // when it connected, in Unix seconds
	bytesIn, bytesOut int64  // bytes received from it and sent to it
}

// refusal is an attempt to connect with a certificate that was not accepted.
type refusal struct{ realAddress, reason string }

// management is a connection to OpenVPN's management interface, a text protocol on a Unix socket. OpenVPN accepts one
// such connection at a time.
type management struct {
	conn  net.Conn
	lines *bufio.Scanner

	// OpenVPN sends notifications in between its responses. These fields collect them until Server.poll takes them.
	arriving *client  // the client whose multi-line notification is being read
	arrived  []client // the clients that have newly connected
	refused  []refusal
}

// dialManagement connects to the management socket in dir, and subscribes to OpenVPN's log.
func dialManagement(dir string) (*management, error) {
	d, err := os.Open(dir)
	if err != nil {
		return nil, err
	}
	defer d.Close()

	// Reach the socket through the directory's file descriptor, because a Unix socket's path is limited to 108 bytes.
	conn, err := net.Dial("unix", fmt.Sprintf("/proc/self/fd/%d/%s", d.Fd(), managementSocket))
	if err != nil {
		return nil, err
	}

	m := &management{conn: conn, lines: bufio.NewScanner(conn)}
	if _, err := m.query("log on"); err != nil {
		conn.Close()
		return nil, err
	}
	return m, nil
}

// query sends a command and returns the lines of its response. The response to a failed command is its error line.
func (m *management) query(command string) (answer []string, err error) {
	if err := m.conn.SetDeadline(time.Now().Add(5 * time.Second)); err != nil {
		return nil, err
	}
	if _, err := io.WriteString(m.conn, command+"\n"); err != nil {
		return nil, fmt.Errorf("send %q to openvpn: %w", command, err)
	}

	for len(answer) < 4*maxClients && m.lines.Scan() {
		switch line := strings.ToValidUTF8(m.lines.Text(), "?"); {
		case strings.HasPrefix(line, ">"):
			m.handleNotification(line)
		case line == "END", strings.HasPrefix(line, "SUCCESS:"), strings.HasPrefix(line, "ERROR:"):
			return append(answer, line), nil
		default:
			answer = append(answer, line)
		}
	}
	return nil, fmt.Errorf("openvpn did not answer %q: %w", command, cmp.Or(m.lines.Err(), io.ErrUnexpectedEOF))
}

// verifyErrorPattern matches OpenVPN's log message about a rejected certificate. It captures the client's address and
// the reason.
var verifyErrorPattern = regexp.MustCompile(`^>LOG:\d+,\w*,([\d.]+:\d+) VERIFY ERROR: depth=\d+, error=([^:]+):`)

// handleNotification records one line of a notification about a new or refused client. Polling the list of clients is
// not enough, because it misses a client that connects and leaves between two polls.
func (m *management) handleNotification(line string) {
	if match := verifyErrorPattern.FindStringSubmatch(line); match != nil && len(m.refused) < maxRefusals {
		m.refused = append(m.refused, refusal{realAddress: match[1], reason: match[2]})
	}

	if id, ok := strings.CutPrefix(line, ">CLIENT:ESTABLISHED,"); ok {
		m.arriving = &client{clientID: intOrZero(id)}
	}

	variable, ok := strings.CutPrefix(line, ">CLIENT:ENV,")
	if !ok || m.arriving == nil {
		return
	}
	switch name, value, _ := strings.Cut(variable, "="); name {
	case "common_name":
		m.arriving.commonName = value
	case "ifconfig_pool_remote_ip":
		m.arriving.address = value
	case "trusted_ip":
		m.arriving.realAddress = value + m.arriving.realAddress
	case "trusted_port":
		m.arriving.realAddress += ":" + value
	case "time_unix":
		m.arriving.connectedUnix = intOrZero(value)
	case "END":
		m.arrived, m.arriving = append(m.arrived, *m.arriving), nil
	}
}

// clients returns the clients that have an address in the tunnel.
func (m *management) clients() (out []client, err error) {
	lines, err := m.query("status 3")
	for _, line := range lines {
		// Splitting at tabs is safe, because OpenVPN replaces tabs and newlines in certificate names.
		if f := strings.Split(line, "\t"); f[0] == "CLIENT_LIST" && len(f) > 10 && f[3] != "" {
			out = append(out, client{
				commonName: f[1], realAddress: f[2], address: f[3], bytesIn: intOrZero(f[5]), bytesOut: intOrZero(f[6]), connectedUnix: intOrZero(f[8]), clientID: intOrZero(f[10]),
			})
		}
	}
	return out, err
}

// disconnect tells the client whose clientID is number to disconnect, and whether to reconnect. OpenVPN ends the
// session a few seconds later. disconnect also succeeds if the client has already left.
func (m *management) disconnect(number int64, reconnect bool) error {
	message := "HALT"
	if reconnect {
		message = "RESTART"
	}
	_, err := m.query(fmt.Sprintf("client-kill %d %s", number, message))
	return err
}

// intOrZero parses a decimal number, and returns zero for other text.
func intOrZero(text string) int64 {
	n, _ := strconv.ParseInt(text, 10, 64)
	return n
}
