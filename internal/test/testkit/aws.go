package testkit

import (
	_ "embed"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"strings"
	"sync"
	"testing"
)

//go:embed preload.py
var preloadCLI string

//go:embed aws.py
var awsServer string

// AWS runs one command of the AWS CLI that is on the PATH, and returns its output followed by its errors.
func AWS(t testing.TB, env []string, args ...string) (string, error) {
	t.Helper()
	stdout, stderr, err := runAWS(pythonWithCLI(t), env, args)
	return stdout + stderr, err
}

// DebianAWS runs one command of Debian's AWS CLI, which is older than most and is the one that a fresh machine has.
// The error includes what the command printed to standard error.
func DebianAWS(env []string, args ...string) (string, error) {
	stdout, stderr, err := runAWS("/usr/bin/python3", env, args)
	if err != nil {
		err = fmt.Errorf("aws %s: %w: %s", strings.Join(args, " "), err, strings.TrimSpace(stderr))
	}
	return stdout, err
}

// runAWS has a command run by a preloaded CLI (aws.py). Starting the CLI for each command would cost two seconds of CPU.
func runAWS(python string, env, args []string) (stdout, stderr string, err error) {
	address, err := awsServerOf(python)
	if err != nil {
		return "", "", err
	}
	return CallAWS(address, env, args)
}

// DebianAWSServer returns the address of Debian's preloaded AWS CLI, so that a child process can use it with CallAWS.
func DebianAWSServer() (string, error) { return awsServerOf("/usr/bin/python3") }

// CallAWS runs one command in the current directory through the preloaded CLI at an address.
func CallAWS(address string, env, args []string) (stdout, stderr string, err error) {
	dir, err := os.Getwd()
	if err != nil {
		return "", "", err
	}
	conn, err := net.Dial("unix", address)
	if err != nil {
		return "", "", err
	}
	defer conn.Close()
	if err := json.NewEncoder(conn).Encode(map[string]any{"args": args, "env": env, "dir": dir}); err != nil {
		return "", "", err
	}
	var result struct {
		Status         int
		Stdout, Stderr string
	}
	if err := json.NewDecoder(conn).Decode(&result); err != nil {
		return "", "", fmt.Errorf("the AWS CLI ended without a result: %w", err)
	}
	if result.Status != 0 {
		err = fmt.Errorf("exit status %d", result.Status)
	}
	return result.Stdout, result.Stderr, err
}

// awsServers has the preloaded CLIs of this process, by interpreter.
var awsServers struct {
	sync.Mutex
	address map[string]string
	stdin   []io.Closer // kept open until this process exits, which ends the servers
}

func awsServerOf(python string) (string, error) {
	awsServers.Lock()
	defer awsServers.Unlock()
	if address, ok := awsServers.address[python]; ok {
		return address, nil
	}
	address := fmt.Sprintf("@mica-test-aws-%d-%d", os.Getpid(), len(awsServers.address))
	listener, err := net.ListenUnix("unix", &net.UnixAddr{Name: address})
	if err != nil {
		return "", err
	}
	defer listener.Close()
	socket, err := listener.File()
	if err != nil {
		return "", err
	}
	defer socket.Close()
	cmd := exec.Command(python, "-c", preloadCLI+awsServer)
	// The driver reads the configuration files while it loads, so the user's own must be hidden here.
	cmd.Env = []string{"PATH=" + os.Getenv("PATH"), "HOME=" + os.Getenv("HOME"), "LC_ALL=C.UTF-8",
		"AWS_CONFIG_FILE=/dev/null", "AWS_SHARED_CREDENTIALS_FILE=/dev/null", "AWS_EC2_METADATA_DISABLED=true"}
	cmd.Stderr, cmd.ExtraFiles = os.Stderr, []*os.File{socket}
	stdin, err := cmd.StdinPipe()
	if err != nil {
		return "", err
	}
	if err := cmd.Start(); err != nil {
		return "", err
	}
	if awsServers.address == nil {
		awsServers.address = map[string]string{}
	}
	awsServers.address[python], awsServers.stdin = address, append(awsServers.stdin, stdin)
	return address, nil
}
