package vpc

import (
	"cmp"
	"math/rand/v2"
	"slices"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
)

const maxVNI = 1<<24 - 1

func registerMirrorSessions(r *wire.Registry[*action.Call]) {
	const session = "traffic-mirror-session"
	wire.Handle(r, wire.Spec{Name: "CreateTrafficMirrorSession", Resource: "+traffic-mirror-session network-interface traffic-mirror-target traffic-mirror-filter", Mutates: true, Partial: "packets are never truncated"}, createMirrorSession)
	wire.Check(r, "CreateTrafficMirrorSession", func(in *gen.CreateTrafficMirrorSessionRequest) error {
		return resource.CheckTagSpecs(in.TagSpecifications, session)
	})
	wire.Handle(r, wire.Spec{Name: "DescribeTrafficMirrorSessions"}, describeMirrorSessions)
	wire.Handle(r, wire.Spec{Name: "ModifyTrafficMirrorSession", Resource: "traffic-mirror-session traffic-mirror-target traffic-mirror-filter", Mutates: true}, modifyMirrorSession)
	wire.Handle(r, wire.Spec{Name: "DeleteTrafficMirrorSession", Resource: "traffic-mirror-session", Mutates: true}, deleteMirrorSession)
}

func randomVNI() int { return 1 + rand.IntN(maxVNI) }

func createMirrorSession(c *action.Call, in *gen.CreateTrafficMirrorSessionRequest) (*gen.CreateTrafficMirrorSessionResult, error) {
	s := &model.MirrorSession{
		ID: ids.New(ids.MirrorSession), Owned: c.Owner(), Description: ptr.Val(in.Description), Interface: *in.NetworkInterfaceId,
		Target: *in.TrafficMirrorTargetId, Filter: *in.TrafficMirrorFilterId, Number: int(*in.SessionNumber),
		VNI: int(ptr.Or(in.VirtualNetworkId, int64(randomVNI()))),
	}
	var err error
	if s.Tags, err = mirrorTags(resource.MirrorSessions.Name, in.TagSpecifications, nil); err != nil {
		return nil, err
	}
	if err := checkMirrorSource(c, s.Interface); err != nil {
		return nil, err
	}
	c.Made = s.ID
	return &gen.CreateTrafficMirrorSessionResult{TrafficMirrorSession: toMirrorSession(s), ClientToken: in.ClientToken}, putMirrorSession(c, s)
}

// carriesMirroredPackets reports whether an interface has an IPv4 address in its VPC, which the outer header needs.
func carriesMirroredPackets(i *model.Interface) bool { return i.LAN == "" && !i.IPv6Only() }

func checkMirrorSource(c *action.Call, id string) error {
	i, err := resource.Interfaces.Require(c, id)
	switch {
	case err != nil:
		return err
	case i.Instance == "" || !carriesMirroredPackets(i):
		return apierr.New("NetworkInterfaceNotSupported", "The source %s must be attached to an instance, and not be on a LAN or in an IPv6-only subnet.", id)
	case store.MirrorTargetsByInterface.Has(c, id):
		return apierr.New("NetworkInterfaceNotSupported", "The network interface %s is a traffic mirror target, so it cannot be a source.", id)
	case onHostWithoutMirroring(c, i.Instance):
		return apierr.New("NetworkInterfaceNotSupported", "The host of %s runs a release that cannot mirror traffic. Ask the operator to upgrade it.", i.Instance)
	}
	return nil
}

func onHostWithoutMirroring(r store.Reader, instance string) bool {
	for b := range store.BootsByInstance.All(r, instance) {
		if h := store.Hosts.Get(r, b.Host); b.Phase < model.PhaseEnded && h != nil && !slices.Contains(h.Features, model.FeatureMirroring) {
			return true
		}
	}
	return false
}

func modifyMirrorSession(c *action.Call, in *gen.ModifyTrafficMirrorSessionRequest) (*gen.ModifyTrafficMirrorSessionResult, error) {
	old, err := resource.MirrorSessions.Require(c, *in.TrafficMirrorSessionId)
	if err != nil {
		return nil, err
	}
	s := *old
	for _, field := range in.RemoveFields {
		switch field {
		case "packet-length": // it is never set
		case "description":
			s.Description = ""
		case "virtual-network-id":
			s.VNI = randomVNI()
		default:
			return nil, resource.CheckOneOf("removeField", &field, "packet-length", "description", "virtual-network-id")
		}
	}
	s.Target, s.Filter = ptr.Or(in.TrafficMirrorTargetId, s.Target), ptr.Or(in.TrafficMirrorFilterId, s.Filter)
	s.Number, s.VNI = int(ptr.Or(in.SessionNumber, int64(s.Number))), int(ptr.Or(in.VirtualNetworkId, int64(s.VNI)))
	s.Description = ptr.Or(in.Description, s.Description)
	return &gen.ModifyTrafficMirrorSessionResult{TrafficMirrorSession: toMirrorSession(&s)}, putMirrorSession(c, &s)
}

