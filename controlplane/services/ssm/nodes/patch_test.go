package nodes_test

import (
	"testing"

	"github.com/micacloud/mica/controlplane/services/servicetest"
)

// fakeApt has a security update of libssl3 until it is installed, and an ordinary update of tzdata.
const fakeApt = `case "$*" in
*' update') [ ! -e ~/offline ] ;;
*' install '*) for last; do :; done; echo "$last" >~/installed ;;
*)  [ -e ~/installed ] ||
        echo 'Inst libssl3 [3.0.11-1~deb12u1] (3.0.11-1~deb12u2 Debian:12.4/stable, Debian-Security:12/stable-security [amd64])'
    echo 'Inst tzdata [2023c-5] (2023c-5+deb12u1 Debian:12.4/stable [all])' ;;
esac`

func TestPatchingAndInventory(t *testing.T) {
	f := newFleet(t)
	f.launch("a")
	f.program("apt-get", fakeApt)
	f.program("dpkg-query", `printf 'installed tzdata 1 all\nconfig-files gone 1 all\ninstalled libssl3 3 amd64\n'`)
	f.program("shutdown", `echo "$*" >~/rebooted`)
	const patch = `"InstanceIds":["$i"],"DocumentName":"AWS-RunPatchBaseline","Parameters":{"Operation":[%q],"RebootOption":[%q]}`
	for _, step := range []struct{ operation, reboot, count, compliance, installed, rebooted string }{
		{"Scan", "RebootIfNeeded", "MissingCount", "NON_COMPLIANT", "", ""},
		{"Install", "NoReboot", "InstalledPendingRebootCount", "NON_COMPLIANT", "libssl3\n", ""},
		{"Install", "RebootIfNeeded", "InstalledCount", "COMPLIANT", "libssl3\n", "-r +1\n"},
	} {
		f.send(patch, step.operation, step.reboot)
		f.result().Want("Status", "Success").Want("StandardErrorContent", "")
		f.Do(`DescribeInstancePatchStates {"InstanceIds":["$i"]}`).Want("InstancePatchStates.0."+step.count, "1")
		f.Do(`DescribeInstancePatches {"InstanceId":"$i"}`).Want("Patches.#", "1").Want("Patches.0.Title", "libssl3:3.0.11-1~deb12u2")
		f.Do(`ListResourceComplianceSummaries {}`).Want("ResourceComplianceSummaryItems.0.Status", step.compliance)
		f.wantFile("installed", step.installed)
		f.wantFile("rebooted", step.rebooted)
	}
	f.write("offline", "")
	f.send(patch, "Scan", "NoReboot")
	f.result().Want("Status", "Failed")
	f.Do(`DescribeInstancePatchStates {"InstanceIds":["$i"]}`).Want("InstancePatchStates.0.Operation", "Install")
	f.Root(servicetest.Operator, servicetest.Region).Do(`DescribeInstancePatchStates {"InstanceIds":["$i"]}`).Want("InstancePatchStates.#", "0")

	for _, status := range []string{"Success", "Failed"} {
		f.send(`"InstanceIds":["$i"],"DocumentName":"AWS-GatherSoftwareInventory"`)
		f.result().Want("Status", status)
		f.Do(`ListInventoryEntries {"InstanceId":"$i","TypeName":"AWS:Application"}`).Want("Entries.#", "2").Want("Entries.0.Name", "libssl3")
		f.program("dpkg-query", `seq -f 'installed p%g 1 all' 7000`)
	}
}
