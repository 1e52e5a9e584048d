package vpc

import (
	"crypto/rand"
	"fmt"
	mathrand "math/rand/v2"
	"net/netip"
	"reflect"
	"regexp"
	"slices"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/routerbox"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/vpnconfig"
	"github.com/micacloud/mica/internal/base/ptr"
)

// The rules in this file are those of the EC2 API reference, "VpnTunnelOptionsSpecification".

// The actions with which the cloud's end opens a tunnel.
const (
	startupStart = "start"
	dpdRestart   = "restart"
)

var (
	preSharedKeyPattern = regexp.MustCompile(`^[A-Za-z1-9._][A-Za-z0-9._]{7,63}$`)

	reservedInsideBlocks = prefixes("169.254.0.0/30", "169.254.1.0/30", "169.254.2.0/30", "169.254.3.0/30",
		"169.254.4.0/30", "169.254.5.0/30", "169.254.169.252/30",
		"169.254.0.4/30") // Mica only: the source of a router box's ICMP errors
)

func modifyVPNTunnelOptions(c *action.Call, in *gen.ModifyVpnTunnelOptionsRequest) (*gen.ModifyVpnTunnelOptionsResult, error) {
	v, err := withTunnelOptions(c, in)
	if err != nil {
		return nil, err
	}

	out, err := updateVPNConnection(c, v)
	return &gen.ModifyVpnTunnelOptionsResult{VpnConnection: out}, err
}

// ModifiedVPNConnection returns a connection as a request would leave it, or nil if the request is invalid.
func ModifiedVPNConnection(c *action.Call, in *gen.ModifyVpnTunnelOptionsRequest) *model.VPNConnection {
	v, _ := withTunnelOptions(c, in) // the handler reports the error
	return v
}

// withTunnelOptions returns a copy of a connection with the options of a request.
func withTunnelOptions(c *action.Call, in *gen.ModifyVpnTunnelOptionsRequest) (*model.VPNConnection, error) {
	v, err := vpnConnection(c, in.VpnConnectionId)
	if err != nil {
		return nil, err
	}

	address := ptr.Val(in.VpnTunnelOutsideIpAddress)
	index := slices.IndexFunc(v.Tunnels, func(t model.VPNTunnel) bool { return t.Outside.String() == address })
	if index < 0 {
		return nil, invalidVPNValue("The connection %s has no tunnel with the outside address %s.", v.ID, apierr.Clip(address))
	}

	if err := applyTunnelOptions(v, index, gen.VpnTunnelOptionsSpecification(ptr.Val(in.TunnelOptions))); err != nil {
		return nil, err
	}
	return v, nil
}

// applyTunnelOptions changes the options of a tunnel that a request sets.
func applyTunnelOptions(v *model.VPNConnection, index int, in gen.VpnTunnelOptionsSpecification) error {
	t := &v.Tunnels[index]

	if in.PreSharedKey != nil {
		if !preSharedKeyPattern.MatchString(*in.PreSharedKey) {
			return invalidVPNValue("A pre-shared key has 8 to 64 letters, digits, periods and underscores, and does not begin with 0.")
		}
		v.SetPreSharedKey(index, *in.PreSharedKey)
	}

	if in.TunnelInsideCidr != nil {
		block, err := netip.ParsePrefix(*in.TunnelInsideCidr)
		if err != nil || !isInsideBlock(block) {
			return invalidVPNValue("Value (%s) for parameter tunnelInsideCidr is invalid. Expecting a /30 in %s that is not reserved.",
				apierr.Clip(*in.TunnelInsideCidr), linkLocal)
		}
		t.Inside = block
	}

	if err := applyIPsecLists(&t.IPsec, in); err != nil {
		return err
	}
	if err := applyIPsecTimers(&t.IPsec, in); err != nil {
		return err
	}
	if v.WireGuard && !reflect.DeepEqual(t.IPsec, model.IPsecOptions{}) {
		return invalidVPNValue("A WireGuard tunnel has only the options PreSharedKey and TunnelInsideCidr.")
	}
	return checkIPsecOptions(routerbox.WithDefaults(t.IPsec))
}

