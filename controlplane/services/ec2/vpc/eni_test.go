package vpc

import (
	"strings"
	"testing"
)

func TestToInterface(t *testing.T) {
	w := newWorld(t)
	free := w.eni(w.Subnet("eu-central-1b"), "")
	used := w.eni(w.Subnet("eu-central-1a"), "i-0123456789abcdef0")
	got := toInterface(w.DB.Stale(), free)
	if *got.Status != "available" || got.Attachment != nil || got.Association != nil || len(got.PrivateIpAddresses) != 1 || !*got.PrivateIpAddresses[0].Primary || *got.Groups[0].GroupName != "default" || *got.AvailabilityZone != "eu-central-1b" {
		t.Errorf("%+v", got)
	}
	got = toInterface(w.DB.Stale(), used)
	if *got.Status != "in-use" || *got.Attachment.InstanceId != "i-0123456789abcdef0" || *got.Attachment.Status != "attaching" || !strings.HasPrefix(*got.Attachment.AttachmentId, "eni-attach-") {
		t.Errorf("%+v", got)
	}
	ip := used.PrivateIP.String()
	name := "ip-" + strings.ReplaceAll(ip, ".", "-") + ".eu-central-1.compute.internal"
	if *got.PrivateDnsName != name || *got.PrivateIpAddress != ip {
		t.Errorf("%s is %s", *got.PrivateIpAddress, *got.PrivateDnsName)
	}
	inst := ToInstanceInterface(w.DB.Stale(), used)
	if *inst.NetworkInterfaceId != used.ID || *inst.MacAddress != used.MAC || *inst.PrivateDnsName != name || inst.Association != nil || !*inst.Attachment.DeleteOnTermination || *inst.Attachment.DeviceIndex != 0 {
		t.Errorf("%+v", inst)
	}
}
