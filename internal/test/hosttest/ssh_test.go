package hosttest

import (
	"context"
	"encoding/pem"
	"fmt"
	"net"
	"os"
	"strings"
	"testing"
	"time"

	"golang.org/x/crypto/ssh"
)

const loginScript = "ssh"

// writeLogin writes a script that opens a shell in the machine, for a developer who keeps the machine.
func (m *machine) writeLogin(t *testing.T) {
	t.Helper()
	key, err := ssh.MarshalPrivateKey(m.Key, "")
	check(t, err)
	check(t, os.WriteFile(m.path("key"), pem.EncodeToMemory(key), 0o600))
	script := fmt.Sprintf("#!/bin/sh\nexec ssh -F /dev/null -i '%s' -o IdentitiesOnly=yes -o LogLevel=ERROR "+
		"-o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null ssh://root@%s \"$@\"\n", m.path("key"), m.Address)
	check(t, os.WriteFile(m.path(loginScript), []byte(script), 0o700))
}

// connect returns the SSH connection to the machine. All commands, API calls and connections to guests share it,
// because a key exchange is expensive under emulation.
func (m *machine) connect() (*ssh.Client, error) {
	if m.ssh != nil {
		return m.ssh, nil
	}
	signer, err := ssh.NewSignerFromKey(m.Key)
	if err != nil {
		return nil, err
	}
	conn, err := net.Dial("tcp", m.Address)
	if err != nil {
		return nil, err
	}
	defer time.AfterFunc(patience, func() { conn.Close() }).Stop()
	c, channels, requests, err := ssh.NewClientConn(conn, m.Address, &ssh.ClientConfig{
		User: "root", Auth: []ssh.AuthMethod{ssh.PublicKeys(signer)},
		HostKeyCallback: ssh.InsecureIgnoreHostKey(), // the address is a loopback port of the test's own QEMU
	})
	if err != nil {
		return nil, err
	}
	m.ssh = ssh.NewClient(c, channels, requests)
	return m.ssh, nil
}

func (m *machine) disconnect() {
	if m.ssh != nil {
		m.ssh.Close()
		m.ssh = nil
	}
}

// try runs a shell script as root in the machine, and returns its output. The script ends at the first command that fails.
func (m *machine) try(script string) (string, error) {
	client, err := m.connect()
	if err != nil {
		return "", err
	}
	defer time.AfterFunc(patience, func() { client.Close() }).Stop()
	session, err := client.NewSession()
	if err != nil {
		return "", err
	}
	defer session.Close()
	out, err := session.CombinedOutput("set -e -o pipefail\n" + script)
	return strings.TrimSpace(string(out)), err
}

// run is like try, but ends the step if the script fails.
func (m *machine) run(t *testing.T, format string, args ...any) string {
	t.Helper()
	script := fmt.Sprintf(format, args...)
	out, err := m.try(script)
	if err != nil {
		t.Fatalf("on the host: %s: %v\n%s", script, err, out)
	}
	return out
}

// attemptLimit bounds one attempt to reach something that may not be up yet. The next attempt finds it sooner than TCP
// would, whose retry interval grows to a minute.
const attemptLimit = 10 * time.Second

// dial opens a TCP connection from inside the machine.
func (m *machine) dial(ctx context.Context, network, address string) (net.Conn, error) {
	client, err := m.connect()
	if err != nil {
		return nil, err
	}
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	return client.DialContext(ctx, network, address)
}