func isInsideBlock(block netip.Prefix) bool {
	return block.Bits() == 30 && block == block.Masked() && linkLocal.Contains(block.Addr()) && !slices.Contains(reservedInsideBlocks, block)
}

// applyIPsecLists sets the versions and algorithms that a request lists. Each list has its own type of element.
func applyIPsecLists(o *model.IPsecOptions, in gen.VpnTunnelOptionsSpecification) error {
	var p listParser
	for _, x := range in.IKEVersions {
		p.text("IKEVersions", &o.IKEVersions, ptr.Val(x).Value, []string{"ikev1", "ikev2"})
	}

	for _, x := range in.Phase1EncryptionAlgorithms {
		p.text("Phase1EncryptionAlgorithms", &o.Phase1.Encryption, ptr.Val(x).Value, vpnconfig.Encryption)
	}
	for _, x := range in.Phase1IntegrityAlgorithms {
		p.text("Phase1IntegrityAlgorithms", &o.Phase1.Integrity, ptr.Val(x).Value, vpnconfig.Integrity)
	}
	for _, x := range in.Phase1DHGroupNumbers {
		p.number("Phase1DHGroupNumbers", &o.Phase1.DHGroups, ptr.Val(x).Value, vpnconfig.Phase1DHGroups)
	}

	for _, x := range in.Phase2EncryptionAlgorithms {
		p.text("Phase2EncryptionAlgorithms", &o.Phase2.Encryption, ptr.Val(x).Value, vpnconfig.Encryption)
	}
	for _, x := range in.Phase2IntegrityAlgorithms {
		p.text("Phase2IntegrityAlgorithms", &o.Phase2.Integrity, ptr.Val(x).Value, vpnconfig.Integrity)
	}
	for _, x := range in.Phase2DHGroupNumbers {
		p.number("Phase2DHGroupNumbers", &o.Phase2.DHGroups, ptr.Val(x).Value, vpnconfig.Phase2DHGroups)
	}
	return p.err
}

// listParser replaces lists with the values of a request, and keeps the first error.
type listParser struct {
	started []string // the parameters whose old values have been removed
	err     error
}

func (p *listParser) text(parameter string, list *[]string, value *string, allowed []string) {
	addToList(p, parameter, list, ptr.Val(value), allowed)
}

func (p *listParser) number(parameter string, list *[]int, value *int64, allowed []int) {
	addToList(p, parameter, list, int(ptr.Val(value)), allowed)
}

func addToList[T comparable](p *listParser, parameter string, list *[]T, value T, allowed []T) {
	if !slices.Contains(p.started, parameter) {
		p.started, *list = append(p.started, parameter), nil
	}

	switch {
	case p.err != nil, slices.Contains(*list, value):
	case slices.Contains(allowed, value):
		*list = append(*list, value)
	default:
		p.err = invalidVPNValue("Value (%s) for parameter %s is invalid. Expecting one of %v.", apierr.Clip(fmt.Sprint(value)), parameter, allowed)
	}
}

// applyIPsecTimers sets the numbers and actions of a request.
func applyIPsecTimers(o *model.IPsecOptions, in gen.VpnTunnelOptionsSpecification) error {
	if in.RekeyFuzzPercentage != nil {
		o.RekeyFuzz = new(int)
	}

	for _, n := range []struct {
		parameter string
		from      *int64
		to        *int
		low, high int64
	}{
		{"Phase1LifetimeSeconds", in.Phase1LifetimeSeconds, &o.Phase1.Lifetime, 900, 28800},
		{"Phase2LifetimeSeconds", in.Phase2LifetimeSeconds, &o.Phase2.Lifetime, 900, 3600},
		{"RekeyMarginTimeSeconds", in.RekeyMarginTimeSeconds, &o.RekeyMargin, 60, 1800},
		{"RekeyFuzzPercentage", in.RekeyFuzzPercentage, o.RekeyFuzz, 0, 100},
		{"ReplayWindowSize", in.ReplayWindowSize, &o.ReplayWindow, 64, 2048},
		{"DPDTimeoutSeconds", in.DPDTimeoutSeconds, &o.DPDTimeout, 30, 86400},
	} {
		if n.from == nil {
			continue
		}
		if *n.from < n.low || *n.from > n.high {
			return invalidVPNValue("Value (%d) for parameter %s is invalid. Expecting %d to %d.", *n.from, n.parameter, n.low, n.high)
		}
		*n.to = int(*n.from)
	}

	if err := resource.CheckOneOf("DPDTimeoutAction", in.DPDTimeoutAction, "clear", "none", dpdRestart); err != nil {
		return err
	}
	if err := resource.CheckOneOf("StartupAction", in.StartupAction, "add", startupStart); err != nil {
		return err
	}
	ptr.Assign(&o.DPDAction, in.DPDTimeoutAction)
	ptr.Assign(&o.StartupAction, in.StartupAction)
	return nil
}

