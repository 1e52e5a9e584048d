package labtest

import (
	"encoding/base64"
	"errors"
	"net"
	"strings"
	"testing"
	"time"

	"golang.org/x/crypto/ssh"

	"github.com/micacloud/mica/internal/test/guestimg"
	"github.com/micacloud/mica/internal/test/testkit"
)

// hostKey waits until the only instance's SSH server answers, and returns its key's fingerprint.
func (c *cluster) hostKey(t *testing.T) (fingerprint string) {
	t.Helper()
	config := &ssh.ClientConfig{Timeout: 10 * time.Second, HostKeyCallback: func(_ string, _ net.Addr, key ssh.PublicKey) error {
		fingerprint = ssh.FingerprintSHA256(key)
		return errors.New("the key is enough")
	}}
	testkit.Wait(t, 3*deadline, "SSH", func() bool {
		if address := member(c.ask(t, "DescribeInstances"), "ipAddress"); address != "" {
			_, _ = ssh.Dial("tcp", address+":22", config) // it always fails
		}
		return fingerprint != ""
	})
	return fingerprint
}

// A recovered instance has a new ID, which must not make cloud-init treat the machine as new.
//
//testrun:takes 6m
//testrun:covers controlplane/site/recovery/launch.go
func TestDebianKeepsItsIdentityAtAnotherSite(t *testing.T) {
	testkit.Long(t, testkit.GroupSites)
	home, office := twoSites(t)
	subnet, group := home.shopNetwork(t)
	home.ask(t, "AuthorizeSecurityGroupIngress", "GroupId", group, "IpProtocol", "tcp", "FromPort", "22", "ToPort", "22", "CidrIp", "0.0.0.0/0")
	const userData, ran = "#!/bin/sh\nsync; echo user-data-$((6*7)) > /dev/ttyS0\n", "user-data-42"
	id := member(home.ask(t, "RunInstances", "ImageId", home.importFile(t, guestimg.Debian(t), "--name", "debian"), "InstanceType", "t3.micro",
		"MinCount", "1", "MaxCount", "1", "ClientToken", "debian", "SubnetId", subnet, "SecurityGroupId.1", group,
		"UserData", base64.StdEncoding.EncodeToString([]byte(userData))), "instanceId")
	want := home.hostKey(t)
	testkit.Wait(t, deadline, "the user data", func() bool { return strings.Contains(home.console(t, id), ran) })

	home.run(t, "backup", "on", home.backupPlace())
	home.run(t, "site", "add", "office", "--token", office.save(t, "site", "invite", "home", "--storage", "10G"))
	home.run(t, "site", "copy", "office")
	key := home.save(t, "site", "key")
	home.burn(t)

	office.run(t, "site", "recover", "home", "--key", key, "--yes")
	if got := office.hostKey(t); got != want {
		t.Errorf("the host key is %s, want %s", got, want)
	}
	id = member(office.ask(t, "DescribeInstances"), "instanceId")
	testkit.Wait(t, deadline, "the login prompt", func() bool { return strings.Contains(office.console(t, id), " login:") })
	if console := office.console(t, id); strings.Contains(console, ran) || strings.Contains(console, "Cloud-init v.") {
		t.Errorf("cloud-init has run again:\n%s", console)
	}
}
