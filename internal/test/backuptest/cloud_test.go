package backuptest

import (
	"encoding/base64"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/backup"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/internal/test/guestimg"
	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// The operator's keys in tests, and where the tests' cloud says it is.
const (
	accessKey = "AKIAMICATESTMICATEST"
	secretKey = "mica/test/secret/mica/test/secret/mica00"
	region    = "eu-central-1"
	zoneA     = region + "a"
	zoneB     = region + "b"
)

var web = &http.Client{Timeout: patience, Transport: &http.Transport{DisableKeepAlives: true}}

var member = harness.Member

func (m *machine) client() *client.Client {
	return harness.Client(web, "http://"+m.api(), region, accessKey, secretKey)
}

// ec2 makes a call that must succeed.
func (m *machine) ec2(action string, params ...string) string {
	m.t.Helper()
	response, err := harness.Call(m.t.Context(), m.client(), action, params...)
	if err != nil {
		m.t.Fatalf("%v on %s: %v", params, m.name, err)
	}
	return response
}

// until repeats a call until its answer has a text.
func (m *machine) until(text, action string, params ...string) {
	m.t.Helper()
	testkit.Wait(m.t, patience, fmt.Sprint(text, " in ", action, params), func() bool {
		out := m.ec2(action, params...)
		if strings.Contains(out, ">error<") || (strings.Contains(out, ">terminated<") && text != ">terminated<") {
			m.t.Fatal(out)
		}
		return strings.Contains(out, text)
	})
}

func (m *machine) describe(instance string) harness.Instance {
	m.t.Helper()
	all, err := harness.Describe(m.t.Context(), m.client(), instance)
	require.NoError(m.t, err)
	return all[0]
}

func (m *machine) wantState(instance, want string) {
	m.t.Helper()
	if got := m.describe(instance); got.State != want {
		m.t.Fatalf("%s is %s, want %s: %s", instance, got.State, want, got.Reason)
	}
}

// volumesOf returns an instance's volumes by their device names.
func (m *machine) volumesOf(instance string) map[string]string {
	m.t.Helper()
	out := map[string]string{}
	for _, d := range m.describe(instance).Disks {
		out[d.Device] = d.Volume
	}
	return out
}

// importTiny imports the tiny guest, and opens the port of its shell.
func (m *machine) importTiny(flags ...string) string {
	m.t.Helper()
	m.ec2("AuthorizeSecurityGroupIngress", "GroupName", "default", "IpProtocol", "tcp", "FromPort", "2323", "ToPort", "2323", "CidrIp", "0.0.0.0/0")
	return m.mica(append([]string{"image", "import", guestimg.Tiny(m.t), "--name", "tiny", "--root-size", "1"}, flags...)...)
}

// launch starts an instance that gives a shell to whoever connects.
func (m *machine) launch(image, zone string, params ...string) string {
	m.t.Helper()
	shell := base64.StdEncoding.EncodeToString([]byte("#!/bin/sh\nnc -ll -p 2323 -e /bin/sh &\n"))
	return member(m.ec2("RunInstances", append(params, "ImageId", image, "InstanceType", "t3.nano", "MinCount", "1", "MaxCount", "1",
		"Placement.AvailabilityZone", zone, "UserData", shell)...), "instanceId")
}

// twoDisks are the parameters of a launch with a plain volume as /dev/sdf and an encrypted volume as /dev/sdg.
var twoDisks = []string{
	"BlockDeviceMapping.1.DeviceName", "/dev/sdf", "BlockDeviceMapping.1.Ebs.VolumeSize", "1",
	"BlockDeviceMapping.2.DeviceName", "/dev/sdg", "BlockDeviceMapping.2.Ebs.VolumeSize", "1", "BlockDeviceMapping.2.Ebs.Encrypted", "true",
}

func (m *machine) stop(instance string) {
	m.t.Helper()
	m.until("<name>running<", "DescribeInstances", "InstanceId.1", instance)
	m.ec2("StopInstances", "InstanceId.1", instance, "Force", "true")
	m.until("<name>stopped<", "DescribeInstances", "InstanceId.1", instance)
}

// guest runs a command in an instance as soon as it answers. There, `disk VOLUME` waits for a disk and prints its device.
func (m *machine) guest(instance, command string) string {
	m.t.Helper()
	var c net.Conn
	testkit.Wait(m.t, patience, "the shell of "+instance, func() bool {
		if state := m.describe(instance).State; state != "pending" && state != "running" {
			m.wantState(instance, "running")
		}
		if address := m.describe(instance).Public; address != "" {
			c, _ = net.DialTimeout("tcp", address+":2323", time.Second)
		}
		return c != nil
	})
	defer c.Close()
	require.NoError(m.t, c.SetDeadline(time.Now().Add(patience)))
	const disk = `disk() { until d=/dev/$(grep -l "^${1/-/}" /sys/block/*/serial | cut -d/ -f4); [ -b $d ]; do usleep 50000; done; echo $d; }`
	fmt.Fprintf(c, "%s; { %s; } 2>&1; exit\n", disk, command)
	out, err := io.ReadAll(c)
	if err != nil {
		m.t.Fatalf("%s in %s: %v", command, instance, err)
	}
	return strings.TrimSpace(string(out))
}

// sums are the checksums of an instance's volumes by their device names, as its guest reads them.
type sums map[string]string

// The guest writes and reads 2 MiB at each of these offsets in MiB, which are behind the tiny image's partitions.
const offsets = "100 1022"

var isSum = regexp.MustCompile(`^[0-9a-f]{32}  -$`)

// sums has the guest read its volumes, past its page cache.
func (m *machine) sums(instance string) sums {
	m.t.Helper()
	out := sums{}
	for device, volume := range m.volumesOf(instance) {
		out[device] = m.guest(instance, "d=$(disk "+volume+"); for at in "+offsets+"; do dd if=$d bs=1M skip=$at count=2 iflag=direct status=none; done | md5sum")
		if !isSum.MatchString(out[device]) {
			m.t.Fatalf("reading %s in %s: %s", volume, instance, out[device])
		}
	}
	return out
}

// scribble has the guest write random data to all its volumes, and returns their new checksums.
func (m *machine) scribble(instance string) sums {
	m.t.Helper()
	before := m.sums(instance)
	for _, volume := range m.volumesOf(instance) {
		const write = "dd if=/dev/urandom of=$d bs=1M seek=$at count=2 iflag=fullblock conv=fsync,notrunc status=none"
		if out := m.guest(instance, "d=$(disk "+volume+"); for at in "+offsets+"; do "+write+"; done"); out != "" {
			m.t.Fatalf("writing to %s in %s: %s", volume, instance, out)
		}
	}
	after := m.sums(instance)
	for device, sum := range after {
		if sum == before[device] {
			m.t.Fatalf("writing did not change %s of %s", device, instance)
		}
	}
	return after
}

func (m *machine) wantSums(instance string, want sums) {
	m.t.Helper()
	if got := m.sums(instance); fmt.Sprint(got) != fmt.Sprint(want) {
		m.t.Errorf("%s has %v, want %v", instance, got, want)
	}
}

// find returns the first match of a pattern in a command's output.
func (m *machine) find(pattern, out string) string {
	m.t.Helper()
	found := regexp.MustCompile(pattern).FindString(out)
	if found == "" {
		m.t.Fatalf("the output lacks %q:\n%s", pattern, out)
	}
	return found
}

// backupsOn turns backups on and returns the key. Unless the flags say otherwise, the schedule makes no backup during a test.
func (m *machine) backupsOn(place string, flags ...string) string {
	m.t.Helper()
	later := time.Now().UTC().Add(12 * time.Hour).Format("15:04")
	return m.find(`[A-Z2-7]{52}`, m.mica(append([]string{"backup", "on", place, "--at", later}, flags...)...))
}

// backUp makes a complete backup and returns its id.
func (m *machine) backUp() string {
	m.t.Helper()
	return m.find(`backup-[0-9a-f]+`, m.mica("backup", "now"))
}

// list returns what `mica backup list` says, and checks that its exit status tells whether there are problems.
func (m *machine) list() (s backup.Status) {
	m.t.Helper()
	out, err := m.try("backup", "list", "--json")
	if json.Unmarshal([]byte(out), &s) != nil || (err != nil) != (len(s.Problems) > 0) {
		m.t.Fatalf("mica backup list: %v\n%s", err, out)
	}
	return s
}

// restore starts the one command that restores a cloud.
func (m *machine) restore(place, key string, flags ...string) *process {
	m.t.Helper()
	return m.start(slices.Concat([]string{"backup", "restore", place, "--key", key, "--up"}, m.hostFlags(), flags)...)
}
