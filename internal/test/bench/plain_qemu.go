package main

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/netip"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/hostagent/hypervisor/accel"
	"github.com/micacloud/mica/hostagent/network/dhcp"
	"github.com/micacloud/mica/hostagent/network/dns"
	"github.com/micacloud/mica/hostagent/network/imds"
	"github.com/micacloud/mica/netplane/kernel"
	"github.com/micacloud/mica/netplane/plan"
	"github.com/micacloud/mica/proto/agentpb"
)

// The plain guest's network. The test images need a metadata service, so it comes from Mica's packages.
const (
	rawPrefix = "mbraw"
	rawVPC    = "vpc-0000000000000beef"
	rawENI    = "eni-0000000000000beef"
	rawMAC    = "02:00:00:00:be:ef"
	rawUUID   = "ec2bbbbb-0000-4000-8000-00000000beef" // cloud-init recognizes EC2 by its first letters
	rawIP     = "172.30.0.10"
	rawPublic = "100.126.254.10"
)

// lone answers the services' questions: one boot in one VPC.
type lone struct {
	boot *agentpb.Boot
	vpc  *agentpb.VPC
}

func (l lone) Boot(string, netip.Addr) *agentpb.Boot  { return l.boot }
func (l lone) Boots(string) []*agentpb.Boot           { return []*agentpb.Boot{l.boot} }
func (l lone) BootByMAC(string, string) *agentpb.Boot { return l.boot }
func (l lone) VPC(string) *agentpb.VPC                { return l.vpc }
func (l lone) InterfaceAt(string, netip.Addr) string  { return rawENI }
func (l lone) Names(string, uint64) (gone, come []*agentpb.Name, now uint64, all bool) {
	return nil, nil, 1, false
}

// plainGuest is a guest with two vCPUs that QEMU runs without libvirt.
type plainGuest struct {
	image              string // the name of a test guest, or the path of an image
	memoryMiB, diskGiB int
	diskOptions        string // each begins with a comma
	userData           string
	kernel             []string // QEMU's arguments to boot without a boot loader, or nil
	// counted makes QEMU count instructions, which needs emulation with one vCPU. It is called before QEMU ends.
	counted func(qmp net.Conn) error
}

// args returns an ordinary command line with virtio devices. It takes nothing from Mica's domains.
func (g plainGuest) args(mode accel.Mode, disk, tap, dir string) []string {
	cpus := []string{"-accel", string(mode), "-smp", "2"}
	if g.counted != nil {
		cpus = []string{"-accel", "tcg", "-smp", "1", "-icount", "shift=0"}
	}
	return append(slices.Concat(cpus, g.kernel), "-S", "-nodefaults", "-display", "none", "-machine", "q35", "-cpu", "max",
		"-m", fmt.Sprint(g.memoryMiB), "-uuid", rawUUID, "-smbios", "type=1,serial="+rawUUID,
		"-drive", "if=virtio,format=qcow2,file="+disk+g.diskOptions,
		"-netdev", "tap,id=net,script=no,downscript=no,ifname="+tap, "-device", "virtio-net-pci,netdev=net,romfile=,mac="+rawMAC,
		"-device", "virtio-rng-pci", "-serial", "file:"+plainConsoleLog(dir),
		"-qmp", "unix:"+filepath.Join(dir, "qmp.sock")+",server=on,wait=off",
	)
}

func plainConsoleLog(dir string) string { return filepath.Join(dir, "raw-console.log") }

// createDisk writes an uncompressed copy of the image, and an overlay on it.
func (g plainGuest) createDisk(ctx context.Context, disk string) error {
	image, err := guestImage(ctx, g.image)
	if err != nil {
		return err
	}
	return errors.Join(
		command(ctx, "qemu-img", "convert", "-t", "writeback", "-O", "qcow2", image, disk+".base"),
		command(ctx, "qemu-img", "create", "-q", "-f", "qcow2", "-F", "qcow2", "-b", disk+".base", disk, fmt.Sprint(g.diskGiB, "G")))
}

