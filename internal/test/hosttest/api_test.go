package hosttest

import (
	"encoding/base64"
	"net/http"
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/internal/base/ptr"
	"github.com/micacloud/mica/internal/test/harness"
)

const (
	region    = "eu-central-1"
	zone      = region + "a"
	accessKey = "AKIAHOSTTESTHOSTTEST"
	secretKey = "hosttest"
	endpoint  = "http://127.0.0.1:8080" // inside the machine
)

// client returns an HTTP client whose connections start inside the machine.
func (h *host) client() *http.Client {
	return &http.Client{Transport: &http.Transport{DialContext: h.dial, DisableKeepAlives: true}, Timeout: patience}
}

func (h *host) api() *client.Client {
	return harness.Client(h.client(), endpoint, region, accessKey, secretKey)
}

// ec2 calls an action that has to succeed, and returns the response's text. params are names and values in turn.
func (h *host) ec2(t *testing.T, action string, params ...string) string {
	t.Helper()
	response, err := harness.Call(t.Context(), h.api(), action, params...)
	check(t, err)
	return response
}

// runInstance launches an instance with the tests' user data.
func (h *host) runInstance(t *testing.T, image string, params ...string) string {
	t.Helper()
	params = append(params, "UserData", base64.StdEncoding.EncodeToString([]byte(userData)))
	launched, err := harness.Launch(t.Context(), h.api(), image, params...)
	check(t, err)
	return launched.Instances[0]
}

// instance describes the test's only instance.
func (h *host) instance(t *testing.T) harness.Instance {
	t.Helper()
	all, err := harness.Describe(t.Context(), h.api(), h.Instance)
	check(t, err)
	return all[0]
}

// awaitState waits until the instance is in a state. It fails early if the instance has stopped or terminated instead.
func (h *host) awaitState(t *testing.T, state string) (i harness.Instance) {
	t.Helper()
	wait(t, "the instance to be "+state, func() bool {
		i = h.instance(t)
		if i.State != state && (i.State == "stopped" || i.State == "terminated") {
			t.Fatalf("the instance is %s, want %s: %s", i.State, state, i.Reason)
		}
		return i.State == state
	})
	return i
}

// createVolume creates a volume and requests its attachment to the instance.
func (h *host) createVolume(t *testing.T, device string, params ...string) string {
	t.Helper()
	id := harness.Member(h.ec2(t, "CreateVolume", append(params, "AvailabilityZone", zone)...), "volumeId")
	h.awaitVolume(t, id, "available")
	h.ec2(t, "AttachVolume", "VolumeId", id, "InstanceId", h.Instance, "Device", device)
	return id
}

// awaitVolume waits until a volume or its attachment is in a state.
func (h *host) awaitVolume(t *testing.T, id, state string) {
	t.Helper()
	wait(t, id+" to be "+state, func() bool {
		v := harness.Must(t, h.api(), &gen.DescribeVolumesRequest{VolumeIds: []string{id}}).Volumes[0]
		return *v.State == state || (len(v.Attachments) > 0 && *v.Attachments[0].State == state)
	})
}

// initialization returns "initializing" while a volume is loading from its snapshot, and "completed" afterwards.
func (h *host) initialization(t *testing.T, id string) string {
	t.Helper()
	out := harness.Must(t, h.api(), &gen.DescribeVolumeStatusRequest{VolumeIds: []string{id}})
	for _, d := range out.VolumeStatuses[0].VolumeStatus.Details {
		if *d.Name == "initialization-state" {
			return *d.Status
		}
	}
	return ""
}

func (h *host) createSnapshot(t *testing.T, volume string) string {
	t.Helper()
	return *harness.Must(t, h.api(), &gen.CreateSnapshotRequest{VolumeId: &volume}).SnapshotId
}

// snapshotState returns the state of a snapshot. It ends the step if the snapshot has failed.
func (h *host) snapshotState(t *testing.T, id string) string {
	t.Helper()
	s := harness.Must(t, h.api(), &gen.DescribeSnapshotsRequest{SnapshotIds: []string{id}}).Snapshots[0]
	if *s.State == "error" {
		t.Fatalf("%s failed: %s", id, ptr.Val(s.StateMessage))
	}
	return *s.State
}

func (h *host) awaitSnapshot(t *testing.T, id string) {
	t.Helper()
	wait(t, id+" to complete", func() bool { return h.snapshotState(t, id) == "completed" })
}
