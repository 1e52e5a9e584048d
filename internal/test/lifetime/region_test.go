package lifetime

import (
	"fmt"
	"net/http"
	"path"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen/backup"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/controlplane/services/ec2"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// TestImageOutlivesItsRegion copies an image to a second region, and launches it there after the first has lost its only host.
func TestImageOutlivesItsRegion(t *testing.T) {
	testkit.NeedRoot(t)
	for _, launch := range []string{"launch a", "launch a encrypted"} {
		script, err := Parse(launch + "\nwrite a\nimage a s")
		require.NoError(t, err)
		out := simulate(t, 1, 1, func(o *Owner) error {
			if err := o.PlayWhole(script); err != nil {
				return err
			}
			return launchInOtherRegion(o, o.snapshots["s"])
		})
		if out.err != nil {
			out.report(t, 1)
		}
	}
}

// addOtherRegion starts the host of the second region, and returns a client for that region.
func addOtherRegion(o *Owner) *client.Client {
	c := o.w.(*cloud)
	c.hosts["far"] = &host{c: c, name: "far", region: otherRegion}
	c.Install("far", false)
	o.awaitHost("far", "ready", o.isReady)
	o.must(c.server.process().node.Update(o.ctx, store.Meta{Action: "test"}, func(tx *store.Tx) error {
		return ec2.EnsureAccountNetwork(tx, account, otherRegion, []string{otherRegion + "a"})
	}))

	return &client.Client{Send: func(r *http.Request, service string, body []byte) (*http.Response, error) {
		r.Header.Set(headerRegion, otherRegion)
		return c.Send(r, service, body)
	}}
}

// member calls an action of EC2, and returns the first member of the response that has a name.
func member(o *Owner, api *client.Client, name, action string, params ...string) string {
	out, err := harness.Call(o.ctx, api, action, params...)
	o.must(err)
	return harness.Member(out, name)
}

// awaitRootOf waits until an instance runs with the root disk of a snapshot.
func awaitRootOf(o *Owner, api *client.Client, id string, s *snapshot) {
	o.await(func() string {
		got, _, err := o.w.Read(id, member(o, api, "volumeId", "DescribeInstances", "InstanceId.1", id), true)
		if want := s.disks[rootDevice].Content; err != nil || got != want {
			return fmt.Sprintf("the guest has %q instead of %q (%v)", got, want, err)
		}
		return ""
	})
}

func launchInOtherRegion(o *Owner, s *snapshot) (err error) {
	defer o.catch(&err)
	api := addOtherRegion(o)

	image := member(o, api, "imageId", "CopyImage", "SourceRegion", region, "SourceImageId", s.id, "Name", "far")
	o.await(func() string {
		return strings.TrimPrefix(member(o, api, "imageState", "DescribeImages", "ImageId.1", image), "available")
	})
	o.w.Wipe("h1")

	id := member(o, api, "instanceId", "RunInstances", "ImageId", image, "InstanceType", "t3.nano", "MinCount", "1", "MaxCount", "1")
	awaitRootOf(o, api, id, s)
	return nil
}

// TestRecoveryPointOutlivesItsRegion copies a backup into a vault of a second region, and restores it there after the original and
// all hosts of the first region are gone.
func TestRecoveryPointOutlivesItsRegion(t *testing.T) {
	testkit.NeedRoot(t)
	for _, launch := range []string{"launch a encrypted", "launch a uefi"} {
		script, err := Parse(launch + "\nwrite a\ncopy-to-peers\nrecovery-point a s")
		require.NoError(t, err)
		out := simulate(t, 1, 2, func(o *Owner) error {
			if err := o.PlayWhole(script); err != nil {
				return err
			}
			return restoreInOtherRegion(o, o.snapshots["s"])
		})
		if out.err != nil {
			out.report(t, 1)
		}
	}
}

func restoreInOtherRegion(o *Owner, s *snapshot) (err error) {
	defer o.catch(&err)
	api := addOtherRegion(o)
	vault, err := client.Do(o.ctx, api, &backup.CreateBackupVaultInput{BackupVaultName: new("far")})
	o.must(err)

	point, _ := o.awaitCopy(&backup.StartCopyJobInput{
		RecoveryPointArn: &s.point, SourceBackupVaultName: new(backupVault),
		DestinationBackupVaultArn: vault.BackupVaultArn, IamRoleArn: o.recoveryRequest("ec2", "").IamRoleArn,
	})
	o.deletePoint(s.point)
	o.w.Wipe("h1")
	o.w.Wipe("h2")

	subnet := member(o, api, "subnetId", "DescribeSubnets")
	started, err := client.Do(o.ctx, api, &backup.StartRestoreJobInput{RecoveryPointArn: &point, Metadata: map[string]string{"SubnetId": subnet}})
	o.must(err)
	job, err := client.Do(o.ctx, api, &backup.DescribeRestoreJobInput{RestoreJobId: started.RestoreJobId})
	o.must(err)

	id := path.Base(*job.CreatedResourceArn)
	awaitRootOf(o, api, id, s)
	firmware, err := o.w.Firmware(id)
	if want := s.disks[rootDevice].variable; err == nil && (firmware.TPM != s.tpm || firmware.Variable != want) {
		return fmt.Errorf("the guest has %+v instead of the TPM %q and the variable %q", firmware, s.tpm, want)
	}
	return err
}
