package instance

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
)

func TestDefaultType(t *testing.T) {
	const burstable = "<instanceTypeSet><item><instanceType>t2.micro</instanceType><burstablePerformanceSupported>true" +
		"</burstablePerformanceSupported></item></instanceTypeSet>"
	const custom = "<instanceTypeSet><item><processorInfo><supportedArchitectures><item>x86_64</item>" +
		"</supportedArchitectures></processorInfo></item></instanceTypeSet>"
	const running = "<instancesSet><item><instanceId>i-0000000000000000a</instanceId><instanceState><name>running</name></instanceState></item></instancesSet>"
	for _, c := range []struct {
		reason, needs, denied string
		types                 []string
		want                  string
	}{
		{"t2.micro is limited to 64 Mbit/s", "", "", []string{burstable, custom}, "custom.1cpu-1gib"},
		{"custom types are turned off", "", "", []string{burstable, ""}, "t2.micro"},
		{"a policy allows only some types", "", "custom.1cpu-1gib", []string{burstable, custom}, "t2.micro"},
		{"the image needs more memory", "memory=2G", "", nil, "custom.1cpu-2gib"},
	} {
		ec2 := &scriptedEC2{responses: map[string][]string{
			"DescribeImages": {"<imagesSet><item><imageId>ami-1</imageId><architecture>x86_64</architecture><imageState>available</imageState>" +
				"<tagSet><item><key>mica:requirements</key><value>" + c.needs + "</value></item></tagSet></item></imagesSet>"},
			"DescribeInstanceTypes": c.types, "CreateSecurityGroup": {"<groupId>sg-1</groupId>"}, "RunInstances": {running},
			"DescribeInstances": {"", "<reservationSet><item>" + running + "</item></reservationSet>"},
		}}
		err := runAgainst(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if r.FormValue("Action") == "RunInstances" && r.FormValue("InstanceType") == c.denied {
				w.WriteHeader(http.StatusForbidden)
				fmt.Fprint(w, "<Response><Errors><Error><Code>UnauthorizedOperation</Code></Error></Errors></Response>")
				return
			}
			ec2.ServeHTTP(w, r)
		}), "launch", "ami-1", "web")
		if got := ec2.launch.Get("InstanceType"); err != nil || got != c.want {
			t.Errorf("%s: launched %q (%v), want %s", c.reason, got, err, c.want)
		}
	}
}

func TestWindowsGetsASizeThatItBootsWith(t *testing.T) {
	const running = "<instancesSet><item><instanceId>i-0000000000000000a</instanceId><instanceState><name>running</name></instanceState></item></instancesSet>"
	for _, c := range []struct {
		flags, imageGiB, needs string
		wantType, wantGiB      string
	}{
		{"", "8", "", "custom.2cpu-4gib", "64"},
		{"", "100", "", "custom.2cpu-4gib", ""},
		{"", "8", "memory=8G disk=80G", "custom.2cpu-8gib", "80"},
		{"--cpus 8", "8", "", "custom.8cpu-8gib", "64"},
		{"--cpus 1 --memory 2G --disk 32G", "8", "", "custom.1cpu-2gib", "32"},
		{"--type t3.small", "8", "", "t3.small", "64"},
	} {
		ec2 := &scriptedEC2{responses: map[string][]string{
			"DescribeImages": {"<imagesSet><item><imageId>ami-1</imageId><architecture>x86_64</architecture><imageState>available</imageState>" +
				"<platform>windows</platform><rootDeviceName>/dev/sda1</rootDeviceName>" +
				"<blockDeviceMapping><item><ebs><volumeSize>" + c.imageGiB + "</volumeSize></ebs></item></blockDeviceMapping>" +
				"<tagSet><item><key>mica:requirements</key><value>" + c.needs + "</value></item></tagSet></item></imagesSet>"},
			"CreateSecurityGroup": {"<groupId>sg-1</groupId>"}, "RunInstances": {running},
			"DescribeInstances": {"", "<reservationSet><item>" + running + "</item></reservationSet>"},
		}}

		err := runAgainst(t, ec2, append([]string{"launch", "ami-1", "desk"}, strings.Fields(c.flags)...)...)
		gotType, gotGiB := ec2.launch.Get("InstanceType"), ec2.launch.Get("BlockDeviceMapping.1.Ebs.VolumeSize")
		if err != nil || gotType != c.wantType || gotGiB != c.wantGiB {
			t.Errorf("%+v: launched %q with %q GiB (%v)", c, gotType, gotGiB, err)
		}
	}
}
