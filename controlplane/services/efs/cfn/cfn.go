// Package cfn has the CloudFormation providers of EFS.
package cfn

import (
	"cmp"

	"github.com/micacloud/mica/controlplane/services/kit/provider"
)

// Providers are the service's resource types.
var Providers = []*provider.Provider{fileSystem, mountTarget}

const efs = "elasticfilesystem:"

var fileSystem = &provider.Provider{
	Type: "AWS::EFS::FileSystem", Key: "FileSystemId", Ready: awaitAvailable, Lingers: true,
	Filled:   map[string]string{"FileSystemProtection.ReplicationOverwriteProtection": "ENABLED"},
	Tags:     provider.Tags{Property: "FileSystemTags", ARN: provider.ByAttribute("Arn").ARN},
	Rename:   map[string]string{"FileSystemTags": "Tags", "FileSystemPolicy": "Policy", "Arn": "FileSystemArn"},
	Ignored:  []string{"BypassPolicyLockoutSafetyCheck"}, // the policy applies only to NFS clients
	Constant: []string{"KmsKeyId"},                       // it cannot change, and may be an alias
	Create: provider.Op{Action: efs + "CreateFileSystem", Result: "FileSystemId", Edit: func(r *provider.Resource, request provider.Map) {
		request["CreationToken"] = r.GeneratedName(provider.Name{Max: 64})
	}},
	Read:   provider.Op{Action: efs + "DescribeFileSystems", Result: "FileSystems.0"},
	Delete: provider.Op{Action: efs + "DeleteFileSystem"},
	Settings: []provider.Setting{{
		Properties: []string{"ThroughputMode", "ProvisionedThroughputInMibps"}, Defaults: provider.Map{"ThroughputMode": "bursting"},
		Set: provider.Op{Action: efs + "UpdateFileSystem"},
	}, {
		Properties: []string{"FileSystemPolicy"},
		Set:        provider.Op{Action: efs + "PutFileSystemPolicy"},
		Unset:      provider.Op{Action: efs + "DeleteFileSystemPolicy"},
		Get:        provider.Op{Action: efs + "DescribeFileSystemPolicy"},
	}, {
		Properties: []string{"BackupPolicy"}, Defaults: provider.Map{"BackupPolicy": provider.Map{"Status": "DISABLED"}},
		Set: provider.Op{Action: efs + "PutBackupPolicy"},
		Get: provider.Op{Action: efs + "DescribeBackupPolicy"},
	}, {
		Properties: []string{"LifecyclePolicies"}, Defaults: provider.Map{"LifecyclePolicies": []any{}},
		Set: provider.Op{Action: efs + "PutLifecycleConfiguration"},
		Get: provider.Op{Action: efs + "DescribeLifecycleConfiguration"},
	}, {
		Properties: []string{"FileSystemProtection"},
		Set: provider.Op{Func: func(r *provider.Resource, _ provider.Map) {
			status := cmp.Or(r.Props.Text("FileSystemProtection.ReplicationOverwriteProtection"), "ENABLED")
			r.Call(efs+"UpdateFileSystemProtection", provider.Map{"FileSystemId": r.ID, "ReplicationOverwriteProtection": status})
		}},
	}},
}

// awaitAvailable waits only for a new resource, because no update depends on a host.
func awaitAvailable(r *provider.Resource, found provider.Map) {
	switch state := found.Text("LifeCycleState"); {
	case state == "available" || !r.Creating():
	case state == "creating" || state == "updating":
		r.Wait("its state is %s", state)
	default:
		r.Fail("%s did not become available. Its state is %s.", r.ID, state)
	}
}

var mountTarget = &provider.Provider{
	Type: "AWS::EFS::MountTarget", Key: "MountTargetId", Ready: awaitAvailable, Lingers: true,
	DeleteFirst: true, // a file system has one mount target in each zone
	Fixed:       map[string]string{"IpAddressType": "IPV4_ONLY"},
	Create:      provider.Op{Action: efs + "CreateMountTarget", Result: "MountTargetId"},
	Read:        provider.Op{Action: efs + "DescribeMountTargets", Result: "MountTargets.0"},
	Delete:      provider.Op{Action: efs + "DeleteMountTarget"},
	Settings: []provider.Setting{{
		Properties: []string{"SecurityGroups"},
		Set:        provider.Op{Action: efs + "ModifyMountTargetSecurityGroups"},
		Get:        provider.Op{Action: efs + "DescribeMountTargetSecurityGroups"},
	}},
}
