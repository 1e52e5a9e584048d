package daemon

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/netip"
	"os"
	"path/filepath"
	"strconv"
	"strings"

	"github.com/micacloud/mica/cmd/mica/settings"
	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/hostagent/host/doctor"
	"github.com/micacloud/mica/internal/base/atomicfile"
	"github.com/micacloud/mica/internal/crypto/join"
)

// ErrRestart is the error with which Up or RunServer ends after a change that requires a new process.
var ErrRestart = errors.New("mica must restart to apply a new setting")

// Joining describes how other machines join this server's cluster.
type Joining struct {
	// Address is the HOST:PORT for --join. It is empty while the cluster port is closed.
	Address string
	// Choices are the addresses on which the port can be opened.
	Choices []LocalAddress
	// Version is this server's version, which a new host should have too.
	Version string
	// UsedBy is the member that joined with the token that the parameter "token" names.
	UsedBy string
	// Failure says why the server could not start with the port that was last opened, and closed it again.
	Failure string
	// Firewall is doctor's finding about this machine's incoming ports. It is set only with the parameter "firewall".
	Firewall *doctor.Check `json:",omitempty"`
}

func (s *serverProcess) describeJoining(ctx context.Context, tokenID string, firewall bool) (any, error) {
	out := Joining{Version: Version}
	if s.cluster == nil {
		out.Choices = LocalAddresses(s.cfg)
		failure, _ := os.ReadFile(portFailureFile(s.cfg)) // usually there is none
		out.Failure = string(failure)
	} else if self := store.Servers.Get(s.node.Stale(), s.id); self != nil {
		out.Address = self.Address
	} else {
		return nil, errors.New("this server is still starting; try again")
	}

	if token := store.JoinTokens.Get(s.node.Stale(), tokenID); token != nil {
		out.UsedBy = token.UsedBy
	}
	if firewall {
		out.Firewall = new(doctor.IncomingPorts(ctx, doctorConfig(s.cfg)))
	}
	return out, nil
}

// openClusterPort stores the port's address. The process must then restart, because Raft's transport and the host's tunnels
// are chosen at startup. Repeating the request with the same address does nothing.
func (s *serverProcess) openClusterPort(text string) (opened string, restart bool, err error) {
	address, err := parseClusterAddress(text)
	if err != nil {
		return "", false, err
	}

	s.stored.Lock()
	defer s.stored.Unlock()
	open := s.stored.clusterListen
	if open == address.String() {
		return open, false, nil
	}
	if open != "" {
		return "", false, &adminapi.PortOpenError{Address: open}
	}

	if err := storeClusterPort(s.cfg, address); err != nil {
		return "", false, fmt.Errorf("cannot open the cluster port: %w", err)
	}
	s.stored.clusterListen = address.String()
	s.log.Info("restarting to open the cluster port; guests keep running", "cluster", address)
	return address.String(), true, nil
}

func parseClusterAddress(text string) (netip.AddrPort, error) {
	full := strings.TrimSpace(text)
	if !strings.Contains(full, ":") {
		full += ":" + join.DefaultPort
	}
	address, err := netip.ParseAddrPort(full)
	if err != nil || !address.Addr().Is4() || address.Addr().IsUnspecified() || address.Port() == 0 {
		return address, fmt.Errorf("%q must be one IPv4 address of this machine, with an optional port, such as 192.168.1.10:7443", text)
	}
	return address, nil
}

// storeClusterPort makes the next process listen on an address. It changes nothing if that process would fail to start.
func storeClusterPort(c *settings.Config, address netip.AddrPort) error {
	if err := checkRestart(c, address); err != nil {
		return err
	}
	_, mtu, err := findUnderlay(&c.Agent)
	if err != nil {
		return err
	}
	err = errors.Join(atomicfile.Write(formerMTUFile(c), []byte(strconv.Itoa(mtu)), 0o600),
		os.RemoveAll(portFailureFile(c)), atomicfile.Write(portTrialFile(c), nil, 0o600))
	if err != nil {
		return err
	}
	return c.StoreClusterListen(address.String())
}