// putMirrorSession stores a session if it is valid.
func putMirrorSession(c *action.Call, s *model.MirrorSession) error {
	target, targetErr := resource.MirrorTargets.Require(c, s.Target)
	_, filterErr := resource.MirrorFilters.Require(c, s.Filter)
	err := cmp.Or(targetErr, filterErr,
		checkRange("sessionNumber", s.Number, 1, maxMirrorNumber), checkRange("virtualNetworkId", s.VNI, 1, maxVNI), checkMirrorDescription(s.Description))
	if err != nil {
		return err
	}
	to, err := mirrorTargetVPC(c, target)
	if err != nil {
		return err
	}
	if !lifecycle.SameOrPeered(c, store.Interfaces.Get(c, s.Interface).VPC, to) {
		return apierr.New("InvalidTrafficMirrorTarget", "The target %s must be in the source's VPC, or in a VPC that is peered with it.", s.Target)
	}
	others := 0
	for other := range store.MirrorSessionsByInterface.All(c, s.Interface) {
		if other.ID == s.ID {
			continue
		}
		others++
		if other.Number == s.Number {
			return apierr.New("InvalidParameterValue", "The session %s of %s already has the number %d.", other.ID, s.Interface, s.Number)
		}
	}
	if others >= mirrorSessionsPerInterface {
		return apierr.New("TrafficMirrorSessionsPerInterfaceLimitExceeded", "A network interface can have at most %d sessions.", mirrorSessionsPerInterface)
	}
	return store.MirrorSessions.Put(c.Tx, s)
}

var mirrorSessionListing = resource.MirrorSessions.Listing("DescribeTrafficMirrorSessions", mirrorPages, resource.Fields[*model.MirrorSession]{
	"description":               func(s *model.MirrorSession) []string { return resource.StringValue(s.Description) },
	"network-interface-id":      func(s *model.MirrorSession) []string { return resource.StringValue(s.Interface) },
	"owner-id":                  func(s *model.MirrorSession) []string { return resource.StringValue(s.Account) },
	"packet-length":             func(*model.MirrorSession) []string { return nil },
	"session-number":            func(s *model.MirrorSession) []string { return resource.IntValue(s.Number) },
	"traffic-mirror-filter-id":  func(s *model.MirrorSession) []string { return resource.StringValue(s.Filter) },
	"traffic-mirror-session-id": func(s *model.MirrorSession) []string { return resource.StringValue(s.ID) },
	"traffic-mirror-target-id":  func(s *model.MirrorSession) []string { return resource.StringValue(s.Target) },
	"virtual-network-id":        func(s *model.MirrorSession) []string { return resource.IntValue(s.VNI) },
})

func describeMirrorSessions(c *action.Call, in *gen.DescribeTrafficMirrorSessionsRequest) (*gen.DescribeTrafficMirrorSessionsResult, error) {
	rows, next, err := mirrorSessionListing.Page(c, in.TrafficMirrorSessionIds, in.Filters, in.MaxResults, in.NextToken)
	return &gen.DescribeTrafficMirrorSessionsResult{TrafficMirrorSessions: kit.Map(rows, toMirrorSession), NextToken: next}, err
}

func toMirrorSession(s *model.MirrorSession) *gen.TrafficMirrorSession {
	return &gen.TrafficMirrorSession{
		TrafficMirrorSessionId: &s.ID, TrafficMirrorTargetId: &s.Target, TrafficMirrorFilterId: &s.Filter, NetworkInterfaceId: &s.Interface, OwnerId: &s.Account,
		SessionNumber: new(int64(s.Number)), VirtualNetworkId: new(int64(s.VNI)), Description: ptr.NonZero(s.Description), Tags: resource.TagsOrEmpty(s.Tags),
	}
}

func deleteMirrorSession(c *action.Call, in *gen.DeleteTrafficMirrorSessionRequest) (*gen.DeleteTrafficMirrorSessionResult, error) {
	s, err := resource.MirrorSessions.Require(c, *in.TrafficMirrorSessionId)
	if err != nil {
		return nil, err
	}
	return &gen.DeleteTrafficMirrorSessionResult{TrafficMirrorSessionId: &s.ID}, store.MirrorSessions.Delete(c.Tx, s.ID)
}

// MirrorFindings lists the sessions that copy nothing, although their source may have traffic.
func MirrorFindings(r store.Reader) (out []kit.Finding) {
	for s := range store.MirrorSessions.List(r) {
		var problem string
		switch source := store.Interfaces.Get(r, s.Interface); {
		case !store.MirrorRulesByFilter.Has(r, s.Filter):
			problem = "its filter " + s.Filter + " has no rules. Add a rule that accepts traffic."
		case lifecycle.MirrorReceiver(r, source, s.Target) == nil:
			problem = "the receiver of its target " + s.Target + " was deleted, or is no longer in a peered VPC. Choose another target."
		case onHostWithoutMirroring(r, source.Instance):
			problem = "the host of " + source.Instance + " runs a release that cannot mirror traffic. Upgrade the host."
		default:
			continue
		}
		out = append(out, kit.Finding{
			Topic: "mirror sessions", Resource: s.ARNOf("ec2", resource.MirrorSessions.Name+"/"+s.ID), Problem: "The session copies nothing, because " + problem,
		})
	}
	return out
}
