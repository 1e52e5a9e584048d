package agent

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/netip"
	"time"

	"google.golang.org/grpc"

	"github.com/micacloud/mica/hostagent/guest/console"
	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/imagestore/repository"
	"github.com/micacloud/mica/netplane/kernel"
	"github.com/micacloud/mica/proto/agentpb"
)

// runCommand executes a one-time request from a server, such as a screenshot, and queues the reply.
func (a *Agent) runCommand(ctx context.Context, conn *grpc.ClientConn, c *agentpb.Command) {
	reply := &agentpb.Reply{Id: c.Id, AtUnixNano: time.Now().UnixNano()}
	var err error
	switch k := c.Kind.(type) {
	case *agentpb.Command_ConsoleOutput:
		reply.Data, reply.AtUnixNano, err = a.consoleReply(k.ConsoleOutput.InstanceId)
	case *agentpb.Command_ReadVariables:
		reply.Data, err = a.readVariables(k.ReadVariables.InstanceId)
	case *agentpb.Command_ReadTpm:
		reply.Data, err = a.tpmForDetach(ctx, k.ReadTpm.VolumeId)
	case *agentpb.Command_OpenConsole:
		err = a.openConsole(ctx, conn, k.OpenConsole)
	case *agentpb.Command_OpenScreen:
		err = a.openScreen(ctx, conn, k.OpenScreen)
	case *agentpb.Command_Screenshot:
		reply.Data, err = a.screenshot(ctx, k.Screenshot.InstanceId)
	case *agentpb.Command_ReadLoad:
		reply.Data, err = a.readLoad(k.ReadLoad)
	case *agentpb.Command_GuestExec:
		reply.Data, err = a.guestExec(ctx, k.GuestExec)
	case *agentpb.Command_OpenGuestStream:
		err = a.openGuestStream(ctx, conn, k.OpenGuestStream)
	case *agentpb.Command_Diagnose:
		reply.Data, err = a.diagnose(ctx)
	case *agentpb.Command_OpenTunnel:
		err = a.openTunnel(ctx, conn, k.OpenTunnel)
	case *agentpb.Command_VpnConnections:
		reply.Data, err = a.vpnConnections(k.VpnConnections)
	case *agentpb.Command_Explain:
		reply.Data, err = a.explain(ctx, k.Explain.InstanceId)
	case *agentpb.Command_Probe:
		reply.Data, err = a.probe(ctx, k.Probe)
	case *agentpb.Command_Watch:
		err = a.watches.begin(ctx, a.net, k.Watch)
	case *agentpb.Command_EndWatch:
		reply.Data, err = a.watches.end(ctx, k.EndWatch)
	case *agentpb.Command_EndKept:
		err = a.endKept(k.EndKept)
	case *agentpb.Command_ListBlocks:
		reply.Data, err = a.snapshots.listBlocks(ctx, k.ListBlocks)
	case *agentpb.Command_GetBlock:
		reply.Data, err = a.snapshots.getBlock(ctx, k.GetBlock)
	case *agentpb.Command_PutBlock:
		err = a.snapshots.putBlock(ctx, k.PutBlock)
	case *agentpb.Command_UseRepository:
		reply.Data, err = a.snapshots.useRepository(ctx, k.UseRepository)
	case *agentpb.Command_RepositoryCall:
		reply.Data, err = a.snapshots.callRepository(ctx, k.RepositoryCall)
	case *agentpb.Command_ReachServer:
		reply.Data = checkServerAddress(ctx, k.ReachServer)
	case *agentpb.Command_ChangePool:
		reply.Data, err = a.changePool(ctx, k.ChangePool)
	case *agentpb.Command_Ceph:
		reply.Data, err = a.cephRequest(ctx, k.Ceph)
	case *agentpb.Command_Survey:
		reply.Data, err = a.survey(ctx, k.Survey)
	case *agentpb.Command_MeasureVolumes:
		reply.Data, err = a.measureVolumes(ctx, k.MeasureVolumes)
	case *agentpb.Command_TrimVolume:
		err = a.trimVolume(ctx, k.TrimVolume)
	case *agentpb.Command_Upkeep:
		reply.Data, err = a.cfg.Upkeep.ServeJSON(ctx, k.Upkeep)
	case *agentpb.Command_ReadFiles:
		err = a.readFiles(ctx, conn, k.ReadFiles)
	case *agentpb.Command_SetAside:
		reply.Data, err = a.prepareRestore(ctx, k.SetAside)
	case *agentpb.Command_CopySnapshots:
		err = a.snapshots.copyFromPeer(ctx, k.CopySnapshots)
	case *agentpb.Command_HoldSnapshots:
		reply.Data, err = a.snapshots.syncPeerCopy(ctx, k.HoldSnapshots)
	case *agentpb.Command_RemoveSnapshots:
		err = a.snapshots.removeMoved(ctx, k.RemoveSnapshots)
	case *agentpb.Command_MoveRepository:
		reply.Data, err = a.snapshots.moveRepository(ctx, k.MoveRepository.Place)
	case *agentpb.Command_KeepState:
		err = a.snapshots.saveServerState(ctx, k.KeepState)
	case *agentpb.Command_VerifySnapshot:
		reply.Data, err = a.snapshots.verify(ctx, k.VerifySnapshot)
	default:
		reply.Error = "unknown command: this agent is older than the server"
	}

	if err != nil {
		reply.Error, reply.Code = err.Error(), errorCode(err)
	}
	select {
	case a.replies <- reply:
	case <-ctx.Done():
	}
}

