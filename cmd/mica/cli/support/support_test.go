package support

import (
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/micacloud/mica/cmd/mica/settings"
)

func TestLogLines(t *testing.T) {
	const (
		start    = "time=2027-01-04T14:00:00.000Z level=WARN msg=failed "
		instance = "i-0123456789abcdef0"
		journal  = "2027-01-04T14:41:42+00:00 host mica[1803]: "
	)

	for line, want := range map[string]string{
		// These must stay readable.
		start + "instance_id=" + instance + " took=1.5s tries=3":                                 "",
		start + `err="open /var/lib/mica/volumes/vol-0123456789abcdef0.qcow2: no such file"`:     "",
		start + `err="start ` + instance + `/3: InsufficientInstanceCapacity"`:                   "",
		journal + "mica.service: Main process exited, code=exited, status=1/FAILURE":             "",
		"github.com/micacloud/mica/hostagent/agent.(*Agent).run(0xc000123456, {0x1, 0x2})":       "",
		`{"time":"2027-01-04T14:00:00.000Z","level":"WARN","msg":"failed","new":"s3cret","n":2}`: start + "n=2 new=(omitted)",

		start + `endpoint=s3cret note="a err=s3cret"`:                          start + "endpoint=(omitted) note=(omitted)",
		start + `err="Post \"https://u:s3cret@hooks.example/T0/s3cret\": EOF"`: start + `err="Post \"https://hooks.example/(omitted)\": EOF"`,
		start + `err="get https://bucket.example?X-Amz-Signature=s3cret"`:      start + `err="get https://bucket.example/(omitted)"`,
		start + `err="smtps://user:12/s3cret@mail.example refused"`:            start + `err="smtps://(omitted) refused"`,
		start + `err="bad key wJalrXUtnFEMI/K7MDENG/bPxRfiCYEXAMPLEKEY"`:       start + `err="bad key (omitted)"`,
		journal + `mica: token "s3cret": invalid`:                              journal + `mica: token "(omitted)": invalid`,
		journal + "a hook printed s3cret":                                      journal + "(omitted)",
	} {
		if want == "" {
			want = line
		}
		if got := strings.TrimSpace(filterLines(line, filterRecord)); got != want {
			t.Errorf("%s\n got %s\nwant %s", line, got, want)
		}
	}
}

func TestURLsInJSON(t *testing.T) {
	var b bundle
	b.addJSON("x", []string{`cannot read "s3://bucket/prefix?a=b&key=s3cret"`, "https://host:8443"})

	if want := "[\n  \"cannot read \\\"s3://bucket/(omitted)\\\"\",\n  \"https://host:8443\"\n]\n"; b.files[0].text != want {
		t.Errorf("got %s", b.files[0].text)
	}
}

func TestMachineFilesWithCredentials(t *testing.T) {
	root := fstest.MapFS{
		"proc/cmdline":                      {Data: []byte("root=/dev/vda intel_iommu=on systemd.set_credential=passwd:s3cret")},
		"proc/cpuinfo":                      {Data: []byte("flags\t: fsrm svm\nSerial\t: s3cret\n")},
		"proc/self/mounts":                  {Data: []byte("/dev/sda1 /srv btrfs rw,compress=zstd:3 0 0\ns3cret@10.0.0.1:/ /mnt ceph rw,secret=s3cret 0 0\n")},
		"var/log/libvirt/qemu/mica-i-2.log": {},
		"var/log/libvirt/qemu/mica-i-1.log": {Data: []byte(`-object '{"qom-type":"secret","data":"s3cret"}' \` + "\n" +
			"2027-01-04T14:00:00.000000Z qemu-system-x86_64: failed to resize memfd\n")},
	}

	var b bundle
	addGuestLogs(&b, root, "mica", fstest.MapFS{"i-1/console.log": {}})
	if len(b.files) != 1 {
		t.Fatalf("want only the log of this cloud's guest: %v", b.files)
	}
	got := describeMachine(root) + describeFileSystems(root) + b.files[0].text

	for _, want := range []string{"intel_iommu=on", "fsrm svm", "/dev/sda1 /srv btrfs rw,compress=zstd:3", "- /mnt ceph rw", "resize memfd"} {
		if !strings.Contains(got, want) || strings.Contains(got, "s3cret") {
			t.Errorf("want %q and no secret in:\n%s", want, got)
		}
	}
}

func TestShownSettingsExist(t *testing.T) {
	var all []string
	for name := range new(settings.Config).Fields() {
		all = append(all, name)
	}

	for _, name := range shownSettings {
		if !slices.Contains(all, name) {
			t.Errorf("there is no setting %s", name)
		}
	}
}