// portTrialFile exists from the request to open the cluster port until the server has started with the port.
func portTrialFile(c *settings.Config) string { return filepath.Join(c.RunDir, "cluster-port-trial") }

// portFailureFile holds Joining.Failure.
func portFailureFile(c *settings.Config) string {
	return filepath.Join(c.RunDir, "cluster-port-failure")
}

// KeepClusterPort records that the server has started, so that RecoverClusterPort no longer closes the port.
func KeepClusterPort(c *settings.Config) {
	if err := os.RemoveAll(portTrialFile(c)); err != nil {
		slog.Warn("cannot record that the cluster port works", "err", err)
	}
}

// RecoverClusterPort handles an error of Up. If the first start with a newly opened port has failed, it closes the port and
// returns ErrRestart, so that the cloud comes back. After that start, hosts may depend on the port, so it stays open.
func RecoverClusterPort(c *settings.Config, cause error) error {
	if c.ClusterListen == "" || c.ClusterListenGiven || !exists(portTrialFile(c)) {
		return cause
	}
	failure := fmt.Sprintf("the server could not start with the cluster port on %s, and has closed the port again: %v", c.ClusterListen, cause)
	if err := c.StoreClusterListen(""); err != nil {
		return errors.Join(cause, err)
	}
	err := errors.Join(atomicfile.Write(portFailureFile(c), []byte(failure), 0o600), os.Remove(portTrialFile(c)))
	slog.Error("cannot start with the new cluster port; restarting without it", "err", errors.Join(cause, err))
	return ErrRestart
}

// checkRestart reads the settings as the next process will, and tries the ports that it will open.
func checkRestart(c *settings.Config, address netip.AddrPort) error {
	if !c.MayRestart {
		return errors.New("this process cannot restart itself; start mica up with --cluster-listen")
	}
	next, err := settings.Load(c.Flags)
	if err == nil {
		err = Validate(next)
	}
	if err != nil {
		return fmt.Errorf("the server would not restart with its current settings: %w", err)
	}
	if next.ClusterListenGiven {
		return next.Blame("cluster-listen", errors.New("cluster-listen is set in the server's flags, environment or configuration file; "+
			"change it there and restart the server"))
	}
	if next.DataDir != c.DataDir || next.RunDir != c.RunDir || next.Listen != c.Listen || next.ListenHTTP != c.ListenHTTP {
		return errors.New("data-dir, run-dir, listen or listen-http has changed since the server started; restart the server first")
	}
	if _, err := linkWith(address.Addr()); err != nil && !address.Addr().IsLoopback() {
		return fmt.Errorf("no network interface of this machine has the address %s", address.Addr())
	}
	next.ClusterListen = address.String()
	if err := defaultUnderlay(next); err != nil {
		return err
	}
	underlay, _, err := findUnderlay(&next.Agent)
	if err != nil {
		return err
	}
	ports := []netip.AddrPort{address}
	if underlay.IsValid() && next.MovePort != 0 && next.Hypervisor != "sim" {
		ports = append(ports, netip.AddrPortFrom(underlay, uint16(next.MovePort)))
	}
	for _, port := range ports {
		l, err := net.Listen("tcp", port.String())
		if err != nil {
			return err
		}
		defer l.Close()
	}
	return nil
}

// formerMTUFile holds the MTU that guests had before the cluster port was opened. Tunnels lower the MTU, but a running guest
// keeps sending frames of the old size. The file is in the run directory, which is emptied when the machine reboots.
func formerMTUFile(c *settings.Config) string { return filepath.Join(c.RunDir, "former-mtu") }

// formerMTU returns the number in formerMTUFile, or 0.
func formerMTU(c *settings.Config) int {
	b, _ := os.ReadFile(formerMTUFile(c))
	mtu, _ := strconv.Atoi(string(b))
	return mtu
}
