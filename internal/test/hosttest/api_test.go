package hosttest

import (
	"encoding/xml"
	"net/http"
	"testing"

	"github.com/micacloud/mica/controlplane/api/auth"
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

// ec2 calls an EC2 action and decodes the response into out, which may be nil. params are names and values in turn.
func (h *host) ec2(t *testing.T, out any, action string, params ...string) {
	t.Helper()
	h.call(t, "ec2", harness.Form(action, "2016-11-15", params...), out)
}

// elb is like ec2, for Elastic Load Balancing.
func (h *host) elb(t *testing.T, out any, action string, params ...string) {
	t.Helper()
	h.call(t, "elasticloadbalancing", harness.Form(action, "2015-12-01", params...), out)
}

func (h *host) call(t *testing.T, service string, form map[string][]string, out any) {
	t.Helper()
	signer := auth.Signer{AccessKey: accessKey, Secret: secretKey, Region: region, Service: service}
	status, body, err := harness.Call(t.Context(), h.client(), signer, endpoint, form)
	if err != nil || status != http.StatusOK {
		t.Fatalf("%s: status %d, error %v\n%s", form["Action"][0], status, err, body)
	}
	if out != nil {
		check(t, xml.Unmarshal(body, out))
	}
}

type instance struct {
	State   string `xml:"instanceState>name"`
	Reason  string `xml:"stateReason>message"`
	Public  string `xml:"ipAddress"`
	Subnet  string `xml:"subnetId"`
	VPC     string `xml:"vpcId"`
	Cores   int    `xml:"cpuOptions>coreCount"`
	Threads int    `xml:"cpuOptions>threadsPerCore"`
}

// instance describes the test's only instance.
func (h *host) instance(t *testing.T) instance {
	t.Helper()
	var out struct {
		Instance instance `xml:"reservationSet>item>instancesSet>item"`
	}
	h.ec2(t, &out, "DescribeInstances", "InstanceId.1", h.Instance)
	return out.Instance
}

// awaitState waits until the instance is in a state. It fails early if the instance has stopped or terminated instead.
func (h *host) awaitState(t *testing.T, state string) (i instance) {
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
	var out struct {
		ID string `xml:"volumeId"`
	}
	h.ec2(t, &out, "CreateVolume", append(params, "AvailabilityZone", zone)...)
	h.awaitVolume(t, out.ID, "available")
	h.ec2(t, nil, "AttachVolume", "VolumeId", out.ID, "InstanceId", h.Instance, "Device", device)
	return out.ID
}

// awaitVolume waits until a volume or its attachment is in a state.
func (h *host) awaitVolume(t *testing.T, id, state string) {
	t.Helper()
	wait(t, id+" to be "+state, func() bool {
		var out struct {
			Volume     string `xml:"volumeSet>item>status"`
			Attachment string `xml:"volumeSet>item>attachmentSet>item>status"`
		}
		h.ec2(t, &out, "DescribeVolumes", "VolumeId.1", id)
		return out.Volume == state || out.Attachment == state
	})
}

// initialization returns "initializing" while a volume is loading from its snapshot, and "completed" afterwards.
func (h *host) initialization(t *testing.T, id string) string {
	t.Helper()
	var out struct {
		Details []struct {
			Name   string `xml:"name"`
			Status string `xml:"status"`
		} `xml:"volumeStatusSet>item>volumeStatus>details>item"`
	}
	h.ec2(t, &out, "DescribeVolumeStatus", "VolumeId.1", id)
	for _, d := range out.Details {
		if d.Name == "initialization-state" {
			return d.Status
		}
	}
	return ""
}

func (h *host) createSnapshot(t *testing.T, volume string) string {
	t.Helper()
	var out struct {
		ID string `xml:"snapshotId"`
	}
	h.ec2(t, &out, "CreateSnapshot", "VolumeId", volume)
	return out.ID
}

// snapshotState returns the state of a snapshot. It ends the step if the snapshot has failed.
func (h *host) snapshotState(t *testing.T, id string) string {
	t.Helper()
	var out struct {
		State   string `xml:"snapshotSet>item>status"`
		Message string `xml:"snapshotSet>item>statusMessage"`
	}
	h.ec2(t, &out, "DescribeSnapshots", "SnapshotId.1", id)
	if out.State == "error" {
		t.Fatalf("%s failed: %s", id, out.Message)
	}
	return out.State
}

func (h *host) awaitSnapshot(t *testing.T, id string) {
	t.Helper()
	wait(t, id+" to complete", func() bool { return h.snapshotState(t, id) == "completed" })
}