// checkIPsecOptions checks the rules between a tunnel's options, which must include the defaults.
func checkIPsecOptions(o model.IPsecOptions) error {
	switch {
	case o.Phase2.Lifetime > o.Phase1.Lifetime:
		return invalidVPNValue("The lifetime of phase 2, %d seconds, must not exceed that of phase 1.", o.Phase2.Lifetime)
	case o.RekeyMargin > o.Phase2.Lifetime/2:
		return invalidVPNValue("The rekey margin, %d seconds, must not exceed half of the lifetime of phase 2.", o.RekeyMargin)
	case o.StartupAction == startupStart && !slices.Contains(o.IKEVersions, "ikev2"):
		return invalidVPNValue("The startup action start needs IKEv2.")
	}
	return nil
}

// insideBlocksOfOthers returns the inside blocks of the other connections of a connection's gateway.
func insideBlocksOfOthers(r store.Reader, v *model.VPNConnection) (blocks []netip.Prefix) {
	for other := range store.VPNConnectionsByGateway.All(r, v.Gateway) {
		for _, t := range other.Tunnels {
			if other.ID != v.ID {
				blocks = append(blocks, t.Inside)
			}
		}
	}
	return blocks
}

// checkInsideBlocks requires that all tunnels of a gateway have different inside blocks.
func checkInsideBlocks(r store.Reader, v *model.VPNConnection) error {
	taken := insideBlocksOfOthers(r, v)
	for _, t := range v.Tunnels {
		if t.Inside.IsValid() && slices.Contains(taken, t.Inside) {
			return invalidVPNValue("Another tunnel of %s already has the inside block %s.", v.Gateway, t.Inside)
		}
		taken = append(taken, t.Inside)
	}
	return nil
}

// completeTunnels chooses the keys and inside blocks that the request for a new connection has left open.
func completeTunnels(r store.Reader, v *model.VPNConnection) error {
	if v.WireGuard {
		v.PrivateKey = vpnconfig.NewPrivateKey()
	}

	for index := range v.Tunnels {
		if v.PreSharedKey(index) == "" {
			v.SetPreSharedKey(index, rand.Text()) // base32 has no digit 0
		}
		if v.Tunnels[index].Inside.IsValid() {
			continue
		}

		block, found := pickInsideBlock(append(insideBlocksOfOthers(r, v), v.Tunnels[0].Inside, v.Tunnels[1].Inside))
		if !found {
			return apierr.New("VpnConnectionLimitExceeded", "The gateway %s has no free inside block for another tunnel.", v.Gateway)
		}
		v.Tunnels[index].Inside = block
	}
	return nil
}

// pickInsideBlock returns a free block. It is random, because the other end may also have tunnels to other gateways.
func pickInsideBlock(taken []netip.Prefix) (netip.Prefix, bool) {
	const blockSize = 4
	count := subnetSize(linkLocal) / blockSize

	start := mathrand.Uint32N(count)
	for n := range count {
		block := netip.PrefixFrom(addressAt(linkLocal, (start+n)%count*blockSize), 30)
		if isInsideBlock(block) && !slices.Contains(taken, block) {
			return block, true
		}
	}
	return netip.Prefix{}, false
}