// rawQEMU times a plain guest from the start of QEMU until use returns. Its network, metadata and disk are prepared before.
func (c *cloud) rawQEMU(ctx context.Context, g plainGuest, use func(ctx context.Context, address string) error) (took time.Duration, err error) {
	disk := filepath.Join(c.dir, "raw.qcow2")
	mode, err := acceleration()
	if err := errors.Join(err, g.createDisk(ctx, disk)); err != nil {
		return 0, err
	}
	k, err := kernel.New(kernel.Config{Prefix: rawPrefix, Logger: slog.New(slog.DiscardHandler)})
	if err != nil {
		return 0, err
	}
	defer func() { err = errors.Join(err, k.Cleanup(context.WithoutCancel(ctx))) }()
	tap := plan.TapName(rawPrefix, rawENI)
	if err := errors.Join(layNetwork(ctx, k, rawMAC), k.CreateTap(ctx, tap)); err != nil {
		return 0, err
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	if err := c.serveGuest(ctx, k, rawMAC, g.userData); err != nil {
		return 0, err
	}

	began := time.Now()
	os.Remove(filepath.Join(c.dir, "qmp.sock")) // of the round before
	// Not CommandContext: its kill is for runs that fail; a good one ends below.
	qemu := exec.Command(qemuProgram, g.args(mode, disk, tap, c.dir)...)
	var stderr strings.Builder
	qemu.Stderr = &stderr
	if err := qemu.Start(); err != nil {
		return 0, err
	}
	exited := make(chan struct{}) // closed, not sent on: more than one waits for it
	go func() { _ = qemu.Wait(); close(exited) }()
	defer func() {
		_ = qemu.Process.Kill()
		<-exited
	}()
	qmp, err := openQMP(filepath.Join(c.dir, "qmp.sock"), exited)
	if err != nil {
		return 0, fmt.Errorf("%w: %s", err, stderr.String())
	}
	defer qmp.Close()
	if err := k.MoveTap(ctx, tap, rawVPC); err != nil {
		return 0, err
	}
	if _, err := fmt.Fprintln(qmp, `{"execute":"cont"}`); err != nil {
		return 0, err
	}
	if err := use(ctx, rawPublic); err != nil {
		return 0, err
	}
	took = time.Since(began)

	if g.counted != nil {
		err = g.counted(qmp)
	}
	return took, err
}

func layNetwork(ctx context.Context, k *kernel.Kernel, mac string) error {
	hw, err := net.ParseMAC(mac)
	if err != nil {
		return err
	}
	any := netip.MustParsePrefix("0.0.0.0/0")
	host := plan.Host{Prefix: rawPrefix, PublicPool: netip.MustParsePrefix("100.126.254.0/24"), VPCs: []plan.VPC{{
		ID: rawVPC, CIDRs: []netip.Prefix{netip.MustParsePrefix("172.30.0.0/16")}, InternetGateway: true, DNS: true,
		Subnets: []plan.Subnet{{ID: "subnet-0000000000000beef", CIDR: netip.MustParsePrefix("172.30.0.0/20"), Routes: []plan.SubnetRoute{plan.ToInternet()}}},
		Interfaces: []plan.Interface{{ID: rawENI, SubnetID: "subnet-0000000000000beef", MAC: hw, PrivateIP: netip.MustParseAddr(rawIP),
			PublicIP: netip.MustParseAddr(rawPublic), Groups: []string{"sg-0000000000000beef"}, SourceDestCheck: true}},
		Groups: []plan.Group{{ID: "sg-0000000000000beef", Members: []netip.Addr{netip.MustParseAddr(rawIP)},
			Ingress: []plan.Rule{{ID: "sgr-1", Protocol: plan.ProtocolTCP, FromPort: 22, ToPort: 2324, ICMPType: -1, ICMPCode: -1, CIDR: any}},
			Egress:  []plan.Rule{{ID: "sgr-2", Protocol: plan.ProtocolAll, FromPort: -1, ToPort: -1, ICMPType: -1, ICMPCode: -1, CIDR: any}}}},
	}}}
	if host.Uplinks, host.Address, err = kernel.Uplinks(); err != nil {
		return err
	}
	desired, err := plan.Build(host)
	if err != nil {
		return err
	}
	return k.Apply(ctx, desired)
}

// serveGuest answers DHCP, DNS and metadata as Mica's agent does: a service that is
// missing here would slow the baseline down.
func (c *cloud) serveGuest(ctx context.Context, k *kernel.Kernel, mac, userData string) error {
	l := lone{
		vpc: &agentpb.VPC{Id: rawVPC, Cidrs: []string{"172.30.0.0/16"}, DnsSupport: true, Domain: "eu-central-1.compute.internal",
			Subnets: []*agentpb.Subnet{{Id: "subnet-0000000000000beef", Cidr: "172.30.0.0/20", Zone: "eu-central-1a"}}},
		boot: &agentpb.Boot{InstanceId: "i-0000000000000beef", Epoch: 1,
			Interfaces: []*agentpb.Interface{{Id: rawENI, Mac: mac, VpcId: rawVPC, SubnetId: "subnet-0000000000000beef", PrivateIp: rawIP, PublicIp: rawPublic, SourceDestCheck: true}},
			Metadata: &agentpb.Metadata{UserData: []byte(userData), Account: "000000000001", Region: "eu-central-1", Zone: "eu-central-1a", ZoneId: "euc1-az1", Partition: "aws", Domain: "amazonaws.com",
				AmiId: "ami-0000000000000beef", InstanceType: "t3.small", ReservationId: "r-0000000000000beef", Hostname: "ip-172-30-0-10.eu-central-1.compute.internal",
				SecurityGroups: []string{"ssh"}, HttpTokens: "optional", HopLimit: 1, HttpEndpoint: "enabled", InstanceTags: "disabled", RootDevice: "/dev/xvda", Arch: "x86_64",
				Interfaces: []*agentpb.InterfaceMeta{{Id: rawENI, Mac: mac, SubnetId: "subnet-0000000000000beef", SubnetCidr: "172.30.0.0/20", VpcId: rawVPC,
					VpcCidrs: []string{"172.30.0.0/16"}, PrivateIp: rawIP, PublicIp: rawPublic, GroupIds: []string{"sg-0000000000000beef"}, GroupNames: []string{"ssh"}, Owner: "000000000001"}}}},
	}
	quiet := slog.New(slog.DiscardHandler)
	metadata, err := imds.New(imds.Config{Guests: l, InNamespace: k.InNamespace, Dir: filepath.Join(c.dir, "raw-imds"), Log: quiet})
	if err != nil {
		return err
	}
	addresses := dhcp.New(dhcp.Config{Guests: l, InNamespace: k.InNamespace, Log: quiet})
	names := dns.New(dns.Config{VPCs: l, InNamespace: k.InNamespace, Log: quiet})
	go func() { _ = metadata.Serve(ctx, rawVPC) }()
	go func() { _ = names.Serve(ctx, rawVPC) }()
	go func() {
		_ = addresses.Serve(ctx, dhcp.Segment{VPCID: rawVPC, SubnetID: "subnet-0000000000000beef", Device: plan.BridgeName("subnet-0000000000000beef")})
	}()
	return nil
}

// openQMP connects to QEMU's monitor and negotiates its capabilities.
func openQMP(path string, exited <-chan struct{}) (net.Conn, error) {
	for deadline := time.Now().Add(20 * time.Second); time.Now().Before(deadline); time.Sleep(2 * time.Millisecond) {
		select {
		case <-exited:
			return nil, errors.New("qemu ended")
		default:
		}
		conn, err := net.Dial("unix", path)
		if err != nil {
			continue
		}
		in := json.NewDecoder(bufio.NewReader(conn))
		var greeting, answer map[string]any
		if err := in.Decode(&greeting); err != nil {
			return nil, err
		}
		if _, err := fmt.Fprintln(conn, `{"execute":"qmp_capabilities"}`); err != nil {
			return nil, err
		}
		return conn, in.Decode(&answer)
	}
	return nil, errors.New("qemu opened no monitor")
}