// consoleReply returns the end of an instance's console output, and the time of the last output in Unix nanoseconds.
func (a *Agent) consoleReply(instance string) ([]byte, int64, error) {
	out, at, err := a.consoleOutput(instance)
	return out, at.UnixNano(), err
}

// openConsole opens a tunnel between the server and a guest's serial port.
func (a *Agent) openConsole(ctx context.Context, conn *grpc.ClientConn, c *agentpb.OpenConsole) error {
	guest, err := console.Attach(ctx, a.executor.ConsoleSocket(c.InstanceId), a.executor.ConsoleLog(c.InstanceId))
	if err != nil {
		return err
	}
	return bridgeTunnel(ctx, conn, c.Tunnel, guest)
}

// errNoScreen is the error for a guest without a virtual display. Its text is shown to users.
var errNoScreen = errors.New("this guest was started without a display: stop and start the instance to add one")

// dialScreen connects to the VNC server of a guest's QEMU.
func (a *Agent) dialScreen(ctx context.Context, instance string) (net.Conn, error) {
	h, ok := a.cfg.Hypervisor.(hypervisor.Describer)
	if !ok {
		return nil, errNoScreen
	}

	d, err := h.Describe(ctx, instance)
	if err != nil {
		return nil, err
	}
	if d.Screen == "" {
		return nil, errNoScreen
	}

	guest, err := (&net.Dialer{Timeout: 5 * time.Second}).DialContext(ctx, "unix", d.Screen)
	if err != nil {
		return nil, fmt.Errorf("guest display: %w", err)
	}
	return guest, nil
}

// openScreen opens a tunnel between the server and a guest's VNC display.
func (a *Agent) openScreen(ctx context.Context, conn *grpc.ClientConn, c *agentpb.OpenScreen) error {
	guest, err := a.dialScreen(ctx, c.InstanceId)
	if err != nil {
		return err
	}
	return bridgeTunnel(ctx, conn, c.Tunnel, guest)
}

// screenshot returns a JPEG picture of a guest's display.
func (a *Agent) screenshot(ctx context.Context, instance string) ([]byte, error) {
	a.screenshotMu.Lock()
	defer a.screenshotMu.Unlock()

	guest, err := a.dialScreen(ctx, instance)
	if err != nil {
		return nil, err
	}
	defer guest.Close()

	if err := guest.SetDeadline(time.Now().Add(5 * time.Second)); err != nil {
		return nil, err
	}
	return console.Screenshot(guest)
}

// diagnose runs the checks of `mica doctor`, and returns their results as JSON.
func (a *Agent) diagnose(ctx context.Context) ([]byte, error) {
	if a.cfg.Diagnose == nil {
		return nil, errors.New("a simulated host has nothing to check")
	}
	return json.Marshal(a.cfg.Diagnose(ctx))
}

