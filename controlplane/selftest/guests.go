package selftest

import (
	"cmp"
	"encoding/base64"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// A role says what a guest is for. A host runs at most two guests of the test at once.
type role string

const (
	mainGuest      role = "main"
	peerGuest      role = "peer"
	guardedGuest   role = "guarded" // it has its own security group
	uefiGuest      role = "uefi"
	dedicatedGuest role = "dedicated"
)

// smallTypes have two vCPUs, because some faults of migration need more than one.
var smallTypes = map[string]string{"x86_64": "t3.nano", "arm64": "t4g.nano"}

// guest returns the instance that has a role, or nil.
func (s scene) guest(who role) *model.Instance {
	return store.Instances.Get(s.state, s.Section.Guests[who])
}

// runningGuest returns the instance that has a role, or why it does not run.
func (s scene) runningGuest(who role) (*model.Instance, error) {
	i := s.guest(who)
	if i == nil {
		return nil, errors.New("the instance no longer exists")
	}

	state := lifecycle.State(s.state, i)
	b := lifecycle.Boot(s.state, i)
	switch h := store.Hosts.Get(s.state, b.Host); {
	case h != nil && !h.Up:
		return nil, notYet(h.Name + " is down")
	case state == model.StatePending:
		return nil, notYet("the instance is still pending")
	case state != model.StateRunning:
		return nil, fmt.Errorf("the instance is %s: %s", state.Name, cmp.Or(b.Reason.Message, model.StateReasonOf(i).Message))
	}
	return i, nil
}

func addressOf(who role) func(scene) string {
	return func(s scene) string {
		if i := s.guest(who); i != nil && len(i.Interfaces) > 0 {
			if primary := store.Interfaces.Get(s.state, i.Interfaces[0]); primary != nil {
				return primary.PrivateIP.String()
			}
		}
		return ""
	}
}

// guestOn returns the actions that provide a guest on one of the check's hosts. They keep a guest that is there already.
func guestOn(who role, host int) []action {
	return one(launch(who, host), awaitRunning(who), awaitUserData(who))
}

func launch(who role, host int) action {
	do := func(a *attempt) error {
		h := a.host(host)
		if !h.Up {
			return notYet(h.Name + " is down")
		}
		if i, err := a.runningGuest(who); err == nil && lifecycle.Boot(a.state, i).Host == h.ID {
			return nil
		}
		if err := terminate(who).do(a); err != nil {
			return err
		}

		in, err := a.launchRequest(who, h)
		if err != nil {
			return err
		}
		if err := a.confineTo(h.ID); err != nil {
			return err
		}
		out, err := call[gen.Reservation](a, "RunInstances", in)
		if err != nil {
			return a.explainRefusal(err, h)
		}

		id := *out.Instances[0].InstanceId
		if a.Section.Guests == nil {
			a.Section.Guests = map[role]string{}
		}
		a.Section.Guests[who] = id
		a.Section.Launched = append(a.Section.Launched, id)
		return nil
	}
	return action{title: "launching a guest", do: do}
}

func (a *attempt) launchRequest(who role, h *model.Host) (*gen.RunInstancesRequest, error) {
	instanceType, err := a.typeFor(who, h)
	if err != nil {
		return nil, err
	}
	image, err := a.imageFor(who, h)
	if err != nil {
		return nil, err
	}
	subnet, group, err := a.networkFor(who, h)
	if err != nil {
		return nil, err
	}

	return &gen.RunInstancesRequest{
		ImageId:            &image,
		InstanceType:       &instanceType,
		MinCount:           new(int64(1)),
		MaxCount:           new(int64(1)),
		SubnetId:           &subnet,
		SecurityGroupIds:   []string{group},
		UserData:           new(base64.StdEncoding.EncodeToString(guestScript)),
		MetadataOptions:    &gen.InstanceMetadataOptionsRequest{HttpTokens: new("required")},
		HibernationOptions: &gen.HibernationOptionsRequest{Configured: new(who == mainGuest)},
		// A guest that crashes, or whose host is lost, must not come back as if nothing had happened.
		MaintenanceOptions: &gen.InstanceMaintenanceOptionsRequest{AutoRecovery: new("disabled")},
		TagSpecifications: []*gen.TagSpecification{{
			ResourceType: new("instance"),
			Tags: []*gen.Tag{
				{Key: new("Name"), Value: new("self-test-" + string(who))},
				{Key: new(model.RebalanceTag), Value: new("off")},
			},
		}},
	}, nil
}

// typeFor returns the instance type of a role. For dedicated cores, it is the smallest type that the operator has defined.
func (a *attempt) typeFor(who role, h *model.Host) (string, error) {
	if who != dedicatedGuest {
		return smallTypes[h.Arch], nil
	}

	if name := a.DedicatedType(h.Arch); name != "" {
		return name, nil
	}
	return "", skipped("the host has dedicated cores, but no instance type uses them")
}

// imageFor registers the test guest for a role, unless the account has that image already.
func (a *attempt) imageFor(who role, h *model.Host) (string, error) {
	image := Image{
		Guest: a.Request.Guests[h.Arch],
		Owner: model.Owned{Account: a.Account, Region: h.Region},
		Name:  "self-test-" + h.Arch,
		Arch:  h.Arch,
	}
	if who == uefiGuest {
		image.Name += "-tpm"
		image.TPM = true
	}
	return a.RegisterImage(a.run.Tx, image)
}

// confineTo makes the account's next launches and starts go to one host.
func (a *attempt) confineTo(host string) error {
	account := *store.Accounts.Get(a.state, a.Account)
	account.TestedHost = host
	return store.Accounts.Put(a.run.Tx, &account)
}

// explainRefusal interprets the scheduler's refusal of a host. A full host does not count as faulty.
func (a *attempt) explainRefusal(err error, h *model.Host) error {
	switch {
	case !apierr.Is(err, "InsufficientInstanceCapacity"):
		return err
	case !h.Up:
		return notYet(h.Name + " is down")
	case a.hasEndingGuests():
		return notYet("an earlier guest has not ended")
	case h.Unready != "":
		return fmt.Errorf("%s cannot start guests: %s", h.Name, h.Unready)
	case h.Cordoned || h.Draining:
		return skipped(h.Name + " is cordoned")
	}
	return skipped(fmt.Sprintf("%s has no capacity for the test's guests; see `mica host show %[1]s`", h.Name))
}

func (s scene) hasEndingGuests() bool {
	for i := range store.InstancesByAccount.All(s.state, s.Account) {
		if lifecycle.State(s.state, i) == model.StateShuttingDown {
			return true
		}
	}
	return false
}

func awaitRunning(who role) action {
	do := func(a *attempt) error {
		_, err := a.runningGuest(who)
		return err
	}
	return action{title: "starting the guest", do: do}
}

func terminate(who role) action {
	do := func(a *attempt) error {
		if i := a.guest(who); i != nil {
			// Forcing it spares the test a guest that ignores its power button.
			in := &gen.TerminateInstancesRequest{InstanceIds: []string{i.ID}, SkipOsShutdown: new(true)}
			if _, err := a.callIn(i.Region, "TerminateInstances", in); err != nil {
				return err
			}
		}
		delete(a.Section.Guests, who)
		return nil
	}
	return action{title: "terminating a guest", do: do}
}

func terminateAll(a *attempt) error {
	for _, who := range slices.Sorted(maps.Keys(a.Section.Guests)) {
		if err := terminate(who).do(a); err != nil {
			return err
		}
	}
	return nil
}

var awaitTermination = action{title: "terminating the guests", do: func(a *attempt) error {
	for _, id := range a.Section.Launched {
		if i := store.Instances.Get(a.state, id); i != nil && lifecycle.State(a.state, i) != model.StateTerminated {
			return notYet(id + " has not ended")
		}
	}
	return nil
}}

var requireFirmware = action{title: "looking for the firmware", do: func(a *attempt) error {
	switch h := a.host(firstHost); {
	case !slices.Contains(h.Firmware, model.FirmwareUEFI):
		return fmt.Errorf("%s has no UEFI firmware; install the package ovmf, or qemu-efi-aarch64 on arm64", h.Name)
	case !slices.Contains(h.Firmware, model.FirmwareTPM):
		return fmt.Errorf("%s has no TPM emulator; install the packages swtpm and swtpm-tools", h.Name)
	}
	return nil
}}

var noteBootTime = action{title: "booting the guest", do: func(a *attempt) error {
	a.addFigure("boot", a.run.Now().Sub(a.At.CheckBegan).Round(100*time.Millisecond).Seconds(), "s")

	h := a.host(firstHost)
	firmware, accel := "a BIOS", "KVM"
	if h.Arch == "arm64" {
		firmware = "UEFI"
	}
	if h.Accel != "kvm" {
		accel = "emulation instead of KVM"
	}
	a.result.Detail = fmt.Sprintf("with %s and %s", firmware, accel)
	return nil
}}
