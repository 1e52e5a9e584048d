// Package instanceconnect implements EC2 Instance Connect: SSH keys that give access to a guest or its serial console
// for one minute. A guest's sshd reads the keys from the metadata service.
package instanceconnect

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"regexp"
	"strings"
	"time"

	"golang.org/x/crypto/ssh"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/instanceconnect"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/ec2"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// Life is how long a key is valid. A connection that opened in that time stays open.
const Life = time.Minute

// New returns the service.
func New(*kit.Env) kit.Service {
	return kit.Service{API: instanceconnect.Service, Register: register}
}

func register(r *kit.Registry) {
	wire.Handle(r, wire.Spec{Service: "instanceconnect", Name: "SendSSHPublicKey", Mutates: true, Resource: "instance"}, sendKey)
	wire.Handle(r, wire.Spec{Service: "instanceconnect", Name: "SendSerialConsoleSSHPublicKey", Mutates: true, Resource: "instance"}, sendSerialKey)
	wire.Resources(r, "instanceconnect:SendSSHPublicKey", func(c *action.Call, in *instanceconnect.SendSSHPublicKeyRequest) []wire.Resource {
		return []wire.Resource{instance(c, *in.InstanceId).With("ec2:osuser", *in.InstanceOSUser)}
	})
	wire.Resources(r, "instanceconnect:SendSerialConsoleSSHPublicKey", func(c *action.Call, in *instanceconnect.SendSerialConsoleSSHPublicKeyRequest) []wire.Resource {
		return []wire.Resource{instance(c, *in.InstanceId)}
	})
}

// instance returns what policies see of an instance, even if it does not exist.
func instance(c *action.Call, id string) wire.Resource {
	about, ok := ec2.ResourceNamed(c, id)
	if !ok {
		about.ARN = c.ARN("ec2", "instance/"+id)
	}
	return about
}

// osUser matches the user names that the service accepts: Linux names and directory service names.
var osUser = regexp.MustCompile(`^[A-Za-z0-9_][A-Za-z0-9@._-]{0,30}[A-Za-z0-9$_-]?$`)

func sendKey(c *action.Call, in *instanceconnect.SendSSHPublicKeyRequest) (*instanceconnect.SendSSHPublicKeyResponse, error) {
	if !osUser.MatchString(*in.InstanceOSUser) || strings.Trim(*in.InstanceOSUser, "0123456789") == "" {
		return nil, invalid("InstanceOSUser is not a valid user name. " +
			"It must consist of up to 32 letters, digits and the characters @._- and must not be all digits.")
	}
	i, err := running(c, *in.InstanceId)
	if err != nil {
		return nil, err
	}
	if in.AvailabilityZone != nil && *in.AvailabilityZone != i.Zone {
		return nil, invalid("Instance %s is in Availability Zone %s, not %s.", i.ID, i.Zone, *in.AvailabilityZone)
	}
	return &instanceconnect.SendSSHPublicKeyResponse{RequestId: &c.RequestID, Success: new(true)}, send(c, i, *in.InstanceOSUser, *in.SSHPublicKey)
}

func sendSerialKey(c *action.Call, in *instanceconnect.SendSerialConsoleSSHPublicKeyRequest) (*instanceconnect.SendSerialConsoleSSHPublicKeyResponse, error) {
	if !store.Accounts.Get(c, c.Account).SerialConsole(c.Region) {
		return nil, apierr.New("SerialConsoleAccessDisabledException",
			"Serial console access is disabled for your account in %s. Enable it with `aws ec2 enable-serial-console-access`.", c.Region)
	}
	i, err := running(c, *in.InstanceId)
	if err != nil {
		return nil, err
	}
	return &instanceconnect.SendSerialConsoleSSHPublicKeyResponse{RequestId: &c.RequestID, Success: new(true)}, send(c, i, "", *in.SSHPublicKey)
}

// running returns one of the caller's instances, if it can accept keys.
func running(c *action.Call, id string) (*model.Instance, error) {
	i := store.Instances.Get(c, id)
	if i == nil || i.Account != c.Account || i.Region != c.Region {
		return nil, apierr.New("EC2InstanceNotFoundException", "Instance %s does not exist in %s.", id, c.Region)
	}
	if state := lifecycle.State(c, i).Name; state != "running" {
		return nil, apierr.New("EC2InstanceStateInvalidException", "Instance %s is %s. You can connect only to a running instance.", i.ID, state)
	}
	return i, nil
}

// send stores a key, and deletes the expired keys.
func send(c *action.Call, i *model.Instance, user, key string) error {
	if !c.Knows(schema.InstanceConnect) {
		return store.ErrUpgrading
	}
	pub, _, _, rest, err := ssh.ParseAuthorizedKey([]byte(key))
	if err != nil || len(bytes.TrimSpace(rest)) > 0 || (pub.Type() != ssh.KeyAlgoRSA && pub.Type() != ssh.KeyAlgoED25519) {
		return invalid("SSHPublicKey is not a valid OpenSSH public key. Expected one line that starts with ssh-ed25519 or ssh-rsa.")
	}
	for old := range store.ConnectKeys.List(c) {
		if !c.Now().Before(old.Ends) {
			if err := store.ConnectKeys.Delete(c.Tx, old.ID); err != nil {
				return err
			}
		}
	}
	sum := sha256.Sum256(pub.Marshal())
	return store.ConnectKeys.Put(c.Tx, &model.ConnectKey{
		ID: store.Key(i.ID, user, hex.EncodeToString(sum[:8])), Instance: i.ID, User: user, Line: strings.TrimSpace(string(ssh.MarshalAuthorizedKey(pub))),
		By: c.Actor, Request: c.RequestID, Ends: c.Now().Add(Life),
	})
}

func invalid(format string, args ...any) error {
	return apierr.New("InvalidArgsException", format, args...)
}