// openTunnel connects to an address in a VPC, and relays that connection to the server. It dials from the network
// interface of an EC2 Instance Connect endpoint, through which users reach instances that have no public address.
func (a *Agent) openTunnel(ctx context.Context, conn *grpc.ClientConn, c *agentpb.OpenTunnel) error {
	to, err := netip.ParseAddr(c.Address)
	if err != nil {
		return err
	}
	guest, err := a.net.DialFrom(ctx, c.InterfaceId, netip.AddrPortFrom(to, uint16(c.Port))) //nolint:gosec // the server has checked it
	if err != nil {
		return err
	}
	return bridgeTunnel(ctx, conn, c.Tunnel, guest)
}

// bridgeTunnel opens the named tunnel, a gRPC stream to the server, and copies data in both directions between it and a
// connection to a guest. It returns once the copying has started, and closes guest when the tunnel ends.
func bridgeTunnel(ctx context.Context, conn *grpc.ClientConn, tunnel string, guest io.ReadWriteCloser) error {
	stream, err := agentpb.NewControlClient(conn).Tunnel(ctx)
	if err != nil {
		guest.Close()
		return err
	}

	if err := stream.Send(&agentpb.Chunk{Tunnel: tunnel}); err != nil {
		guest.Close()
		return err
	}

	go func() { // from the guest
		buf := make([]byte, 32<<10)
		for {
			n, err := guest.Read(buf)
			if n > 0 && stream.Send(&agentpb.Chunk{Data: buf[:n]}) != nil {
				break
			}
			if err != nil {
				_ = stream.Send(&agentpb.Chunk{End: true})
				break
			}
		}
		_ = stream.CloseSend()
	}()

	go func() { // to the guest
		defer guest.Close()
		for {
			c, err := stream.Recv()
			if err != nil || c.End {
				return
			}
			if _, err := guest.Write(c.Data); err != nil {
				return
			}
		}
	}()

	return nil
}

var _ io.Closer = (*console.Session)(nil)

// InstanceDetails describes an instance's resources on its host, for `mica explain`.
type InstanceDetails struct {
	Host     string                 `json:"host"`               // the host's name
	Dir      string                 `json:"dir"`                // the instance's folder on the host
	Guest    []hypervisor.Guest     `json:"guest"`              // the instance's virtual machines, as the hypervisor reports them
	Domain   hypervisor.Description `json:"domain"`             // libvirt's definition of the virtual machine
	Network  []kernel.Object        `json:"network"`            // the kernel's network objects for the instance
	Leases   []string               `json:"leases,omitempty"`   // the DHCP lease of each interface
	Steps    []string               `json:"next_steps"`         // the steps that the host would take next
	Problems []string               `json:"problems,omitempty"` // the errors that occurred while collecting these details
}

// explain returns an instance's InstanceDetails as JSON. Errors are listed in Problems, so that the rest is still
// shown.
func (a *Agent) explain(ctx context.Context, instance string) ([]byte, error) {
	ctx, cancel := context.WithTimeout(ctx, 8*time.Second)
	defer cancel()

	out := InstanceDetails{Host: a.cfg.Name, Dir: a.executor.Dir(instance)}
	note := func(err error) {
		if err != nil {
			out.Problems = append(out.Problems, err.Error())
		}
	}

	var err error
	out.Guest, err = a.cfg.Hypervisor.Observe(ctx, instance)
	note(err)
	if h, ok := a.cfg.Hypervisor.(hypervisor.Describer); ok {
		out.Domain, err = h.Describe(ctx, instance)
		note(err)
	}

	want := a.assignments.Boot(instance)
	served := want
	if served == nil {
		served = a.assignments.KeptBoot(instance)
	}
	if served != nil {
		out.Leases = a.net.Leases(served)
		out.Network, err = a.net.Objects(ctx, served)
		note(err)
	}

	steps, err := a.executor.Plan(ctx, want, instance)
	note(err)
	note(a.fetches.lastError(a.assignments.Volume(want.GetRootVolume()).GetImageDigest()))
	for _, s := range steps {
		out.Steps = append(out.Steps, s.String())
	}

	return json.Marshal(out)
}

// errorCode returns the code by which a server recognizes an error, or "".
func errorCode(err error) string {
	switch {
	case errors.Is(err, repository.ErrFull):
		return agentpb.CodeRepositoryFull
	case errors.Is(err, repository.ErrForeign):
		return agentpb.CodeRepositoryForeign
	case errors.Is(err, console.ErrNotRunning):
		return agentpb.CodeNoSerialPort
	}
	return ""
}
